# A failure detector, and a log whose lengths have no unit.
apiVersion: nines/v1
kind: Scenario
metadata: {name: queues}
catalogs: {faults: none}
topology:
  regions: [{name: north, zones: [a, b, c]}]
  nodePools: {pool: {zones: north/*, nodes: 3, type: m6i.large}}
cluster:
  profile: rabbitmq-4
  brokers: 3
  replication: 3
  load: none
  raft: {afterRefusal: hurries, detectorInterval: 5s, detectorSilence: 1s, hurriesAfterClose: true, hurriesAfterStart: true, reconnectAfter: 1s,
         shortWaitMin: 100ms, shortWaitMax: 500ms, staleLeaderResetsTimer: false}
faults:
  trace: {file: minutes.csv, scope: node, effect: stop, elements: in-order, window: 1year, columns: {start: began, duration: took, element: host, durationUnit: min, gaps: unknown}}
simulation: {years: 1, replications: 2}
