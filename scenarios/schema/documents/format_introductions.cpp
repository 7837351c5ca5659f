#include "scenarios/schema/documents/format_introductions.hpp"

#include <algorithm>
#include <iterator>

namespace nines::scenarios {

namespace {

struct Introduction {
  std::string_view section, text;
};

// tests/scenarios/cli/format_test.sh merges each example into the first one and validates the result.
constexpr Introduction introductions[] = {
    {"", R"(`nines schema --format markdown` prints this page. The smallest useful scenario is:

```yaml
apiVersion: nines/v1
kind: Scenario
metadata: {name: mine}
topology:
  regions: [{name: us-east-1, zones: [a, b, c]}]
  nodePools: {brokers: {zones: us-east-1/*, nodes: 3}}
cluster: {profile: camunda-8.9, brokers: 3, replication: 3, load: {processInstances: 100/s}}
```

Everything else is optional. `nines validate mine.yaml --explain` lists all values that a scenario uses, with the source
of each. Unknown keys are errors. YAML anchors, aliases, tags and merge keys are not supported. A scenario can also
[take its cluster from your own files](#scenarios-on-your-own-files).

`--set cluster.brokers=5` replaces a value on the command line. The path of a value consists of its keys. An element of a
list is addressed by its `name`: `--set topology.regions.us-east-1.zones='[a, b]'`. `--region`, `--machine` and `--load`
change these values wherever they occur, and so do the axes `region`, `machine` and `load` of a sweep.

You can also use the [short names](sweep.md) of `--set` as top-level keys, such as `members: 5` or `rtt: 2ms`. In a
cluster, you can write `members` instead of `brokers`. In a product with a single Raft group, such as etcd, `members`
also sets `replication`.

## Kinds of values

| value | examples |
|---|---|
| a duration | `250ms`, `2.5s`, `10min`, `4h 30m`, `3days`, `1year`. `30m` is rejected, because it could mean minutes or months. |
| a rate | `100/s`, `4/month`, `0.15/year`. A year has 365.25 days, and a month is a twelfth of a year. |
| a size | `64Gi` or `64GiB` (1024³ bytes each), `32GB` (1000³ bytes each), `0.5KiB` |
| a bandwidth | `125MB/s`, `10Gbit/s` |
| a share | `15%` or `0.15` |
| money | `5000 USD/h`, `12000 USD/year` |
| a date, a currency | `2026-07-20`, `USD` |
| a name | letters of any script, digits, `-`, `_` and `.`, such as `us-east-1` |
| a place | a region `us-east-1`, a zone `us-east-1/a`, all zones of a region `us-east-1/*`; in scripts also a broker `broker-0` or a node `brokers-0` |
| a text | up to 2000 bytes. Put words such as `yes`, `off` and `1.10` into quotes. |

A point is always read as a decimal point. In a value such as `20.000/s`, it could be meant as a thousands separator, so
`nines` warns if exactly three digits follow it. This applies to loads, to amounts of money, and to other numbers that
end in a zero. To avoid the warning, write `20000/s` or `1.2340/s`.
)"},
    {"catalogs", R"(Catalogues hold the prices, network distances and failure modes that a scenario does not give. `nines list --full` shows
their names, and [their README](../catalog/README.md) gives the sources. A value that ends in `.yaml` or `.yml` is the path
of [a catalogue of your own](../catalog/README.md#your-own-catalogues), relative to the scenario.
)"},
    {"topology", R"(Regions contain zones, and zones may contain racks. Node pools are groups of identical machines.

```yaml
topology:
  regions:
    - {name: us-east-1, zones: [a, b, {name: c, racks: [r1, r2]}]}
    - {name: us-east-2, zones: [a]}
  distances: [{between: [us-east-1, us-east-2], rtt: {p50: 13ms, p99: 15ms}}]
  nodePools:
    brokers: {zones: us-east-1/*, nodes: 3, type: m6i.xlarge, disk: {type: gp3, size: 64Gi}}
```
)"},
    {"topology.nodePools", R"(A cluster can use several pools. Its brokers are then spread over all of their nodes. In each zone, the nodes of the
first pool are used first. A pool can override the scenario's failure modes for its own nodes:

```yaml
topology:
  nodePools:
    steady: {zones: us-east-1/*, nodes: 3}
    spot:
      zones: us-east-1/*
      nodes: 2
      faults:
        node-loss: {rate: 20/year}      # more often than elsewhere; all other values stay
        node-replacement: off           # not in this pool
        eviction: {scope: pool-in-zone, effect: stop, rate: 6/year, duration: 20min, source: assumption}
cluster: {nodePool: [steady, spot]}
```

The output prefixes such a failure mode with its pool, as in `spot/node-loss`. Plain `node-loss` then refers to the other
pools.
)"},
    {"cluster", R"(A scenario has one `cluster`, or several under `clusters`, each with a name. Metric names then begin with the cluster's name, as in
`orders.uptime.all`.
)"},
    {"cluster.placement", R"(Without this key, the [product](products.md#placement) places the replicas by its own rule: `round-robin`,
`across-zones` or `random`. `zoneAware` decides how many replicas each zone gets, and `fixed`
lists the brokers of every partition:

```yaml
cluster:
  placement:
    zoneAware:
      - {zone: us-east-1/a, replicas: 1, priority: 3}
      - {zone: us-east-1/b, replicas: 1, priority: 2}
      - {zone: us-east-1/c, replicas: 1, priority: 1}
```

```yaml
cluster: {placement: {fixed: [{partition: 1, replicas: [{broker: 0, priority: 3}, {broker: 1, priority: 2}, {broker: 2, priority: 1}]}]}}
```
)"},
    {"cluster.load", R"(Give the load as process instances (Camunda) or as entries of the Raft log:

```yaml
cluster: {load: {processInstances: 100/s, payload: 0.5KiB}}
```

```yaml
cluster: {load: {appends: 10/s, size: 1KiB}}
```
)"},
    {"cluster.load.calibrate", R"(Measurements of your own cluster replace the profile's estimate of the cost of a command. Values under
`cluster.service` override both. `nines validate --explain` shows the fitted values and how well they fit.

Give each broker's CPU usage in cores at several rates:

```yaml
cluster:
  load:
    processInstances: 100/s
    calibrate: {cpu: [{rate: 150/s, cores: 1.25}, {rate: 180/s, cores: 1.33}, {rate: 240/s, cores: 1.78}]}
```

If the load is given in `appends`, you can instead measure one Raft group with a closed-loop benchmark. In such a
benchmark, each client waits for a response before it sends the next append. One row must have a single client. With
three rows, `nines` also fits the cost of a batch. It then models each broker as a machine with one core, and puts all
delays that do not depend on the load into `cluster.client.roundTrip`:

```yaml
cluster:
  load:
    appends: 100/s
    calibrate:
      closedLoop:
        rtt: 0.3ms
        flush: 1ms
        rows: [{clients: 1, throughput: 583/s, latency: 1.6ms}, {clients: 1000, throughput: 44341/s}]
```
)"},
    {"cluster.raft", R"(These values override those of the profile. If you change `electionTimeout`, the timeouts that the product
derives from it change in proportion. Reads are not simulated, so `reads` and `lease` do not affect the results. A leader
sends a snapshot only to a member that [joins](members.md), has lost data, or was down while the leader took a snapshot.

```yaml
cluster: {raft: {electionTimeout: 5s}}
```
)"},
    {"cluster.start", R"(After each stop, a broker opens its state and then catches up or replays its log. These keys override the costs in the profile.
[The page on models](how/restarts.md#starts-take-time) describes the steps. `nines import` reads `probe` from the
startup probe or, without one, the liveness probe.

```yaml
cluster: {state: 7GiB, start: {probe: 10min, open: 2GB/s}}
```
)"},
    {"cluster.service", R"(These keys override the profile's costs of one Raft log entry. CPU times refer to a core of speed 1, which is one thread
on an otherwise idle AWS m6i.

```yaml
cluster: {service: {processing: 1ms}}
```
)"},
    {"cluster.footprint", R"(These keys describe the product's disk and memory requirements. A design that breaks one of these rules is still
evaluated, but its result begins with an alarm. Missing values come from the profile.

```yaml
cluster: {footprint: {retention: 6h, quota: 8GiB}}
```
)"},
    {"cluster.flowControl", R"(A cluster under too much load rejects requests. Without this section, the limits are those of the profile.

```yaml
cluster: {flowControl: {requests: {aimd: {target: 100ms}}, writes: {limit: 4000/s}}}
```
)"},
    {"cluster.components", R"(If this section is present, even if it is empty, the results show the availability of user-facing functions. Examples are
starting a process, seeing it in Operate and logging in. [The service catalogue](../catalog/services) lists the
components of each product. If you turn a component off, the components that depend on it are turned off too.

```yaml
cluster:
  components:
    optimize: off
    connectors: {replicas: 2}
    secondaryStorage: {kind: elasticsearch, replicas: 3, nodePool: brokers}    # or {runs: external}
```
)"},
    {"management", R"(The management cluster runs Console, Web Modeler and Management Identity. The clusters that it manages can use its
identity provider:

```yaml
cluster: {components: {identityProvider: {runs: management}}}
management: {nodePool: brokers, manages: [cluster], identity: bundled}
```
)"},
    {"operations", R"(This section describes who repairs the cluster, when they are on duty, and which procedures they follow.
[What fails, and who repairs it](failures.md) explains the options.

```yaml
operations: {coverage: 8x5, maxUnavailable: 1, rebalance: daily, downtimeCost: 5000 USD/h}
```
)"},
    {"operations.backup", R"(When a majority of a partition's replicas has lost its disks, operators restore the last backup. They stop all brokers of
the cluster, wait until the machines are running, and load the backup. A cluster with `failover` is restored only if it
cannot fail over.

The results then contain `rto.backup`, which is the mean time until users can write again, and its percentile
`rto.backup.p95`. `rpo.backup` is the mean period whose writes are lost, and `rpo.backup.max` is `every` plus `takes`.

```yaml
operations: {backup: {every: 1h}}
```
)"},
    {"operations.standby", R"(When a region, or a zone that holds a quorum, is lost permanently, operators start the cluster in another region. A `warm`
or `hot` standby needs neither new machines nor a download. Operators decide only during the hours of `coverage`.

```yaml
operations: {backup: {every: 1h}, standby: {kind: cold, decision: 30min}}
```
)"},
    {"operations.failover", R"(This section applies to clusters with brokers in two regions. When losing one region breaks the quorum, operators remove
that region's brokers and continue in the other region. `rto.FAULT` is the mean time until users can write again. It
includes faults that end before the operators have acted. `rto.FAULT.p95` is its 95th percentile, and `rpo.FAULT` is the
mean period whose writes are lost.

```yaml
operations: {failover: {decision: 10min}}
```
)"},
    {"operations.lastReplica", R"(When a majority of a partition's replicas has lost its disks, operators can make the survivors the only voters. This
works only if every partition still has a replica. It needs neither a backup nor new machines. `rto.last-replica` is the
mean time until users can write again. `rpo.last-replica` is the period of recent writes that a survivor may be missing.

```yaml
operations: {lastReplica: {decision: 1h}}
```
)"},
    {"operations.upgrades", R"(A rolling update restarts all brokers of a cluster, step by step. It replaces the failure mode `rolling-upgrade`,
and appears under that name in the results. The update itself ignores `maxUnavailable`, but the brokers that it stops
count towards that limit. To start an update from a script, use `fault: rolling-upgrade` on a cluster. `for` then sets
how long each broker is stopped.

```yaml
operations: {upgrades: {every: 14days, by: zone, waitFor: caught-up}}
incidents: {upgrade: [{at: 1min, fault: rolling-upgrade, on: cluster, for: 30s}]}
```
)"},
    {"operations.nodeReplacement", R"(These steps replace the duration of the failure mode `node-replacement`. Its rate does not change. In a script, `for`
then sets how long no replacement node is available in the dead node's zone.

```yaml
operations: {nodeReplacement: {spareNodes: 1}}
incidents: {dead-node: [{at: 1min, fault: node-replacement, on: brokers-0, for: 1s}]}
```
)"},
    {"costs", R"(Even without this section, the cost includes machines, disks, replication traffic, backups, a running standby and the
managed control plane.

`purchase: spot` adds the failure mode `eviction` to the spot machines. You can change it with
`faults: {eviction: {rate: 6/year}}`, or remove it with `eviction: off`.

Use this section to add the remaining costs:

```yaml
catalogs: {prices: aws}
costs:
  purchase: reserved-1y
  currency: EUR
  exchange: {USD: {rate: 0.92, date: 2026-07-01, source: a bank}}
  services: {nat-gateway: 3, load-balancer: 1}                    # anything that the price catalogue sells
  secondaryStorage: {nodes: 3, disk: {type: gp3, size: 256Gi}}
  backups: {size: 100Gi, kept: 7}
  licence: 12000 USD/year
  staff: {engineers: 0.5, salary: 90000 EUR/year}                 # {}: estimated
  traffic: {clients: 1MB/s, exporter: 0B/s, internet: 100kB/s}
```
)"},
    {"faults", R"(Each entry changes a failure mode of the catalogue, switches it off, or adds one. A new failure mode needs `scope`,
`effect`, `rate` and `duration`. You can give `availability` instead of the rate or the duration. If you change an existing
failure mode, the keys that you omit keep their values from the catalogue.

```yaml
faults:
  zone-outage: {rate: 0.3/year}
  site-loss: off
  power-cut: {scope: rack, effect: stop, rate: 0.5/year, duration: {lognormal: {median: 1h, sigma: 1}}}
```

The name `trace` is reserved: it [replays recorded faults](#faultstrace).

| effect | what happens to the element |
|---|---|
| `stop` | its brokers crash and restart with the data that were on disk |
| `planned-stop` | its brokers are shut down gracefully, and leaders may transfer their leadership first |
| `pause` | its processes freeze, and later resume with their memory intact |
| `replace` | its brokers crash and restart with empty disks |
| `stop-empty`, `planned-empty` | like `stop` and `planned-stop`, but its brokers restart without data. Nothing else is destroyed. `disk.lifetime` decides which stops have these effects |
| `corrupt` | its brokers crash, and the end of their logs cannot be read when they restart |
| `cut` | no message passes between the element and the rest |
| `cut-one-way` | it receives messages but cannot send any |
| `cut-out` | its outgoing packets are lost. After 0.2 s, incoming traffic stalls too, because TCP acknowledgements are missing |
| `cut-clients` | the brokers keep running, but outside clients cannot reach them. Random faults with this effect need `topology.clients: outside`. If the fault hits a single broker, that broker refuses all calls but remains the leader of its partitions |
| `export-stop` | the cluster exports nothing, so its disks fill up. The downtime is reported under the cause `full-disk` |
| `slow`, `lossy` | messages take longer (`extraDelay`), or packets are lost (`loss`) |
| `slow-disk`, `hung-disk` | writes to its disks take longer (`extraDelay`), or hang until the fault ends |
| `slow-cpu` | its brokers lose a share of their CPU time (`loss`) |

The scopes `zone-pair` and `region-pair` are the links between two zones or regions. `backbone` is the provider's
network, which means all links between regions at once. With `cut-clients`, it means the clients' access to all regions.
`pool-in-zone` is all nodes of one pool in one zone. `component` is a service besides the brokers, and `external` is a
service that somebody else runs.
)"},
    {"faults.trace", R"(`trace: log.csv` replays recorded faults from any log that `nines fit` reads. Each cause becomes a failure mode
`trace-CAUSE`. The failure modes of the catalogue remain, so most replays switch them off with
`catalogs: {faults: none}`.

```yaml
catalogs: {faults: none}
faults:
  trace:
    file: log.csv
    window: 3years
    elements: in-order
    columns: {start: start, end: end, element: element, cause: cause, timeFormat: "%m/%d/%Y %H:%M"}
    where: {System: 18}
```

The file may be exported from a spreadsheet. It can use semicolons or tabs, and contain a title, empty rows, and dates
such as `31.12.2025 14:30` or `12/31/2025 2:30 PM`. If dates such as `03/04/2025` are ambiguous, add `dates: day-first`
or `dates: month-first`.

Times without an offset have no time zone. Overlapping records of one element count as one fault. The replay begins with
the first record or sample, and a replication cannot be longer than the window of the log.
)"},
    {"script", R"(Each run contains these faults, in addition to the random ones.

```yaml
script: [{at: 3min, fault: zone-outage, on: us-east-1/b, for: 10min}]
```
)"},
    {"incidents", R"(`nines incident` simulates one incident and follows each client request. An incident is a list of faults,
or a map that also gives its length, load and clients:

```yaml
incidents:
  zone-dies: [{at: 3min, fault: zone-outage, on: us-east-1/b, for: 10min}]
  leader-dies: [{at: 1min, fault: stop, on: leader}]                       # without 'for', it is permanent
  burst:
    length: 15min
    load: {steps: [{from: 0s, rate: 100/s}, {from: 2min, rate: 400/s}]}
    clients: {timeout: 15s, routing: free, spacing: poisson}
    script: [{at: 3min, fault: export-stop, on: cluster, for: 5min}]       # the secondary storage accepts nothing
  storage-dies:
    clients: {retries: {attempts: 5, backoff: 100ms}}
    script: [{at: 1min, fault: stop, on: secondaryStorage, for: 30s}]      # a component, or a process: gateway/0
```
)"},
    {"expect", R"(Each expectation compares a metric with a value in the metric's unit, using `>=`, `<=`, `>` or `<`. `nines run` exits with
code 4 if an expectation is not met. `nines run mine.yaml --format csv` lists the metrics.

```yaml
expect: [uptime.all >= 99.95%, failover.p99 <= 10s, throughput.zone_lost >= 100/s]
```
)"},
    {"sweep", R"(`nines sweep` evaluates the scenario for every combination of values on the axes. An axis is a path as
for `--set`, with a list of values or a range. `zip` changes several paths together.

```yaml
sweep:
  axes:
    cluster.replication: [1, 3]
    cluster.partitions: {from: 1, to: 9, step: 2}
    faults.zone-outage.rate: {from: 0.05/year, to: 0.5/year, values: 4, spacing: geometric}
    size: {zip: {cluster.brokers: [3, 5], topology.nodePools.brokers.nodes: [3, 5]}, labels: [small, large]}
  where: replication <= brokers and partitions * 2 >= brokers
  expect: uptime.all >= 99.9%
```

`where` compares values of the scenario, with `and`, `or`, `not`, parentheses and arithmetic. Refer to a value by the path
that `nines validate --explain` prints, or by the last part of that path. If several paths have the same ending, the
shortest one is used.
)"},
    {"law", R"(A plain duration such as `10min` is constant. To make it random, give a probability distribution instead. `min` and `max`
limit its values:

```yaml
faults: {zone-outage: {duration: {lognormal: {median: 2.5h, sigma: 1.2}, max: 2days}}}
```
)"},
    {"from", R"(With `from`, a scenario takes its cluster from [the files of a deployment](describe.md#a-scenario-on-your-own-files), such as
Helm values. It then needs only `apiVersion` and `kind`, and it may have the keys below. All other keys of a scenario
except `clusters` override the values from the files. Maps are merged, while lists and single values are replaced. `null`
removes a key.
)"},
    {"file", R"(A sweep or an incident can have a file of its own, which names its scenario. The top level of that file contains
the keys of a [sweep](#sweep) or an [incident](#incidents), plus these keys:
)"},
};

}  // namespace

std::string_view introduction(std::string_view section) {
  const auto* const found =
      std::find_if(std::begin(introductions), std::end(introductions), [&](const Introduction& one) { return one.section == section; });
  return found == std::end(introductions) ? std::string_view() : found->text;
}

}  // namespace nines::scenarios
