- base: crashing
  figures: run
  with:
    cluster.client: {library: nats-go}
    faults.slip: {scope: cluster, effect: stop, rate: 1/day, duration: 5min}
  changes: {cluster.client.maxReconnects: -1, cluster.client.restartAfter: 1min}
- base: crashing
  figures: run
  with:
    topology.regions: [{name: us-east-1, zones: [a, b]}, {name: us-east-2, zones: [a]}, {name: us-west-2, zones: [a]}]
    topology.nodePools.pool.zones: [us-east-1/a, us-east-2/a, us-west-2/a]
    cluster.components: {secondaryStorage: {runs: external, writer: {zone: us-east-1/a}}}
    faults.zone: {scope: zone, effect: stop, rate: 1/day, duration: 1h}
    faults.region: {scope: region, effect: stop, rate: 1/day, duration: 1h}
  changes:
    cluster.components.secondaryStorage.writer.zone: us-east-2/a
    cluster.components.secondaryStorage.writer.zoneFailover: none
    cluster.components.secondaryStorage.writer.zoneFailoverTakes: 20min
    cluster.components.secondaryStorage.writer.regionFailover: auto
    cluster.components.secondaryStorage.writer.regionFailoverTakes: 1min
- base: crashing
  figures: run
  with:
    topology.nodePools.other: {zones: us-east-1/a, nodes: 1}
    cluster.profile: camunda-8.7
    cluster.components: {}
    management: {nodePool: pool, manages: [cluster]}
    faults.program: {scope: component, effect: stop, rate: 1/day, duration: 1h}
  changes:
    operations.platform: vm
    faults.program.components: operate
    cluster.components.operate.replicas: 2
    cluster.components.operate.nodePool: other
    cluster.components.operate.runs: external
    management.nodePool: other
    management.identity: external
    cluster.components.secondaryStorage: off
    cluster.components.secondaryStorage.replicated: false
    cluster.components.optimize: off
    cluster.components.connectors: off
    cluster.components.connectors.inbound: false
    cluster.components.operate: off
    cluster.components.tasklist: off
    cluster.components.identity: off
    cluster.components.gateway: off
    cluster.components.identityProvider: off
    cluster.components.database: off
    management.components.console: off
    management.components.webModeler: off
    management.components.managementIdentity: off
    management.components.managementProvider: off
    management.components.managementDatabase: off
  warns:
    cluster.components.importer: off
    cluster.components.optimizeImporter: off
    cluster.components.console: off
    cluster.components.webModeler: off
    cluster.components.managementIdentity: off
    cluster.components.managementProvider: off
    cluster.components.managementDatabase: off
    management.components.secondaryStorage: off
    management.components.optimize: off
    management.components.connectors: off
    management.components.operate: off
    management.components.tasklist: off
    management.components.identity: off
    management.components.gateway: off
    management.components.identityProvider: off
    management.components.database: off
    management.components.importer: off
    management.components.optimizeImporter: off
- base: crashing
  figures: run
  with: {cluster.components.secondaryStorage.runs: external}
  warns: {cluster.components.secondaryStorage.replicas: 5, cluster.components.operate.nodePool: pool}
- base: two-clusters
  figures: run
  with:
    faults.crash: {scope: node, effect: stop, rate: 5/day, duration: 2h}
    management: {nodePool: pool, manages: [a]}
  changes: {management.manages: [b], clusters.b.replication: 1}
- base: crashing
  figures: run
  changes: {cluster.client.way: leader, cluster.client.keepAlive: 10min}
  warns: {cluster.client.tokenLifetime: 1h}
- base: crashing
  figures: run
  with: {cluster.client.keepAlive: {min: 1min, max: 10min}, cluster.components: {identityProvider: {runs: process}}}
  changes: {cluster.client.keepAlive.min: 5min, cluster.client.keepAlive.max: 20min, cluster.client.tokenLifetime: off}
- base: crashing
  figures: run
  changes: {cluster.client.library: camunda-java-grpc, cluster.client.requestEvery: 20s, cluster.client.via.removesAfter: 1s}
  warns: {cluster.client.via.failsOverAfter: 1min}
- base: crashing
  figures: run
  with:
    cluster.client: {library: camunda-java-grpc, via: {kind: proxy, closesConnections: true}}
    faults.freeze: {scope: node, effect: pause, rate: 5/day, duration: 5min}
  changes: {cluster.client.options.keepAlive: 2min, cluster.client.via.kind: service, cluster.client.via.closesConnections: false, cluster.client.via.findsFrozen: true}
  warns: {cluster.client.requestEvery: 20s}
