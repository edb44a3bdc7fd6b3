#!/bin/sh
# Creates certificates for the group `default` in the current folder. Copy the parts that you need. See guide/tls.md.
set -eu
umask 077

# An authority and the member `a`, with the JDK's keytool. Keep ca.p12, which has the authority's key.
# Give each member its own store, the password and the trusted authorities.
head -c 18 /dev/urandom | base64 > password
keytool -genkeypair -alias ca -dname CN=election-ca -ext bc:critical -keyalg EC -groupname secp256r1 \
  -validity 3650 -keystore ca.p12 -storepass:file password
keytool -exportcert -rfc -alias ca -keystore ca.p12 -storepass:file password -file ca.pem
keytool -genkeypair -alias a -signer ca -dname CN=a -ext san=uri:election://default/a -keyalg EC -groupname secp256r1 \
  -validity 90 -keystore ca.p12 -storepass:file password
keytool -importkeystore -srcalias a -srckeystore ca.p12 -srcstorepass:file password \
  -destkeystore a.p12 -deststorepass:file password

# A second authority and an operator, with OpenSSL 3. trusted.pem has both authorities.
# A private key in PEM must be PKCS#8 without a passphrase; `openssl pkey -in OLD -out NEW` converts other keys.
openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 3650 -subj /CN=operators-ca \
  -keyout operators-ca-key.pem -out operators-ca.pem
openssl req -new -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=operator \
  -addext 'subjectAltName=URI:election://default?role=operator' -keyout operator-key.pem -out operator.csr
openssl x509 -req -in operator.csr -copy_extensions copy -days 90 \
  -CA operators-ca.pem -CAkey operators-ca-key.pem -CAcreateserial -out operator.pem
cat ca.pem operators-ca.pem > trusted.pem

# Alternatively, one certificate for the members a, b and c. Whoever can read its key can act as any of them, and a new member
# needs a new certificate. Give each member --tls-cert members.pem --tls-key members-key.pem --tls-ca members-ca.pem.
openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 3650 -subj /CN=members-ca \
  -keyout members-ca-key.pem -out members-ca.pem
openssl req -new -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=members -keyout members-key.pem -out members.csr \
  -addext 'subjectAltName=URI:election://default/a,URI:election://default/b,URI:election://default/c'
openssl x509 -req -in members.csr -copy_extensions copy -days 90 \
  -CA members-ca.pem -CAkey members-ca-key.pem -CAcreateserial -out members.pem

# Without an authority, give --tls-pin the fingerprint of each other certificate, which this command prints.
openssl x509 -in operator.pem -noout -fingerprint -sha256
