# Configures the JMX exporter (https://github.com/prometheus/jmx_exporter), as an agent, for the beans of election-jmx.
includeObjectNames: ["io.github.election4j:type=Election,*"]
rules:
  - pattern: 'io.github.election4j<type=Election, group="?([^",]+)"?, member="?([^",]+)"?, key=(.+)><>Counters:'
    name: election_count
    type: GAUGE
    labels: {group: "$1", member: "$2", of: "$3"}
  - pattern: 'io.github.election4j<type=Election, group="?([^",]+)"?, member="?([^",]+)"?><>([a-z_]+):'
    name: election_$3
    type: GAUGE
    attrNameSnakeCase: true
    labels: {group: "$1", member: "$2"}
