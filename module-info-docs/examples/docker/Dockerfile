# An image with the command `election` and your program `report`. Build it in a folder that has that program, and a clone
# of this repository in `election4j`. The command needs glibc and a shell. It contains the Java runtime of the machine that
# builds it, so it is built in a container: a build from macOS or Windows would not run here.
# The member listens on all addresses, so it needs TLS (ELECTION_TLS_CERT, as in the Compose files) or ELECTION_TRUSTED_NETWORK=true.
FROM maven:3-eclipse-temurin-25 AS build
COPY election4j /election4j
RUN cd /election4j && mvn -q -B -DskipTests -pl election-cli -am clean package

FROM debian:stable-slim
COPY --from=build /election4j/election-cli/target/image /opt/election
# These caches halve the processor time of the start, and of each probe.
COPY --from=build /election4j/election-cli/target/*.aot /opt/
COPY report /usr/local/bin/report
RUN install --directory --owner=1000 /var/lib/report
USER 1000
ENTRYPOINT ["/opt/election/bin/election", "run", "--bind", "0.0.0.0:7400", "--state", "/var/lib/report/election"]
