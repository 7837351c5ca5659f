# yaml-language-server: $schema=../../schema/scenario.schema.json
# What do more brokers, more replicas and more zones each buy a Camunda 8 cluster, and what do they cost?
apiVersion: nines/v1
kind: Sweep
metadata:
  name: sweep-camunda-sizes
  question: "How much do more brokers, more replicas and more zones each help, and what do they cost?"
scenario: camunda-three-zones
axes:
  brokers: {zip: {cluster.brokers: [1, 3, 5, 7], topology.nodePools.brokers.nodes: [1, 3, 5, 7]}, labels: [1, 3, 5, 7]}
  cluster.replication: [1, 3, 5]
  topology.nodePools.brokers.zones: [us-east-1/a, [us-east-1/a, us-east-1/b], us-east-1/*]
# A single broker stands in one zone, whatever its pool may use.
where: cluster.replication <= cluster.brokers and (cluster.brokers > 1 or topology.nodePools.brokers.zones == "us-east-1/a")
