# yaml-language-server: $schema=../schema/scenario.schema.json
# What do three learners gain for three Consul servers? Each zone has a voter and a learner, and a learner takes the vote of a server that stays away.
# sweep-voters-or-learners compares this with five voters.
apiVersion: nines/v1
kind: Scenario
metadata:
  name: consul-redundancy-zones
  question: "Do three voters with three learners survive a zone, and then one more server?"
catalogs: {prices: aws}
topology:
  regions:
    - {name: us-east-1, zones: [a, b, c]}
  nodePools:
    servers: {zones: us-east-1/*, nodes: 6, type: m6i.xlarge, disk: {type: gp3, size: 32Gi}}
cluster:
  profile: consul-1
  brokers: 6
  replication: 3
  learners: 3
  load: {appends: 100/s, size: 1KiB}
incidents:
  zone-then-server:
    length: 8min
    script:
      - {at: 1min, fault: zone-outage, on: us-east-1/a}
      - {at: 4min, fault: stop, on: broker-1}
simulation: {replications: 30}   # Enough for elections; the quorum is solved.
