# yaml-language-server: $schema=../../schema/scenario.schema.json
# Five voters, or three with three learners? Both outlast two servers that fail one after the other.
apiVersion: nines/v1
kind: Sweep
metadata:
  name: sweep-voters-or-learners
  question: "Five voters, or three with three learners?"
scenario: consul-redundancy-zones
method: exact
axes:
  servers:
    zip: {cluster.brokers: [3, 5, 6], cluster.replication: [3, 5, 3], cluster.learners: [0, 0, 3], topology.nodePools.servers.nodes: [3, 5, 6]}
    labels: [3 voters, 5 voters, 3 and 3 learners]
  dead servers:
    zip: {cluster.selfHealing: [off, {}]}
    labels: [stay, removed]
  operations.coverage: [24x7, 8x5]
