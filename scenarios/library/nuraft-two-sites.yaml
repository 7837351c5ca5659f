# yaml-language-server: $schema=../schema/scenario.schema.json
# Do two sites survive the loss of one? Each has two of four voters, so neither has a quorum alone. nuraft-two-sites-witness adds a fifth vote.
apiVersion: nines/v1
kind: Scenario
metadata:
  name: nuraft-two-sites
  question: "Do two sites survive the loss of one?"
catalogs: {prices: aws}
topology:
  regions:
    - {name: eu-central-1, zones: [a, b]}
    - {name: eu-west-3, zones: [a, b]}
  nodePools:
    servers: {zones: [eu-central-1/*, eu-west-3/*], nodes: 4, type: m6i.xlarge, disk: {type: gp3, size: 32Gi}}
cluster:
  profile: nuraft
  brokers: 4
  replication: 4
  load: {appends: 100/s, size: 1KiB}
incidents:
  site-fails:
    length: 6min
    script: [{at: 1min, fault: region-outage, on: eu-central-1, for: 4min}]
simulation: {replications: 30}   # Enough for elections; the quorum is solved.
