apiVersion: nines/v1
kind: Profile
metadata: {name: shardkv}
extends: etcd-3.6
groups: many
product: {name: ShardKV, words: {broker: server, partition: shard}}
raft:
  heartbeat: 50ms
  electionTimeout: {value: 500ms, source: "our config.go"}
without: [product.sizes, product.steps, footprint.quota]
