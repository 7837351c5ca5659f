# What the gate knows about single changes in the files of a deployment. A change that no check has examined and no rule covers may matter.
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
    why: a replica that lacks acknowledged records may then lead
  - keys: ["*strictreconfigcheck", "*versioncheckrestrictionenabled", "*enableversioncheck", "*disk*enablemonitoring",
           "*disk*monitoringenabled"]   # etcd, Zeebe
    safe: ["true", "1"]
    default: "true"
    why: a safety check of the product is then off
  - keys: ["*clusterpartitionhandling"]   # RabbitMQ. Its operator has another default than the server.
    safe: [pause_minority, pause_if_all_down]
    why: both sides of a cut then accept writes
  - keys: ["*defaultqueuetype", "*/xqueuetype", /queue/spec/type]   # RabbitMQ and its topology operator
    safe: [quorum, stream]
    default: classic
    why: classic queues are not replicated
  - keys: [/stream/spec/storage, /keyvalue/spec/storage, /objectstore/spec/storage]   # NATS' controller
    safe: [file]
    why: the data are then only in memory

# The gate fails if the number falls.
copies:
  - keys: [/stream/spec/replicas, /keyvalue/spec/replicas, /objectstore/spec/replicas]
    default: 1
    why: its replicas fall
  - keys: [/kafkatopic/spec/replicas, /topic/spec/replicationfactor, /consumer/spec/replicas, "*/xquoruminitialgroupsize", "*/xinitialclustersize"]
    why: its replicas fall
  - keys: ["*defaultreplicationfactor"]
    default: 1
    why: the replicas of new topics fall
  - keys: ["*defaulttopicreplications", "*quorumqueueinitialclustersize", "*quorumclustersize"]
    why: the default number of replicas falls
  - keys: ["*offsetstopicreplicationfactor", "*transactionstatelogreplicationfactor", "*internaltopicreplicationfactor"]
    why: the replicas of an internal topic fall
  - keys: ["/kafkatopic/*mininsyncreplicas", "*transactionstatelogminisr"]
    why: the copies that a write needs fall
  - keys: ["*mininsyncreplicas"]
    default: 1
    why: the copies that a write needs fall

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

# The import reads these, but the model knows only some of what they do. So a check that passes does not clear them.
readInPart:
  - keys: ["*/image", "*/limits/memory", "*/memlimit", "*probe"]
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
    why: it only gives more room

mayBeAdded:   # As a whole. A change inside of an existing one may matter.
  - keys: [/configmap/metadata, "/compose/volumes/*"]
    except: ["/compose/volumes/*/*"]
    why: it only declares a name; its content and its use are compared separately

minor:
  - keys: [/values/operate, /values/tasklist, /values/optimize, /values/connectors, /values/console, "/values/webmodeler*",
           /kafkaconnect, /kafkaconnector, /kafkabridge, /redpanda/spec/clusterspec/console]
    why: it belongs to another program

# A program does not belong to the cluster just because one of these resources names it.
configureNoProgram:
  - keys: [/kafkatopic, /topic, /stream, /keyvalue, /objectstore, /queue, /consumer, /exchange, /binding, /vhost, /kafkauser, /user,
           /permission, /ingress, /httproute, /route, /serviceaccount, /poddisruptionbudget]

# Programs with these words in the name of their image serve the brokers, even if the brokers do not name them.
supportingImages: [operator, zookeeper, haproxy, envoy, kubectl, backup, snapshot]
