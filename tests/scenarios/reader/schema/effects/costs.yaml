- base: priced
  figures: formulas
  changes:
    catalogs.prices: none
    topology.regions.0.name: eu-central-1
    topology.regions.0.zones: [a]
    topology.nodePools.pool.zones: us-east-1/a
    topology.nodePools.pool.nodes: 4
    topology.nodePools.pool.type: m6i.large
    topology.nodePools.pool.disk.type: gp2
    topology.nodePools.pool.disk.size: 100Gi
    topology.nodePools.pool.disk.iops: 9000/s
    topology.nodePools.pool.disk.throughput: 500MB/s
    topology.nodePools.pool.price: 100 USD/month
    cluster.spread: none
    cluster.compression: gzip
    cluster.load.payload: 4KiB
    cluster.load.recordsPerInstance: 50
    operations.platform: vm
    operations.backup.every: 1h
    operations.standby.kind: hot
    costs.purchase: reserved-1y
    costs.pools.pool.purchase: reserved-1y
    costs.currency: EUR
    costs.convertTo: EUR
    costs.kubernetesFee: false
    costs.services.nat-gateway: 1
    costs.licence: 1200 USD/year
    costs.disks.gp3.perGiB: 1 USD/month
    costs.traffic.meanLoad: 50%
    costs.traffic.log: 1MB/s
    costs.traffic.clients: 1MB/s
    costs.traffic.exporter: 1MB/s
    costs.traffic.snapshots: 1MB/s
    costs.traffic.internet: 1MB/s
- base: priced
  figures: formulas
  with:
    costs.services.nat-gateway: 1
  changes:
    costs.servicePrices.nat-gateway.price: 80 USD/month
- base: priced
  figures: formulas
  with:
    operations.backup.every: 1h
    costs:
      currency: EUR
      exchange: {USD: {rate: 0.9, date: 2026-07-01, source: a bank}}
      secondaryStorage: {nodes: 3, disk: {type: gp3, size: 100Gi}}
      staff: {}
  changes:
    cluster.state: 5GiB
    operations.backup.place: same-region
    operations.backup.size: 100GiB
    operations.backup.continuous: true
    costs.exchange.USD.rate: 0.8
    costs.secondaryStorage.nodes: 5
    costs.secondaryStorage.type: m6i.large
    costs.secondaryStorage.replicas: 2
    costs.secondaryStorage.disk.type: gp2
    costs.secondaryStorage.disk.size: 200Gi
    costs.secondaryStorage.disk.iops: 9000/s
    costs.secondaryStorage.disk.throughput: 500MB/s
    costs.backups.size: 100Gi
    costs.backups.kept: 7
    costs.backups.requests: 100000
    costs.staff.engineers: 3
    costs.staff.salary: 1000 EUR/year
    costs.staff.onCallShare: 50%
- base: priced
  figures: formulas
  with: {operations.platform: vm, costs.staff.engineers: 1, costs.pools.pool.purchase: on-demand}
  warns: {costs.kubernetesFee: false, costs.staff.onCallShare: 50%, costs.purchase: reserved-1y, cluster.compressionRatio: 5,
    costs.interconnect: transit-gateway}
- base: priced
  figures: formulas
  with: {cluster.compression: snappy}
  changes: {cluster.compressionRatio: 5}
- base: priced
  figures: formulas
  with: {cluster.replication: 1}
  warns: {cluster.compression: gzip}
- base: two-regions
  figures: formulas
  with: {catalogs.prices: aws}
  changes: {costs.interconnect: transit-gateway}
- base: plain
  figures: formulas
  with: {catalogs.prices: own-hardware, topology.nodePools.pool.type: own-1u-32, topology.nodePools.pool.disk.type: local-nvme}
  warns: {costs.purchase: reserved-1y}
- base: crashing
  figures: run
  changes: {operations.downtimeCost: 100 USD/h}
  warns: {costs: {licence: 1 USD/year}, operations.platform: vm, operations.businessHours: 8x5, operations.maintenanceWindow: true}
- base: crashing
  figures: run
  with: {operations.downtimeCost: 100 USD/h, faults.crash.effect: planned-stop, cluster.replication: 1}
  changes: {operations.businessHours: 8x5, operations.maintenanceWindow: true}
- base: own-machines
  figures: formulas
  with: {catalogs.prices: aws, topology.machines.own.price: 100 USD/month, costs.traffic.log: 1MB/s}
  changes: {topology.machines.own.price: 200 USD/month}
  warns: {costs.purchase: reserved-1y, costs.traffic.meanLoad: 50%, costs.disks.gp2: {perGiB: 1 USD/month}}
- base: own-machines
  figures: formulas
  with: {catalogs.prices: none}
  warns: {topology.machines.own.price: 200 USD/month, topology.nodePools.pool.price: 200 USD/month}
