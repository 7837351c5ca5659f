apiVersion: nines/v1
kind: Scenario
metadata: {name: sites}
catalogs: {faults: on-prem}
topology:
  regions: [{name: dc1, zones: [a]}, {name: dc2, zones: [a]}, {name: dc3, zones: [a]}]
  distances:
    - {between: [dc1, dc2], rtt: {p50: 2ms}}
    - {between: [dc1, dc3], rtt: {p50: 11ms}}
    - {between: [dc2, dc3], rtt: {p50: 11ms}}
  nodePools: {pool: {zones: '*/*', nodes: 3}}
cluster: {profile: etcd-3.5, brokers: 3, replication: 3, load: {appends: 500/s}}
expect: [uptime.all >= 99.95%]
