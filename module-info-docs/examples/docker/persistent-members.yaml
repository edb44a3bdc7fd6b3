# Tries three persistent members on one machine. Send admin commands with `docker compose exec` in the leader's container.
# First create cluster.pem as in guide/tls.md, and let user 1000 read it.
# To renew cluster.pem, overwrite it with cp. A running container never sees a file that mv has put in its place.
# In production, run one container on each machine, with --network host.
# Do not publish the port unless --allow-admin is tls or none: rootless Podman forwards remote callers from the container's
# own address, so they could send admin commands.
services:
  a: &member
    build: .
    command: [--first-term-from-clock, --id, a, --, report]
    environment: {ELECTION_MEMBERS: "a=a:7400,b=b:7400,c=c:7400", ELECTION_TLS_CERT: /run/secrets/cluster.pem}
    secrets: [cluster.pem]
    stop_grace_period: 30s
    volumes: ["a:/var/lib/report"]
  b: {<<: *member, command: [--first-term-from-clock, --id, b, --, report], volumes: ["b:/var/lib/report"]}
  c: {<<: *member, command: [--first-term-from-clock, --id, c, --, report], volumes: ["c:/var/lib/report"]}
volumes: {a: {}, b: {}, c: {}}
secrets: {cluster.pem: {file: cluster.pem}}
