# A voter that never leads.
apiVersion: nines/v1
kind: Scenario
metadata: {name: witness}
catalogs: {faults: none}
topology:
  regions: [{name: site, zones: [a, b, c]}]
  nodePools: {pool: {zones: site/*, nodes: 3, type: m6i.large}}
cluster: {profile: tikv, brokers: 3, replication: 3, witness: 1, load: {appends: 5/s}}
faults:
  reboot: {scope: node, effect: stop, rate: 3/year, duration: 5min, source: assumption}
simulation: {years: 1, replications: 4}
