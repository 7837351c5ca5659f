# A log with durations and with dates that begin with the day.
apiVersion: nines/v1
kind: Scenario
metadata: {name: tickets, question: "What would our last months have meant?"}
catalogs: {faults: none}
topology:
  regions: [{name: r, zones: [a, b, c]}]
  nodePools: {pool: {zones: r/*, nodes: 3, type: m6i.large, disk: {type: gp3, size: 10Gi}}}
cluster: {profile: zeebe-8.9, nodePool: pool, brokers: 3, partitions: 3, replication: 3, load: none}
faults:
  trace:
    file: tickets.csv
    scope: node
    effect: stop
    elements: in-order
    rotate: false
    columns: {start: began, duration: took, element: host, dates: day-first, openUntil: "05/12/2026 00:00"}
simulation: {years: 0.5, replications: 1}
