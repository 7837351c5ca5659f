# Catalogues that do not exist.
apiVersion: nines/v1
kind: Scenario
metadata: {name: wrong}
topology:
  regions: [{name: us-east-1, zones: [a, b, c]}]
  nodePools:
    brokers: {zones: us-east-1/*, nodes: 3, disk: {type: gp3, size: 64Gi}}
cluster:
  profile: zeebe-8.9
  brokers: 3
  partitions: 3
  replication: 3
  load: {appends: 10/s, size: 1KiB}
catalogs: {prices: gold, distances: moon, faults: private-cloud}
# expect: 15:20: there is no price catalogue named 'gold'; the choices are aws, azure, gcp, hetzner, own-hardware
# expect: 15:37: there is no distance catalogue named 'moon'; the choices are aws, azure
# expect: 15:51: there is no failure catalogue named 'private-cloud'; the choices are none, cloud-vm, local-dev, on-prem, public-cloud
