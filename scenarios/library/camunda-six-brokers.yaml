# yaml-language-server: $schema=../schema/scenario.schema.json
# What do six brokers over three zones carry more than three, and is anything lost by it? Six is a multiple of three: round robin gives every partition a replica in each
# zone, if the brokers are pinned (else see 'spread: scheduler'). Compare with camunda-five-brokers and camunda-seven-brokers, whose rings do not close.
apiVersion: nines/v1
kind: Scenario
metadata:
  name: camunda-six-brokers
  question: "How much more load do six brokers sustain than three, and what do they cost?"
catalogs: {prices: aws}
topology:
  regions:
    - {name: us-east-1, zones: [a, b, c]}
  nodePools:
    brokers: {zones: us-east-1/*, nodes: 6, type: m6i.xlarge, disk: {type: gp3, size: 64Gi}}
cluster:
  profile: camunda-8.9
  brokers: 6
  partitions: 6
  replication: 3
  load: {processInstances: 100/s, payload: 0.5KiB}
simulation: {replications: 300}   # Enough for elections; the quorum is solved.
