global:
  ingress: {enabled: true, host: camunda.corp.example}
  elasticsearch:
    enabled: true
    external: true
    url: {protocol: https, host: es.corp.example, port: 443}
orchestration:
  clusterSize: "6"
  partitionCount: "6"
  replicationFactor: "3"
  pvcSize: 128Gi
  pvcStorageClassName: managed-csi-premium
  resources:
    requests: {cpu: "3", memory: 8Gi}
    limits: {cpu: "4", memory: 8Gi}
connectors: {enabled: true}
elasticsearch: {enabled: false}
