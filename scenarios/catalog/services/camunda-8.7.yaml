# What runs beside the brokers of Camunda 8.5 to 8.7, each in processes of its own, and what its users can do. Sources: camunda-docs,
# reference-architecture.md@030655e, kubernetes.md@01cc7db, manual.md@012ebb4 and data-flow.md; camunda-platform-helm 8.7, values.yaml.
apiVersion: nines/v1
kind: Services
metadata:
  name: camunda-8.7
  description: "Camunda 8.5 to 8.7: gateways, Operate, Tasklist and their importers are processes beside the brokers."
profiles: [zeebe-8.5, zeebe-8.6, zeebe-8.7]
# Requests are the defaults in values.yaml of camunda-platform-helm; Web Modeler has the sum of its pods. Those of PostgreSQL are assumed, and so are
# those of components that this release runs in the brokers or does not install.
brokerRequests: {cpu: 0.8, memory: 1200Mi}
# The web applications are away in updates (camunda/camunda-docs#4486). The other programs are assumed to be replaced without a gap.
components:
  gateway:
    {runs: process, stateless: true, replicas: 2, requests: {cpu: 0.4, memory: 800Mi}, loss: "At once: clients reach no broker.", source: "camunda-platform-helm 8.7: two gateways; camunda-docs: stateless"}
  secondaryStorage:
    {runs: process, replicas: 3, needed: majority, requests: {cpu: 1, memory: 2048Mi}, loss: "Reads fail at once. Brokers keep running and store unexported records until their disks are full.", source: "camunda-platform-helm 8.7: three Elasticsearch nodes; camunda-docs data-flow.md"}
  importer:
    {runs: process, stateless: true, single: true, needs: [secondaryStorage], loss: "After a backlog: what users see falls behind; nothing is lost.", source: "camunda-docs reference-architecture.md: importers and archivers of Operate and Tasklist run once"}
  identityProvider:
    {runs: process, stateless: true, managedAs: managementProvider, needs: [database], requests: {cpu: 1, memory: 1024Mi}, loss: "At once: nobody logs in. Who holds a token goes on until it expires.", source: "camunda-platform-helm 8.7: Keycloak, one process"}
  database:
    {runs: process, requests: {cpu: 0.1, memory: 128Mi}, loss: "At once: the identity provider stops.", source: "camunda-platform-helm 8.7: PostgreSQL, one process"}
  identity:
    {runs: process, stateless: true, needs: [identityProvider], requests: {cpu: 0.6, memory: 400Mi}, loss: "At once: nobody changes users and rights.", source: "camunda-platform-helm 8.7, identity; camunda-docs reference-architecture.md"}
  operate:
    {runs: process, stateless: true, stopsInUpdates: true, needs: [secondaryStorage], requests: {cpu: 0.6, memory: 400Mi}, loss: "At once: nobody sees or mends process instances.", source: "camunda-docs reference-architecture.md: stateless web application over the secondary storage"}
  tasklist:
    {runs: process, stateless: true, stopsInUpdates: true, needs: [secondaryStorage], requests: {cpu: 0.4, memory: 1024Mi}, loss: "At once: nobody works on user tasks.", source: "camunda-docs reference-architecture.md: stateless web application over the secondary storage"}
  optimize:
    {runs: process, stateless: true, stopsInUpdates: true, needs: [secondaryStorage, identity], requests: {cpu: 0.6, memory: 1024Mi}, loss: "At once: no reports; nothing is lost.", source: "camunda-docs reference-architecture.md: needs Elasticsearch and management Identity"}
  optimizeImporter:
    {runs: process, stateless: true, single: true, needs: [optimize], loss: "After a backlog: reports fall behind.", source: "camunda-docs reference-architecture.md: active on one process only"}
  connectors:
    {runs: process, stateless: true, needs: [gateway], requests: {cpu: 1, memory: 1024Mi}, loss: "At once: nothing calls out, and no call from outside starts anything.", source: "camunda-platform-helm 8.7: one process; camunda-docs: stateless"}
  console:
    {runs: process, stateless: true, management: true, needs: [managementIdentity], requests: {cpu: 1, memory: 1024Mi}, loss: "At once: nobody manages clusters.", source: "camunda-docs reference-architecture.md: not in the execution path"}
  webModeler:
    {runs: process, stateless: true, management: true, needs: [managementIdentity, managementDatabase], requests: {cpu: 1, memory: 1344Mi}, loss: "At once: nobody models.", source: "camunda-docs reference-architecture.md: needs PostgreSQL; not in the execution path"}
  managementIdentity:
    {runs: process, stateless: true, management: true, needs: [managementProvider], requests: {cpu: 0.6, memory: 400Mi}, loss: "At once: nobody logs in to console and modeler.", source: "camunda-docs reference-architecture.md"}
  managementProvider:
    {runs: process, stateless: true, management: true, needs: [managementDatabase], requests: {cpu: 1, memory: 1024Mi}, loss: "At once: nobody logs in.", source: "camunda-platform-helm 8.7: Keycloak, one process"}
  managementDatabase:
    {runs: process, management: true, requests: {cpu: 0.1, memory: 128Mi}, loss: "At once: the identity provider and the modeler stop.", source: "camunda-platform-helm 8.7: PostgreSQL, one process"}
capabilities:
  start-process-instance:
    {needs: [gateway, some-partition], source: "Zeebe gateway: tries the other partitions where one is away"}
  complete-job: {needs: [gateway, partition], source: "a job is its process instance's partition's"}
  call-out: {needs: [connectors, gateway, partition], source: "camunda-docs: an outbound connector is a job worker"}
  be-called: {needs: [connectors, gateway, some-partition], source: "camunda-docs: an inbound connector starts or correlates"}
  work-on-user-tasks: {needs: [tasklist, gateway, partition], source: "camunda-docs: Tasklist reads the secondary storage and completes by the gateway"}
  monitor-in-operate: {needs: [operate], source: "camunda-docs reference-architecture.md"}
  read-reports: {needs: [optimize], source: "camunda-docs reference-architecture.md"}
  log-in: {needs: [identityProvider], source: "camunda-docs reference-architecture.md"}
  administer-identities: {needs: [identity], source: "camunda-docs reference-architecture.md"}
  manage-clusters: {management: true, needs: [console], source: "camunda-docs reference-architecture.md"}
  model: {management: true, needs: [webModeler], source: "camunda-docs reference-architecture.md"}
