orchestration:
  image: {tag: 8.8.0}
  clusterSize: "4"
  partitionCount: "4"
  replicationFactor: "2"
elasticsearch:
  enabled: true
  master: {replicaCount: 1}
