# Kafka with topics, tiered storage, a client library and a mirror in another region.
apiVersion: nines/v1
kind: Scenario
metadata: {name: topics}
catalogs: {prices: aws, distances: aws}
unread: [log.cleaner.threads]
topology:
  regions: [{name: us-east-1, zones: [a, b, c]}]
  assumedRegions: [us-east-1]
  nodePools: {brokers: {zones: us-east-1/*, nodes: 3, type: m6i.xlarge, disk: {type: gp3, size: 1500Gi, volumes: 2}}}
cluster:
  profile: kafka-4
  brokers: 3
  replication: 3
  topics:
    - {name: orders, partitions: 3, replication: 3, minReplicas: 2, uncleanElection: false, retention: 7days, retentionBytes: 100Gi,
       tiered: true, localRetention: 1day}
    - {name: clicks, partitions: 2, replication: 2, minReplicas: 1, throughput: 100KB/s}
  inSync: {minReplicas: 2, retentionBytes: 50Gi, receiveBuffer: 64Ki, sendBuffer: 100Ki, fetchers: 2, consumerTimeout: 30s,
           metadataAge: 5min, groupSession: 45s, tiered: false, localRetention: 2days}
  client: {library: librdkafka}
  load: {throughput: 1MiB/s}
operations:
  standby: {kind: hot, movesAfter: 30min}
simulation: {years: 1, replications: 2}
