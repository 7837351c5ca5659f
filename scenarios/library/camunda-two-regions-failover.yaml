# yaml-language-server: $schema=../schema/scenario.schema.json
# What does Camunda's dual-region layout give with people who fail over: how long is it down when a region is lost, and what is lost with it?
# Camunda names two figures: 15 minutes in all (resilience tiers, Tier 2), as here; and less than one minute once somebody acts and users have been sent
# elsewhere: --set operations.failover.detection=0s, likewise decision and reroute.
apiVersion: nines/v1
kind: Scenario
metadata:
  name: camunda-two-regions-failover
  question: "How long is the dual-region layout down until operators have failed over, and how much data is lost?"
catalogs: {prices: aws}
topology:
  regions:
    - {name: eu-west-2, zones: [a, b, c]}
    - {name: eu-west-3, zones: [a, b, c]}
  nodePools:
    brokers: {zones: [eu-west-2/*, eu-west-3/*], nodes: 6, type: m6i.xlarge, disk: {type: gp3, size: 64Gi}}
cluster:
  profile: camunda-8.9
  brokers: 6          # Even numbers in London, odd ones in Paris: one in each zone, so that no zone holds two copies of a partition.
  partitions: 6
  replication: 4
  load: {processInstances: 100/s, payload: 0.5KiB}
operations:
  failover: {}        # The steps and how long each takes: nines validate --explain.
simulation: {replications: 100}   # Enough for elections and for episodes of rare faults; the quorum is solved.
