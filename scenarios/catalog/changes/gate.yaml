# What the gate knows about single changes in the files of a deployment. A change that no check has examined and no rule covers may matter.
# `since` and `before` limit a rule to some releases of the brokers.
#
# A pattern is a path in lower case, with only the letters and digits of each key: logLevel, --log-level and LOG_LEVEL are all "loglevel".
# It begins with the kind of the resource, or with "values", "compose" or "file". "#" is an item of a list or a Compose service, and "*" is
# any text. A pattern also covers all keys below it. Which list a setting belongs to is an assumption.
# The defaults are unverified, and a chart or an operator may have others. With a wrong one, an enforcing gate still stops the change.
apiVersion: nines/v1
kind: Changes

# The gate fails if the value was safe and no longer is. `default` is the value of a key that is absent.
protections:
  - keys: ["*forcenewcluster"]   # etcd, TiKV's placement driver
    safe: ["false", "0", "no"]
    default: "false"
    why: each member that starts with it becomes a cluster of one
  - keys: ["*forceboot"]   # RabbitMQ
    safe: ["false", "0", "no"]
    default: "false"
    why: a node then starts without waiting for the one with the newest data
  - keys: ["*unsafenofsync", "*unsafebypassfsync", "*disableexplicitraftflush", "*developermode", "*writecachingdefault", "*writecaching"]
    safe: ["false", "0", "no", "off", disabled]   # etcd, Redpanda, Zeebe
    default: "false"
    why: writes are then acknowledged before they are on a disk
  - keys: ["*raft*flushenabled", "*raft*flush/enabled", "*raftstore*synclog"]   # Zeebe, TiKV
    safe: ["true", "1", "yes", "on"]
    default: "true"
    why: writes are then acknowledged before they are on a disk
  - keys: ["*raft*flush*delay", "*raft*flush*delaytime"]   # Zeebe
    safe: ["0", 0ms, 0s, 0m, 0h, pt0s]
    default: "0"
    why: writes are then acknowledged before they are on a disk
  - keys: ["*/syncinterval"]   # NATS
    safe: [always]
    default: 2m
    why: writes are then acknowledged before they are on a disk
  - keys: ["*uncleanleaderelectionenable"]   # Kafka
    safe: ["false"]
    default: "false"
    why: a replica that lacks acknowledged records may then become the leader
  - keys: ["*strictreconfigcheck", "*versioncheckrestrictionenabled", "*enableversioncheck", "*disk*enablemonitoring",
           "*disk*monitoringenabled"]   # etcd, Zeebe
    safe: ["true", "1"]
    default: "true"
    why: a safety check of the product is then off
  - keys: ["*clusterpartitionhandling"]   # RabbitMQ. Its operator has another default than the server.
    safe: [pause_minority, pause_if_all_down]
    before: "4.3"   # Later releases ignore it: rabbitmq/rabbitmq-server, release notes of 4.3.0.
    why: both sides of a network split then accept writes
  - keys: ["*defaultqueuetype", "*/xqueuetype", /queue/spec/type]   # RabbitMQ and its topology operator
    safe: [quorum, stream]
    default: classic
    why: classic queues are not replicated
  - keys: [/stream/spec/storage]   # NATS' controller. The default is from nats-io/nack@f6dad09, deploy/crds.yml.
    safe: [file]
    default: memory
    why: the data is then only in memory
  - keys: [/keyvalue/spec/storage, /objectstore/spec/storage]
    safe: [file]
    why: the data is then only in memory

# The gate fails if the number falls.
copies:
  - keys: [/stream/spec/replicas, /keyvalue/spec/replicas, /objectstore/spec/replicas]
    default: 1
    why: it then has fewer replicas
  - keys: [/kafkatopic/spec/replicas, /topic/spec/replicationfactor, /consumer/spec/replicas, "*/xquoruminitialgroupsize", "*/xinitialclustersize"]
    why: it then has fewer replicas
  - keys: ["*defaultreplicationfactor"]
    default: 1
    why: new topics then get fewer replicas
  - keys: ["*defaulttopicreplications", "*quorumqueueinitialclustersize", "*quorumclustersize"]
    why: the default number of replicas falls
  - keys: ["*offsetstopicreplicationfactor", "*transactionstatelogreplicationfactor", "*internaltopicreplicationfactor"]
    why: an internal topic then gets fewer replicas
  - keys: ["/kafkatopic/*mininsyncreplicas", "*transactionstatelogminisr"]
    why: a write then needs fewer copies
  - keys: ["*mininsyncreplicas"]
    default: 1
    why: a write then needs fewer copies

# The gate fails if such a resource is removed or renamed.
holdData:
  - keys: [/kafkatopic, /topic, /stream, /keyvalue, /objectstore, /queue, /superstream, /vhost]
    why: its operator may delete the data with it

# These changes are only counted.
inert:
  - keys: ["*loglevel", "*/log/level", "*logginglevel*", "*/logging/level", "*/logging/loggers", "*/logging/type", "*logconsolelevel", "*logfilelevel",
           "*logformat", "*logappender", "*log4j*", "*/debug", "*bitnamidebug"]
    except: ["*selector", "*/matchlabels", /compose/volumes, "*/networks", "*opts/x*"]
    why: it changes only the logs
  - keys: [/servicemonitor, /podmonitor, /prometheusrule, /grafanadashboard, "/*/*servicemonitor", "*/metricsconfig", /kafka/spec/kafkaexporter,
           "/values/*/metrics", /redpanda/spec/clusterspec/monitoring, "*/telemetry", "/configmap/data/*metricsconfig*", "*annotations/prometheusio*",
           "*annotations/addatadoghqcom*"]
    why: it changes only the monitoring
  - keys: ["*/metadata/labels", "/compose/services/#/labels", "/values/*/labels"]
    except: ["*selector*", "*/matchlabels", "*/template/metadata", "*/pod*/metadata", /pod, /node, /namespace, /clusterconfig,
             /kustomization, /values/global/labels, "*/volumeclaimtemplates", "*labels/strimziio*", "*labels/*istio*", "*labels/traefik*",
             "*labels/*velero*", "*labels/*backup*"]
    why: it is a label that selects no pod
  - keys: ["*labels/helmshchart", "*labels/chart", "*labels/appkubernetesioversion", "*annotations/checksum*", "*annotations/*description",
           "*annotations/kubectlkubernetesio*", "*annotations/argocdargoprojiosyncwave", "*/metadata/resourceversion", "*/metadata/uid",
           "*/metadata/generation", "*/metadata/creationtimestamp", "*/metadata/managedfields", "*/revisionhistorylimit", /compose/version,
           /pod/status, /node/status, /statefulset/status, /deployment/status, /helmrelease/spec/interval, "/compose/x*",
           /configmap/kind, /configmap/apiversion, /configmap/metadata/name, /list]
    except: ["*selector*", "*/matchlabels", "*/volumeclaimtemplates"]
    why: it is bookkeeping
  - keys: ["*/describedtopic/partition*/leader", "*/describedtopic/partition*/isr", "*/describedtopic/partition*/*elr"]
    why: it is the state of a partition at one moment

# The import reads these, but the model knows only some of what they do. So a check that passes does not clear them.
readInPart:
  - keys: ["*/image", "*/limits/memory", "*/memlimit", "*probe"]
  - keys: [/statefulset/spec/minreadyseconds, /statefulset/spec/updatestrategy]
  - keys: ["*/topologyspreadconstraints", "*/podantiaffinity"]   # They may leave a pod without a node.

# No rule excuses one of these labels if a selector in the files uses it.
selectable:
  - keys: ["*/template/metadata/labels", "*/pod/metadata/labels", "*/podlabels", /pod/metadata/labels, /persistentvolume/metadata/labels]

# Nor a port of the host that another service has.
unique:
  - keys: ["/compose/services/#/ports"]

# The changes below are minor: they are listed, and stop no gate. Each takes nothing from the brokers, or does not reach them.
mayRise:
  - keys: ["*/limits/memory", "*/limits/cpu", "*/limits/cpus", "*/memlimit", "/compose/services/#/cpus", "*/requests/storage", "*/storage/size",
           "*/storage/volumes/#/size", "*/persistence/storage", "*/persistence/size", "*/persistentvolume/size", "*/pvcsize"]
    why: it only adds headroom

mayBeAdded:   # As a whole. A change inside of an existing one may matter.
  - keys: [/configmap/metadata, "/compose/volumes/*"]
    except: ["/compose/volumes/*/*"]
    why: it only declares a name; its content and its use are compared separately

minor:
  - keys: [/values/operate, /values/tasklist, /values/optimize, /values/connectors, /values/console, "/values/webmodeler*",
           /kafkaconnect, /kafkaconnector, /kafkabridge, /redpanda/spec/clusterspec/console]
    except: [/values/optimize/database, /values/optimize/enabled]   # They configure the brokers' exporter.
    why: it belongs to another service

# The rules from here to `otherAreas` make a change minor too, but not with --all-changes.
#
# A setting that is removed and added with the same value under another name. A name here is the beginning of a key without any separators.
renamed:
  - since: "8.9"   # camunda/camunda-docs, the table of property changes of 8.9, and io.camunda.configuration in camunda/camunda
    names: {zeebebrokerclustermembership: camundaclustermembership, zeebebrokergatewayclustermembership: camundaclustermembership,
            zeebebrokerclustermessagecompression: camundaclustercompressionalgorithm, zeebebrokerclusterclustername: camundaclustername,
            zeebebrokergatewayclustermessagecompression: camundaclustercompressionalgorithm, zeebebrokernetwork: camundaclusternetwork,
            zeebebrokerclusterinitialcontactpoints: camundaclusterinitialcontactpoints, zeebebrokerexperimentalraft: camundaclusterraft,
            zeebebrokerexperimentalpartitioning: camundaclusterpartitioning, zeebebrokerbackpressure: camundaprocessingflowcontrolrequest}

# Kubernetes reads "0.1" as "100m".
quantities:
  - keys: ["*/requests", "*/limits", "*/storage/size", "*/persistence/storage", "*/persistence/size", "*/pvcsize"]

# The value of a key that is absent. Those of Kubernetes are from its API reference, and those of Compose from its specification.
defaults:
  - keys: ["/statefulset/*probe/timeoutseconds", "/statefulset/*probe/successthreshold"]
    default: "1"
  - keys: ["/statefulset/*probe/failurethreshold"]
    default: "3"
  - keys: ["/statefulset/*probe/periodseconds"]
    default: "10"
  - keys: ["/statefulset/*probe/initialdelayseconds", /statefulset/spec/minreadyseconds]
    default: "0"
  - keys: ["/statefulset/*probe/httpget/scheme"]
    default: HTTP
  - keys: [/statefulset/spec/template/spec/terminationgraceperiodseconds]
    default: "30"
  - keys: ["/statefulset/*/ports/#/protocol", "/service/spec/ports/#/protocol"]
    default: TCP
  - keys: [/statefulset/spec/updatestrategy/type]
    default: RollingUpdate
  - keys: [/statefulset/spec/template/spec/dnspolicy]
    default: ClusterFirst
  - keys: [/statefulset/spec/template/spec/restartpolicy]
    default: Always
  - keys: ["/statefulset/spec/volumeclaimtemplates/#/spec/volumemode"]
    default: Filesystem
  - keys: ["/statefulset/*/volumemounts/#/readonly"]
    default: "false"
  - keys: ["/compose/volumes/*/driver"]
    default: local
  - keys: ["/compose/services/#/environment/kafka*autocreatetopicsenable", "/compose/services/#/environment/kafka*deletetopicenable",
           /kafka/spec/kafka/config/deletetopicenable]   # Kafka's "Broker Configs"
    default: "true"
  - keys: [/values/elasticsearch/image/repository]   # Only Bitnami's chart has this key.
    default: bitnami/elasticsearch

# These sections act only through their content.
emptyMeansAbsent:
  - keys: ["/statefulset/*/resources", "/statefulset/*/env", "/statefulset/*/securitycontext", "/statefulset/*/nodeselector",
           "/statefulset/*/tolerations", "/statefulset/*/affinity", "/statefulset/*/volumes", "/statefulset/*/initcontainers",
           "/values/*/resources", "/values/*/image", "/values/*/nodeselector", "/values/*/affinity"]
    except: ["/values/*/#", "/values/*configuration", "*/volumeclaimtemplates"]
  - keys: ["/compose/services/#/volumes", "/compose/services/#/environment", "/compose/services/#/ports", "/compose/services/#/envfile"]

# If a rule has `safe`, it holds only for these values.
ignored:
  - keys: ["/kafka/metadata/annotations/strimziiokraft", "/kafka/metadata/annotations/strimziionodepools"]
    safe: [enabled]
    since: "4.1"   # Strimzi 0.48 ignores them (strimzi/strimzi-kafka-operator#11686). Unverified: no earlier one runs Kafka 4.1.
  - keys: ["*interbrokerprotocolversion", "*messageformatversion"]
    since: "4.0"   # They belong to Kafka with ZooKeeper, which 4.0 has removed.

# Publishers that have moved their images, with the old and the new name.
movedImages:
  - names: {bitnami: bitnamilegacy, vectorized: redpandadata, library/vault: hashicorp/vault, library/consul: hashicorp/consul}

# A change to one of these values is safe, whatever the value was before.
safeValues:
  - keys: ["/compose/services/#/restart"]
    safe: [always, unless-stopped]
    why: Docker restarts the service after a crash
  - keys: ["/compose/services/#/init"]
    safe: ["true"]
    why: it only forwards signals to the program
  - keys: ["*forcenewcluster", "*forceboot"]
    safe: ["false"]
    default: "false"
    why: it turns off a recovery mode
  - keys: ["*autocreatetopicsenable", "*deletetopicenable"]
    safe: ["false"]
    why: it only keeps clients from creating or deleting topics
  - keys: ["/kafka/*/deleteclaim", "/kafkanodepool/*/deleteclaim"]
    safe: ["false"]
    default: "false"
    why: it only protects the data from deletion
  - keys: ["*/persistentvolumeclaimretentionpolicy/when*", "*/persistentvolumereclaimpolicy"]
    safe: [retain]
    why: it only protects the data from deletion
  - keys: ["*annotations/helmshresourcepolicy", "*annotations/kustomizetoolkitfluxcdioprune"]
    safe: [keep, disabled]
    why: it only protects the data from deletion
  - keys: [/storageclass/allowvolumeexpansion]
    safe: ["true"]
    why: it only adds headroom

# A first preferred anti-affinity is safe here. In Helm values, it could replace the chart's own rule.
preferences:
  - keys: ["/statefulset/*/podantiaffinity", "/kafka/*/podantiaffinity", "/kafkanodepool/*/podantiaffinity", "/rabbitmqcluster/*/podantiaffinity"]

# Only clients and monitors use these ports of a container: Camunda, etcd, NATS, RabbitMQ, Redpanda's proxies and the search engines.
clientPorts: ["26500", "8080", "9600", "2379", "4222", "8222", "5672", "15672", "15692", "8081", "8082", "9644", "9200",
              "5671", "15671", "5551", "5552", "1883", "8883", "61613", "61614", "15674", "15675"]

# The command-line clients that the images of the products contain.
clientCommands: [kafka-topics, kafka-console-, kafka-configs, kafka-acls, kafka-ready, etcdctl, rabbitmqctl, rabbitmqadmin, zbctl]

# These keys of a service that only runs such a client do not change what it does to the cluster.
detailsOfClients:
  - keys: ["/compose/services/#/dependson", "/compose/services/#/image/tag", "/compose/services/#/networks"]

# A request must stay within its limit.
safeToRaise:
  - keys: ["*/requests/memory", "*/requests/cpu"]
    why: it only reserves more resources
  - keys: ["*/livenessprobe/failurethreshold", "*/livenessprobe/timeoutseconds", "*/livenessprobe/initialdelayseconds",
           "*/startupprobe/failurethreshold", "*/startupprobe/timeoutseconds", "*/startupprobe/initialdelayseconds",
           "*/livenessprobe/periodseconds", "*/readinessprobe/timeoutseconds", "*/terminationgraceperiodseconds"]
    why: it only gives the brokers more time
  - keys: [/statefulset/spec/minreadyseconds]
    why: it only makes an update wait longer for each pod
  - keys: ["*/jetstream/maxfile*", "*quotabackendbytes", "/compose/services/#/ulimits"]   # NATS, etcd, Compose
    why: it only adds headroom

# If a rule has `safe`, it holds only for these values, and only for a key that was absent.
safeToAdd:
  - keys: ["*/priorityclassname"]
    why: a priority makes an eviction less likely
  - keys: ["/compose/services/#/ports", "*/containers/#/ports"]
    why: it only opens a port
  - keys: ["/compose/services/#/restart"]
    safe: [on-failure]
    why: Docker restarts the service after a crash
  - keys: ["/compose/services/#/extrahosts"]
    safe: ["host.docker.internal:host-gateway", "host.docker.internal=host-gateway"]
    why: it only gives the container a name for its host

# These settings do not reach the brokers' data, quorum or capacity. For Camunda's chart, tests/real/helm_gate checks that with Helm.
unrelated:
  - keys: ["/values/*"]
    except: [/values/orchestration, /values/zeebe, /values/zeebegateway, /values/elasticsearch, /values/global, /values/optimize/database,
             /values/optimize/enabled, /values/postgresql, "/values/*nameoverride", /values/retentionpolicy]
    why: it does not reach the brokers
  - keys: [/values/global/identity, /values/global/security, /values/global/secrets, /values/global/license]
    why: it concerns logins, users or permissions
  - keys: [/kafkauser, /user, /permission, /topicpermission, /kafka/spec/kafka/authorization, /kafka/spec/clientsca,
           "*/zeebeclientid", "*/zeebeclientsecret"]
    why: it concerns logins, users or permissions
  - keys: [/ingress, /ingressroute, /ingressroutetcp, /httproute, /grpcroute, /tcproute, /tlsroute, /route, /dnsendpoint, /values/global/ingress,
           /values/global/gateway, /values/global/host, /kafka/spec/kafka/listeners, "/kafka/spec/kafka/template/external*",
           /rabbitmqcluster/spec/service, /rabbitmqcluster/spec/override/service, "/values/*/service/annotations", "/values/*/service/type"]
    why: it changes only how clients reach the cluster
  - keys: [/kafka/spec/entityoperator, /kafka/spec/cruisecontrol]
    why: it belongs to another service
  - keys: ["*/imagepullpolicy", "*/imagepullsecrets", "*/image/pullpolicy", "*/image/pullsecrets", "/compose/services/#/pullpolicy"]
    why: it changes only how the image is fetched
  - keys: ["*securitycontext/allowprivilegeescalation", "*securitycontext/seccompprofile", "*securitycontext/capabilities",
           "*securitycontext/privileged", "/compose/services/#/capadd", "/compose/services/#/securityopt"]
    why: it changes the container's privileges, but neither its user nor its files
  - keys: ["/compose/services/#/healthcheck", "/compose/services/#/dependson"]
    except: ["*/dependson/*condition"]   # A condition that is never met keeps the brokers from starting.
    why: it changes only the order in which Compose starts the services
  - keys: ["/compose/services/#/expose", "*groupinitialrebalancedelayms", "*advertiseclienturls", "*/zeebegatewaynetworkhost",
           "*/zeebegatewaynetworkport", "/compose/services/#/environment/camundarestenabled", "*/camundarestqueryenabled"]
    why: it changes only how clients reach the cluster
  - keys: ["*confluentmetricsreporter*", "*confluentsupport*"]   # Not metric.reporters: a missing class stops the broker.
    why: it changes only the monitoring
  - keys: ["*/env/tz", "*/environment/tz", "/compose/services/#/logging", "/compose/services/#/tty", "/compose/services/#/stdinopen"]
    why: it changes only the messages that the program logs
  # Operators, meshes, autoscalers and the tools of GitOps and backups act on theirs.
  - keys: ["*/metadata/annotations", "*/podannotations", "*/template/metadata/labels", "*/pod/metadata/labels", "*/podlabels"]
    except: ["*strimzi*", "*annotations/*rabbitmq*", "*annotations/*redpanda*", "*istio*", "*linkerd*", "*cilium*", "*/*cni*", "*consul*",
             "*vault*", "*evict*", "*karpenter*", "*velero*", "*backup*", "*annotations/argocd*", "*annotations/*fluxcd*", "*annotations/helmsh*",
             "*annotations/*kubernetesio*", "*annotations/*role*", "*labels/*identity*", "*/volumeclaimtemplates", "/persistentvolume*",
             /storageclass, /serviceaccount, /namespace, /node, "*selector*", "*/matchlabels"]
    why: it is metadata for other tools

# In these files and resources, the words of a key tell its area.
haveAreas:
  - keys: [/values, /compose, /file, /statefulset, /deployment, /pod, /configmap, /secret, /externalsecret, /sealedsecret, /certificate, /kafka,
           /kafkanodepool, /rabbitmqcluster, /redpanda, /etcdcluster]
    except: ["/compose/services/#/user",   # The owner of the files.
             "/redpanda/*/tls", /values/global/tls,   # The brokers use these certificates themselves.
             /values/orchestration/contextpath,   # It moves the brokers' readiness probe.
             /values/optimize/enabled]   # It switches an exporter on.

# A key with one of these words is minor, unless it also contains one of `subjectWords`, or its resource's name one of `subjectResources`.
otherAreas:
  - words: [auth, authentication, authorization, authorizations, security, oidc, oauth, oauth2, ldap, saml, jwt, jwks, login, user, users, username,
            password, passwords, pass, creds, credentials, permissions, acl, acls, account, accounts, license, multitenancy, cors, csrf]
    why: it concerns logins, users or permissions
  - words: [tls, ssl, cert, certs, certificate, certificates, ca, cacert, key file]
    why: it concerns the certificates for clients
  - words: [ingress, context path, websocket, mqtt, stomp, pandaproxy, schema registry, kafka addr]
    why: it changes only how clients reach the cluster
  - words: [operate, tasklist, identity, keycloak, connectors, modeler, console, optimize, mcp, swagger, ui]
    why: it belongs to another service
  - words: [metrics, monitoring, prometheus, tracing, otel, jmx]
    why: it changes only the monitoring

subjectWords: [cluster, replica, peer, interbroker, internode, controller, quorum, raft, route, gossip, cookie, erlang, dist, partition, network,
               listener, sasl, jaas, superusers, sslclientauth, securityprotocol, systemaccount, serviceaccount, zookeeper,
               authorizer, everyone, cipher, sslenabled, sslprotocol, sslendpoint, tlsmin, tlsmax, opts, jmxport, jmxremoteport,
               storage, store, persisten, disk, hostpath, emptydir, jetstream, backup, snapshot, retention, securitycontext,
               elasticsearch, opensearch, rdbms, database, datasource, exporter, importer, archiver,
               resources, affinity, selector, toleration, memory, limit, max, quota, thread, probe]
subjectResources: [elastic, opensearch, postgres, mysql, mariadb, oracle, database, zookeeper, backup, cookie, peer]

# A program does not belong to the cluster just because one of these resources names it.
configureNoProgram:
  - keys: [/kafkatopic, /topic, /stream, /keyvalue, /objectstore, /queue, /consumer, /exchange, /binding, /vhost, /kafkauser, /user,
           /permission, /ingress, /httproute, /route, /serviceaccount, /poddisruptionbudget]

# Programs with these words in the name of their image serve the brokers, even if the brokers do not name them.
supportingImages: [operator, zookeeper, haproxy, envoy, kubectl, backup, snapshot]
