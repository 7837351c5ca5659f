# What runs beside the brokers of Camunda 8.8 and 8.9: one program holds brokers, gateway, Operate, Tasklist and Identity, so that a dead broker is also a dead
# gateway and a dead web application. Sources: camunda-docs, reference-architecture.md@030655e, kubernetes.md@01cc7db, manual.md@012ebb4,
# deployment-topology.md@6488526 and data-flow.md; camunda-platform-helm 8.9, values.yaml.
apiVersion: nines/v1
kind: Services
metadata:
  name: camunda-8.9
  description: "Camunda 8.8 and 8.9: the orchestration cluster is one program."
profiles: [zeebe-8.8, zeebe-8.9]
# Requests are the defaults in values.yaml of camunda-platform-helm; Web Modeler has the sum of its pods. Those of PostgreSQL are assumed, and so are
# those of components that this release runs in the brokers or does not install.
brokerRequests: {cpu: 1, memory: 1500Mi}
# The web applications are away in updates (camunda/camunda-docs#4486). The other programs are assumed to be replaced without a gap.
# A process with a gateway sets up the schema of the secondary storage before it is ready (camunda/camunda#35465 and #60500).
components:
  gateway:
    {runs: brokers, stateless: true, startNeeds: [secondaryStorage], requests: {cpu: 0.4, memory: 800Mi}, loss: "At once: clients reach no broker. Any broker is a gateway.", source: "camunda-docs reference-architecture.md: the orchestration cluster is one program"}
  secondaryStorage:
    {runs: process, replicas: 3, needed: majority, requests: {cpu: 1, memory: 2048Mi}, loss: "Reads and REST queries fail at once. Brokers keep running and store unexported records until their disks are full. A new cluster does not start.", source: "camunda-platform-helm 8.9: three Elasticsearch nodes; camunda-docs data-flow.md"}
  operate:
    {runs: brokers, stateless: true, stopsInUpdates: true, needs: [secondaryStorage], requests: {cpu: 0.6, memory: 400Mi}, loss: "At once: nobody sees or mends process instances.", source: "camunda-docs reference-architecture.md: part of the orchestration cluster, over the secondary storage"}
  tasklist:
    {runs: brokers, stateless: true, stopsInUpdates: true, needs: [secondaryStorage], requests: {cpu: 0.4, memory: 1024Mi}, loss: "At once: nobody works on user tasks.", source: "camunda-docs reference-architecture.md: part of the orchestration cluster, over the secondary storage"}
  identity:
    {runs: brokers, stateless: true, needs: [secondaryStorage], requests: {cpu: 0.6, memory: 400Mi}, loss: "At once: nobody changes users and rights.", source: "camunda-docs reference-architecture.md: part of the orchestration cluster"}
  identityProvider:
    {runs: brokers, stateless: true, managedAs: managementProvider, needs: [secondaryStorage], requests: {cpu: 1, memory: 1024Mi}, loss: "At once: nobody logs in. Who holds a token, or a session, goes on until it expires.", source: "camunda-docs: users and sessions of basic authentication lie in the secondary storage; with OIDC say where it runs"}
  optimize:
    {runs: process, stateless: true, stopsInUpdates: true, needs: [secondaryStorage], requests: {cpu: 0.6, memory: 1024Mi}, loss: "At once: no reports; nothing is lost.", source: "camunda-docs reference-architecture.md: needs Elasticsearch or OpenSearch, and management Identity"}
  optimizeImporter:
    {runs: process, stateless: true, single: true, needs: [optimize], loss: "After a backlog: reports fall behind.", source: "camunda-docs reference-architecture.md: active on one process only"}
  connectors:
    {runs: process, stateless: true, needs: [gateway], requests: {cpu: 1, memory: 1024Mi}, loss: "At once: nothing calls out, and no call from outside starts anything.", source: "camunda-platform-helm 8.9: one process; camunda-docs: stateless"}
  console:
    {runs: process, stateless: true, management: true, needs: [managementIdentity], requests: {cpu: 1, memory: 1024Mi}, loss: "At once: nobody manages clusters.", source: "camunda-docs reference-architecture.md: not in the execution path"}
  webModeler:
    {runs: process, stateless: true, management: true, needs: [managementIdentity, managementDatabase], requests: {cpu: 1, memory: 1344Mi}, loss: "At once: nobody models.", source: "camunda-docs reference-architecture.md: needs PostgreSQL; not in the execution path"}
  managementIdentity:
    {runs: process, stateless: true, management: true, needs: [managementProvider], requests: {cpu: 0.6, memory: 400Mi}, loss: "At once: nobody logs in to console, modeler and Optimize.", source: "camunda-docs reference-architecture.md"}
  managementProvider:
    {runs: process, stateless: true, management: true, needs: [managementDatabase], requests: {cpu: 1, memory: 1024Mi}, loss: "At once: nobody logs in.", source: "camunda-platform-helm 8.9: Keycloak, one process"}
  managementDatabase:
    {runs: process, management: true, requests: {cpu: 0.1, memory: 128Mi}, loss: "At once: the identity provider and the modeler stop.", source: "camunda-platform-helm 8.9: PostgreSQL, one process"}
capabilities:
  start-process-instance:
    {needs: [gateway, some-partition], source: "Zeebe gateway: tries the other partitions where one is away"}
  complete-job: {needs: [gateway, partition], source: "a job is its process instance's partition's"}
  call-out: {needs: [connectors, gateway, partition], source: "camunda-docs: an outbound connector is a job worker"}
  be-called: {needs: [connectors, gateway, some-partition], source: "camunda-docs: an inbound connector starts or correlates"}
  work-on-user-tasks: {needs: [tasklist, gateway, partition], source: "camunda-docs: Tasklist reads the secondary storage and completes by the gateway"}
  monitor-in-operate: {needs: [operate], source: "camunda-docs reference-architecture.md"}
  read-reports: {needs: [optimize], source: "camunda-docs reference-architecture.md"}
  log-in: {needs: [identityProvider, gateway], source: "camunda-docs reference-architecture.md: users log in to the orchestration cluster"}
  administer-identities: {needs: [identity], source: "camunda-docs reference-architecture.md"}
  manage-clusters: {management: true, needs: [console], source: "camunda-docs reference-architecture.md"}
  model: {management: true, needs: [webModeler], source: "camunda-docs reference-architecture.md"}
