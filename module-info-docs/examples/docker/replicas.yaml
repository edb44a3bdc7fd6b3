# Replicas of the Dockerfile's image: docker compose --file replicas.yaml up --scale report=3
# First create cluster.pem as in guide/tls.md, for the group report.PROJECT, and let user 1000 read it.
# To renew cluster.pem, overwrite it with cp. A running container never sees a file that mv has put in its place.
# The staleness of 2 s is safe only under the conditions in guide/platforms.md. The command itself caches an address for 1 s.
services:
  report:
    build: .
    entrypoint: [/opt/election/bin/election, run, --replicas, "report:7400", --replica-staleness, 2s, --allow-admin, none, --restart, --, report]
    environment:
      - ELECTION_GROUP=report.${COMPOSE_PROJECT_NAME}
      - ELECTION_TLS_CERT=/run/secrets/cluster.pem
    secrets: [cluster.pem]
    stop_grace_period: 30s
    restart: unless-stopped
secrets: {cluster.pem: {file: cluster.pem}}
