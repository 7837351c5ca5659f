- base: etcd
  figures: run
  with:   # Two voters stop, one long after the other.
    topology.nodePools.pool.nodes: 4
    cluster: {profile: etcd-3.6, brokers: 4, replication: 3, load: none}
    script: [{at: 1h, fault: stop, on: broker-0, for: 9h}, {at: 5h, fault: stop, on: broker-1, for: 9h}]
  changes: {cluster.learners: 1}
  warns: {cluster.promotion: by-hand}
- base: etcd
  figures: run
  with:
    topology.nodePools.pool.nodes: 4
    cluster: {profile: consul-1, brokers: 4, replication: 3, learners: 1, promotion: by-hand, selfHealing: off, load: none}
    script: [{at: 1h, fault: stop, on: broker-0, for: 9h}, {at: 70min, fault: stop, on: broker-1, for: 9h}]
  changes: {cluster.promotion: redundancy-zones}
- base: etcd
  figures: run
  with:
    topology.nodePools.pool.nodes: 4
    cluster: {profile: consul-1, brokers: 4, replication: 3, learners: 1, promotion: never, selfHealing: off, load: none}
    script: [{at: 1h, fault: stop, on: broker-0, for: 9h}, {at: 5h, fault: stop, on: broker-1, for: 9h}]
  changes: {cluster.promotion: by-hand}
- base: etcd
  figures: run
  with:
    topology.nodePools.pool.nodes: 4
    cluster: {profile: consul-1, brokers: 4, replication: 3, learners: 1, selfHealing: off, load: none}
    script: [{at: 1h, fault: stop, on: broker-0, for: 9h}, {at: 5h, fault: stop, on: broker-1, for: 9h}]
  changes: {cluster.promotion: never}
- base: crashing
  figures: run
  with: {cluster: {profile: tikv, brokers: 3, replication: 3, load: none}}
  changes: {cluster.witness: 1}
- base: etcd
  figures: run
  with:   # Three of five voters stop, one after the other.
    topology.nodePools.pool.nodes: 5
    cluster: {profile: consul-1, brokers: 5, replication: 5, load: none}
    script: [{at: 1h, fault: stop, on: broker-0, for: 9h}, {at: 2h, fault: stop, on: broker-1, for: 9h}, {at: 3h, fault: stop, on: broker-2, for: 9h}]
  changes: {cluster.selfHealing: off, cluster.selfHealing.after: 5h, cluster.selfHealing.minQuorum: 5}
- base: crashing
  figures: run
  warns: {cluster.selfHealing: {}}
- base: crashing
  figures: run
  with: {cluster: {profile: tikv, brokers: 3, replication: 3, load: none}}
  warns: {cluster.selfHealing.minQuorum: 2}
- base: etcd
  figures: run
  with:   # The quorum needs a member that has lost its disk.
    script: [{at: 1h, fault: replace, on: broker-0, for: 1min}, {at: 70min, fault: stop, on: broker-1, for: 1h}]
  changes: {operations.memberReplacement.by: operator, operations.memberReplacement.takes: 1min}
- base: etcd
  figures: run
  with:
    script: [{at: 1h, fault: replace, on: broker-0, for: 1min}, {at: 3h, fault: stop, on: broker-1, for: 1h}]
    operations.memberReplacement.by: people
  changes: {operations.memberReplacement.by: nobody}
- base: etcd
  figures: run
  with:
    script: [{at: 1h, fault: replace, on: broker-0, for: 1min}, {at: 3h, fault: stop, on: broker-1, for: 1h}]
    operations.memberReplacement.by: nobody
  warns: {operations.memberReplacement.takes: 1min}
- base: etcd
  figures: run
  with:   # Two members stop. The quorum is lost only if both of them vote.
    topology.nodePools.pool.nodes: 4
    cluster.brokers: 4
    script: [{at: 1h, do: add-learner, on: broker-3}, {at: 3h, fault: stop, on: broker-3, for: 1h}, {at: 3h, fault: stop, on: broker-0, for: 1h}]
  changes: {script.0.do: add}
- base: etcd
  figures: run
  with:
    topology.nodePools.pool.nodes: 4
    cluster: {profile: etcd-3.5, brokers: 4, replication: 3, learners: 1, load: none}
    script: [{at: 1h, do: remove, on: broker-3}, {at: 3h, fault: stop, on: broker-3, for: 1h}, {at: 3h, fault: stop, on: broker-0, for: 1h}]
  changes: {script.0.do: promote, script.0.on: broker-2}
- base: plain
  figures: run
  with:
    topology.nodePools.pool.nodes: 6
    cluster.brokers: 6
    cluster.partitions: 6
    script: [{at: 1h, do: scale, brokers: 3}, {at: 9h, fault: stop, on: broker-3, for: 1h}, {at: 9h, fault: stop, on: broker-4, for: 1h}]
  changes: {script.0.brokers: 5, script.0.movePartitions: false}
