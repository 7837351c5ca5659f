# yaml-language-server: $schema=../schema/scenario.schema.json
# What do users of Camunda 8.9 see, where one program holds broker, gateway, Operate, Tasklist and Identity? A dead broker is a dead gateway and a dead web application too, and
# there are three of each (camunda-docs, reference-architecture.md@030655e). The same machines as camunda-separate-programs; three storage nodes, of which two must run.
apiVersion: nines/v1
kind: Scenario
metadata:
  name: camunda-one-program
  question: "How available is Camunda 8.9, which runs broker, gateway and web applications in one process?"
catalogs: {prices: aws}
topology:
  regions:
    - {name: us-east-1, zones: [a, b, c]}
  nodePools:
    brokers: {zones: us-east-1/*, nodes: 3, type: m6i.xlarge, disk: {type: gp3, size: 64Gi}}
    data: {zones: us-east-1/*, nodes: 3, type: m6i.2xlarge, disk: {type: gp3, size: 256Gi}}
cluster:
  profile: camunda-8.9
  nodePool: brokers
  brokers: 3
  partitions: 3
  replication: 3
  load: {processInstances: 100/s, payload: 0.5KiB}
  components: {secondaryStorage: {kind: elasticsearch, replicas: 3, nodePool: data}}
simulation: {replications: 500}   # Enough for elections; the quorum is solved.
