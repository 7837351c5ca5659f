# People go back to a backup.
apiVersion: nines/v1
kind: Scenario
metadata: {name: backups, question: "How long does a restore take, and what is lost with it?"}
catalogs: {faults: none}
topology:
  regions: [{name: us-east-1, zones: [a]}]
  nodePools: {brokers: {zones: us-east-1/a, nodes: 1, type: m6i.xlarge}}
cluster: {profile: camunda-8.9, brokers: 1, partitions: 1, replication: 1, load: {processInstances: 50/s, payload: 0.5KiB}}
operations: {backup: {every: 1h, takes: 1min, detection: 5min, decision: 5min, download: 1min, start: 3min}}
faults:
  disk: {scope: node, effect: replace, rate: 20/year, duration: 10min}
  kernel: {scope: node, effect: stop, rate: 4/year, duration: 10min}
  power: {scope: zone, effect: stop, rate: 4/year, duration: 10min}
simulation: {years: 1, replications: 4}
