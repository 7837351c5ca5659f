# Learners, sealed starts, and members that the product or people replace.
apiVersion: nines/v1
kind: Scenario
metadata: {name: members}
catalogs: {faults: none}
topology:
  regions: [{name: site, zones: [a, b, c]}]
  nodePools: {pool: {zones: site/*, nodes: 6, type: m6i.large}}
cluster:
  profile: vault
  brokers: 6
  replication: 3
  learners: 3
  promotion: redundancy-zones
  selfHealing: {after: 10min, minQuorum: 3}
  unseal: by-hand
  start: {unseal: 5min, callOut: 20min}
  service: {linger: 1ms}
  load: {appends: 5/s}
operations: {memberReplacement: {by: people, takes: 30min}}
faults:
  wipe: {scope: node, effect: replace, rate: 2/year, duration: 1h, source: assumption}
simulation: {years: 1, replications: 4}
