# yaml-language-server: $schema=../schema/scenario.schema.json
# What do three servers of one's own in three rooms promise, when people come on working days from nine to five? Hardware fails by the log of Los Alamos, disks go with their
# server, and whoever has to come for it comes in these hours only (faults on-prem, repair: people). Every price is an assumption to be replaced by one's own.
# --set operations.coverage=24x7 is the other half of the question.
# A site is a data centre and is written as a region; its halls or rooms are zones. A second data centre is a second region.
apiVersion: nines/v1
kind: Scenario
metadata:
  name: camunda-bare-metal
  question: "How available are three on-premises servers if repairs wait for working hours?"
catalogs: {prices: own-hardware, faults: on-prem}
topology:
  regions:
    - {name: site, zones: [room-1, room-2, room-3]}
  nodePools:
    servers: {zones: site/*, nodes: 3, type: own-1u-32, disk: {type: local-nvme, size: 512Gi}}
cluster:
  profile: camunda-8.9
  brokers: 3
  partitions: 3
  replication: 3
  resources: {cpu: 4}   # The rest of a server does other work.
  load: {processInstances: 100/s, payload: 0.5KiB}
  components: {secondaryStorage: {kind: elasticsearch, replicas: 3}}
faults:
  disk-loss: {repair: {spares: 1, delivery: 10days}}   # Assumption: one disk in the cupboard, and the next from the vendor. --set faults.disk-loss.repair.spares=0 is its price.
operations: {platform: bare-metal, coverage: 8x5}
simulation: {replications: 500}   # As many years as two cores do in less than ten seconds.
