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
    - {name: eu-central-1, zones: [a, b]}
    - {name: eu-west-3, zones: [a, b]}
    - {name: eu-west-2, zones: [a]}
  nodePools:
    servers: {zones: [eu-central-1/*, eu-west-3/*], nodes: 4, type: m6i.xlarge, disk: {type: gp3, size: 32Gi}}
    witness: {zones: eu-west-2/a, nodes: 1, type: m6i.large, disk: {type: gp3, size: 32Gi}}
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
    script: [{at: 1min, fault: region-outage, on: eu-central-1, for: 4min}]
simulation: {replications: 30}   # Enough for elections; the quorum is solved.
