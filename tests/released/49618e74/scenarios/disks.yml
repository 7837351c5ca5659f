apiVersion: nines/v1
kind: Disks
metadata: {name: ours, description: "A storage network."}
disks:
  san: {fsync: {lognormal: {median: 1ms, sigma: 0.3}, max: 10ms}, iops: 5000/s, throughput: 200MB/s, network: true, source: assumption}
