# yaml-language-server: $schema=../schema/scenario.schema.json
# Two sites, or two and a witness? A small machine in a third site has the fifth vote and never leads. To see what it gains and costs:
# nines compare nuraft-two-sites nuraft-two-sites-witness
apiVersion: nines/v1
kind: Scenario
metadata:
  name: nuraft-two-sites-witness
  question: "Two sites, or two and a witness?"
catalogs: {prices: aws}
topology:
  regions:
    - {name: us-east-1, zones: [a, b]}
    - {name: us-east-2, zones: [a, b]}
    - {name: ca-central-1, zones: [a]}
  nodePools:
    servers: {zones: [us-east-1/*, us-east-2/*], nodes: 4, type: m6i.xlarge, disk: {type: gp3, size: 32Gi}}
    witness: {zones: ca-central-1/a, nodes: 1, type: m6i.large, disk: {type: gp3, size: 32Gi}}
cluster:
  profile: nuraft
  nodePool: [servers, witness]
  brokers: 5
  replication: 5
  witness: 1
  load: {appends: 100/s, size: 1KiB}
incidents:
  site-fails:
    length: 6min
    script: [{at: 1min, fault: region-outage, on: us-east-1, for: 4min}]
simulation: {replications: 30}   # Enough for elections; the quorum is solved.
