# A cluster for 263671875/day (batches) in us-east-1 (AWS), found by 'nines advise' among 26,676 designs.
#
# Available: 99.987 % of the time
# Carried:   158 MB/s when all brokers run
#            140 MB/s without a zone
#            62.4 MB/s if one broker also leads every partition that it has a replica of
# Cost:      23,106 USD a month
# Not included: what 'nines cost THIS-FILE' names at its end.
#
# Answer: nines run THIS-FILE
# Reasons, and what would help: nines explain THIS-FILE
# All values and their sources: nines validate THIS-FILE --explain
apiVersion: nines/v1
kind: Scenario
metadata:
  name: kafka-us-east-1
  question: "Does this cluster carry 263671875/day all the time, and how available is it?"

catalogs: {prices: aws, distances: aws}

topology:
  regions:
    - {name: us-east-1, zones: [a, b, c]}
  nodePools:
    brokers:
      zones: us-east-1/*
      nodes: 6                        # One for each broker.
      type: m6g.large                 # It has Arm processors.
      disk: {type: gp3, size: 14112Gi}  # It holds 168 hours of log at this load.

cluster:
  profile: kafka-4
  nodePool: brokers
  brokers: 6
  partitions: 6                       # 1 leader on each broker.
  replication: 3                      # One zone can fail.
  inSync: {minReplicas: 2}            # min.insync.replicas
  placement: across-zones             # In Kafka, set each broker's 'broker.rack' to its zone.
  footprint: {retention: 7days}
  load:
    appends: 263671875/day
    size: 16KiB                       # Assumed. Put your own.

operations:
  platform: kubernetes
  backup: {every: 24h}                # Assumed. About this much is lost with a region.
  standby: {}
  recoveryRegion: us-east-2

costs:
  backups: {kept: 7}                  # Only a backup from before a mistake undoes it.

simulation: {replications: 300}       # More narrow the intervals, and take longer.

expect:
  - uptime.all >= 99.9%               # Every partition accepts writes.
  - demand_met >= 99.9%               # The load is carried. Assumed.
  - throughput.healthy >= 3814/s      # The peak load, with a margin.
  - layout.zones >= 3
  - machine.recommended >= 100%       # Of the size that the vendor recommends.
  - loss.zone.seconds <= 2min         # Until clients are served again. Assumed.
  - backup.interval <= 24h            # Replicas do not undo a mistake.
# With this checksum, nines notices edits and keeps a copy before it replaces the file: 284bd2c437395450
