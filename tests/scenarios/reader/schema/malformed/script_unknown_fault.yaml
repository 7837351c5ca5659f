# A fault that nobody knows.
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
script: [{at: 1h, fault: explode, on: broker-0, for: 1h}]
# expect: 15:26: there is no fault named 'explode'; the choices are stop, planned-stop, pause, cut, cut-out, cut-one-way, replace, stop-empty, planned-empty, corrupt, hung-disk, cut-clients, export-stop, slow-disk, slow-cpu, full-disk, broker-crash, process-pause, vm-pause, vm-freeze, node-loss, node-replacement, volume-loss, rack-network, power-unit, zone-outage, region-outage, zone-loss, site-loss, neighbours-loss, zone-partition, region-partition, backbone-cut, region-entry, provider-entry, gray-network, rolling-upgrade, node-patching, operator-error, data-deletion, ...
