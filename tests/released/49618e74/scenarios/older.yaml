# Every component by its name, of a version whose gateway and web applications are processes of their own.
apiVersion: nines/v1
kind: Scenario
metadata: {name: older, question: "What can users do with Camunda 8.7?"}
topology:
  regions: [{name: eu-west-1, zones: [eu-west-1a, eu-west-1b, eu-west-1c]}]
  nodePools:
    brokers: {zones: eu-west-1/*, nodes: 3, type: m6i.xlarge}
    data: {zones: eu-west-1/*, nodes: 3, type: m6i.xlarge}
cluster:
  profile: camunda-8.7
  nodePool: brokers
  brokers: 3
  partitions: 3
  replication: 3
  load: {processInstances: 50/s}
  components:
    gateway: {replicas: 2}
    secondaryStorage: {kind: elasticsearch, replicas: 3, nodePool: data}
    importer: on
    identityProvider: {runs: external}
    database: on
    identity: on
    operate: on
    tasklist: on
    optimize: on
    optimizeImporter: on
    connectors: on
    console: off
    webModeler: off
    managementIdentity: off
    managementProvider: off
    managementDatabase: off
management:
  nodePool: data
  manages: [cluster]
  identity: bundled
  components:
    console: on
    webModeler: on
    managementIdentity: on
    managementProvider: on
    managementDatabase: on
    gateway: off
    secondaryStorage: off
    importer: off
    identityProvider: off
    database: off
    identity: off
    operate: off
    tasklist: off
    optimize: off
    optimizeImporter: off
    connectors: off
faults:
  node-loss: {rate: 50/year}
  node-patching: {rate: 50/year}
  node-replacement: {rate: 50/year}
  operator-error: {rate: 50/year}
  operator-slip: {rate: 50/year}
  external-outage: {rate: 50/year}
  process-pause: {rate: 500/year}
  zone-outage: {rate: 50/year}
  rolling-upgrade: {rate: 50/year}
simulation: {years: 1, replications: 1}
