apiVersion: nines/v1
kind: Client
metadata: {name: etcd-go-kubernetes, description: "etcd-go in the API server of Kubernetes, which has no flags for its pings."}
title: etcd's Go client with kube-apiserver's keep-alive settings
products: [etcd]
notices: {fixed: 40s, source: "Kubernetes storagebackend/factory/etcd3.go: keepaliveTime and keepaliveTimeout"}
unacknowledged: {fixed: 10s, source: "grpc-go http2_client.go, SetTCPUserTimeout"}
dialDead: {fixed: 21s, source: "grpc-go clientconn.go: minConnectTimeout of 20 s, and a back-off of 1 s"}
dialFrozen: {fixed: 21s, source: "the same, because the handshake is part of connecting"}
roundRobin: {value: true, source: "clientv3 internal/resolver: the balancing policy is round_robin"}
redial:
  pause: {fixed: 1s, source: "gRPC, doc/connection-backoff.md"}
  growth: 1.6
  longestPause: 2min
  source: "grpc-go backoff.go, DefaultConfig; assumption: Kubernetes keeps it"
avoidsLostServer: {value: true, source: "clientv3 internal/resolver: round robin over the endpoints that are connected"}
