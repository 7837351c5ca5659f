# Costs of a command: measured ones, and ones that are given.
apiVersion: nines/v1
kind: Scenario
metadata: {name: measured, question: "What do measurements of one's own say?"}
topology:
  regions: [{name: us-east-1, zones: [a, b, c]}]
  nodePools: {brokers: {zones: us-east-1/*, nodes: 3, type: m6i.xlarge}}
clusters:
  orders:
    profile: zeebe-8.9
    brokers: 3
    partitions: 3
    replication: 3
    load:
      processInstances: 210/s
      payload: 0.5KiB
      recordsPerInstance: 20
      appendsPerInstance: 6
      calibrate:
        cpu: [{rate: 150/s, cores: 1.25}, {rate: 180/s, cores: 1.33}, {rate: 240/s, cores: 1.78}]
        brokers: 3
        replication: 3
        exporting: false
        type: m6i.xlarge
    service: {gateway: 0.3ms, exporter: 2ms, exported: 2.77, idleCores: 0.29, cpuShare: 0.85, variability: exponential}
  keys:
    profile: etcd-3.5
    brokers: 3
    replication: 3
    client: {timeout: 5s, roundTrip: 0.2ms}
    load:
      appends: 100/s
      calibrate:
        closedLoop:
          rows: [{clients: 1, throughput: 583/s, latency: 1.6ms}, {clients: 100, throughput: 20000/s}, {clients: 1000, throughput: 44341/s, latency: 22ms}]
          replicas: 3
          rtt: 0.3ms
          flush: 1ms
          value: 256B
  given:
    profile: etcd-3.5
    brokers: 3
    replication: 3
    load: {appends: 100/s, size: 256B}
    service: {processing: 0.01ms, leader: 0.02ms, leaderBatch: 0.01ms, follower: 0.01ms, followerBatch: 0.01ms, gateway: 0}
simulation: {years: 1, replications: 2}
