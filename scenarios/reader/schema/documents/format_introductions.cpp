#include "scenarios/reader/schema/documents/format_introductions.hpp"

#include <algorithm>
#include <iterator>

namespace nines::scenarios {

namespace {

struct Introduction {
  std::string_view section, text;
};

// tests/sim/cli/format_test.sh merges each example into the first one and validates the result.
constexpr Introduction introductions[] = {
    {"", R"(This page lists every key of a scenario, which is the YAML file that describes a cluster to `nines`. The command
`nines schema --format markdown` prints this page. The smallest useful scenario looks like this:

```yaml
apiVersion: nines/v1
kind: Scenario
metadata: {name: mine}
topology:
  regions: [{name: us-east-1, zones: [a, b, c]}]
  nodePools: {brokers: {zones: us-east-1/*, nodes: 3}}
cluster: {profile: camunda-8.9, brokers: 3, replication: 3, load: {processInstances: 100/s}}
```

Everything else is optional. `nines validate mine.yaml --explain` lists every value that a scenario uses, and where that
value comes from. Unknown keys are errors. YAML anchors, aliases, tags and merge keys are not supported. A scenario can
also [read its cluster from your deployment files](#scenarios-on-your-own-files).

This page uses the word *broker* for any server of the cluster, and *partition* for a Raft group or a Kafka partition. A
*profile* contains the built-in defaults of a product, such as its timeouts. The *secondary storage* is the database to
which Camunda exports its records, such as Elasticsearch.

You can override any value on the command line, for example with `--set cluster.brokers=5`. The *path* before the equals
sign lists the keys that lead to the value, separated by dots. To select an element of a list, use its `name`, as in
`--set topology.regions.us-east-1.zones='[a, b]'`. The options `--region`, `--machine` and `--load` change the region,
the machine type and the load throughout the scenario. In a sweep, the axes `region`, `machine` and `load` do the same.

`--set` also accepts [short names](sweep.md#short-names) for common settings. You can use these names as top-level keys
in the file too, such as `members: 5` or `rtt: 2ms`. Under `cluster`, you can write `members` instead of `brokers`. In a
product with a single Raft group, such as etcd, `members` also sets `replication`.

## Kinds of values

| value | examples |
|---|---|
| a duration | `250ms`, `2.5s`, `10min`, `4h 30m`, `3days`, `1year`. `30m` is rejected, because it could mean minutes or months. |
| a rate | `100/s`, `4/month`, `0.15/year`. A year has 365.25 days, and a month is a twelfth of a year. |
| a load | `300,000/day`, `5M a year`, `100 tasks/s` |
| a size | `64Gi`, `64GiB`, `32GB`, `0.5KiB`. A GiB is 1024³ bytes, and a GB is 1000³ bytes. |
| a bandwidth | `125MB/s`, `10Gbit/s` |
| a fraction | `15%` or `0.15` |
| money | `5000 USD/h`, `12000 USD/year` |
| a date, a currency | `2026-07-20`, `USD` |
| a name | `us-east-1`. A name can contain letters of any alphabet, digits, `-`, `_` and `.`. |
| a place | a region (`us-east-1`), a zone (`us-east-1/a`), or all zones of a region (`us-east-1/*`). In a script, a place can also be a broker (`broker-0`) or a node of a node pool (`brokers-0`). |
| a string | any text of up to 2000 bytes. Put quotes around values such as `yes`, `off` and `1.10`, which YAML would read as a Boolean or a number. |

`nines` always reads a point as a decimal point, so `20.000/s` means twenty per second. Because you might have meant
twenty thousand, it prints a warning if exactly three digits follow the point. It does so for all loads and amounts of
money, but for other numbers only if they end in a zero. To avoid the warning, leave out the separator (`20000/s`), or
add a fourth decimal (`1.2340/s`).
)"},
    {"catalogs", R"(A catalogue is a file of default prices, round-trip times or failure modes. `nines` uses these defaults for anything
that the scenario does not specify. `nines list --full` shows the names of the built-in catalogues, and [their
README](../catalog/README.md) lists the sources of the data. To use [your own
catalogue](../catalog/README.md#your-own-catalogues), give its path relative to the scenario file. The path must end in
`.yaml` or `.yml`.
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
    {"topology.nodePools", R"(A cluster can use several node pools. `nines` then spreads the brokers over the nodes of all these pools. Within each
zone, it starts with the nodes of the pool that is listed first. A pool can override the scenario's failure modes for
its own nodes:

```yaml
topology:
  nodePools:
    steady: {zones: us-east-1/*, nodes: 3}
    spot:
      zones: us-east-1/*
      nodes: 2
      faults:
        node-loss: {rate: 20/year}      # overrides only the rate
        node-replacement: off           # never happens in this pool
        eviction: {scope: pool-in-zone, effect: stop, rate: 6/year, duration: 20min, source: assumption}
cluster: {nodePool: [steady, spot]}
```

In the output, the name of such a failure mode begins with the name of the pool, as in `spot/node-loss`. The name
`node-loss` without a prefix then covers only the other pools.
)"},
    {"cluster", R"(Describe a single cluster under `cluster`. To describe several clusters, list them by name under `clusters`. With
several clusters, the name of each metric begins with the name of its cluster, as in `orders.uptime.all`.
)"},
    {"cluster.placement", R"(By default, `nines` places the replicas [as the product does](products.md#placement), which is `round-robin`,
`across-zones` or `random`. For more control, use `zoneAware` to set the number of replicas in each zone, or use `fixed`
to list the brokers of every partition:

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
    {"cluster.load", R"(For Camunda, give the load as the rate of new process instances. For other products, give the rate at which clients
append entries to the log:

```yaml
cluster: {load: {processInstances: 100/s, payload: 0.5KiB}}
```

```yaml
cluster: {load: {appends: 10/s, size: 1KiB}}
```
)"},
    {"cluster.load.calibrate", R"(The profile contains an estimate of the CPU time that each request needs. If you have load test results from your own
cluster, `nines` can fit the CPU time to them instead. Any value that you set under `cluster.service` overrides the
fitted value. `nines validate --explain` shows the fitted values, and how well they match your measurements.

Measure the CPU usage per broker at several request rates, and enter it in cores:

```yaml
cluster:
  load:
    processInstances: 100/s
    calibrate: {cpu: [{rate: 150/s, cores: 1.25}, {rate: 180/s, cores: 1.33}, {rate: 240/s, cores: 1.78}]}
```

If the load is given in `appends`, you can instead measure one Raft group with a closed-loop benchmark. In such a
benchmark, each client waits for a response before it sends the next append. Enter one row for each number of clients
that you tested. You need at least two rows, and one of them must be for a single client. With three or more rows,
`nines` also fits the CPU time per batch.

After a closed-loop calibration, `nines` models each broker as a machine with one core. It sets
`cluster.client.roundTrip` to the part of the measured latency that does not depend on the load.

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
    {"cluster.raft", R"(These keys override the Raft settings in the profile. If you change `electionTimeout`, `nines` also scales the other
timeouts that the product derives from it. Reads are not simulated, so `reads` and `lease` do not affect the results. A
leader sends a snapshot only to a member that [joins](members.md), has lost data, or was down when the leader took a
snapshot.

```yaml
cluster: {raft: {electionTimeout: 5s}}
```
)"},
    {"cluster.start", R"(When a broker restarts, it first loads its state from disk. It then catches up with the leaders or replays its log. The
profile says how long each of these steps takes, and the keys below override those values. [How updates and restarts are
modelled](how/restarts.md#starts-take-time) explains the steps. `nines import` sets `probe` from your startup probe, or
from the liveness probe if there is no startup probe.

```yaml
cluster: {state: 7GiB, start: {probe: 10min, open: 2GB/s}}
```
)"},
    {"cluster.service", R"(The profile says how much CPU time each Raft log entry needs, and these keys override those values. All CPU times apply
to a core of speed 1, which is as fast as one thread on an otherwise idle AWS m6i machine.

```yaml
cluster: {service: {processing: 1ms}}
```
)"},
    {"cluster.footprint", R"(These keys describe the product's disk and memory requirements. If a design does not meet them, `nines` still evaluates
it, but prints an alarm at the top of the output. Any key that you omit keeps its value from the profile.

```yaml
cluster: {footprint: {retention: 6h, quota: 8GiB}}
```
)"},
    {"cluster.flowControl", R"(An overloaded cluster protects itself by rejecting requests, which is called back pressure. These keys set the limits
above which it does so. By default, the limits come from the profile.

```yaml
cluster: {flowControl: {requests: {aimd: {target: 100ms}}, writes: {limit: 4000/s}}}
```
)"},
    {"cluster.components", R"(Components are the supporting services around the brokers, such as gateways and databases. If you add this section, the
results also show the availability of user-facing features, such as starting a process, viewing it in Operate and
logging in. An empty section (`components: {}`) is enough. [The service catalogue](../catalog/services) lists the
components of each product. If you turn a component off, the components that depend on it are turned off too.

```yaml
cluster:
  components:
    optimize: off
    connectors: {replicas: 2}
    secondaryStorage: {kind: elasticsearch, replicas: 3, nodePool: brokers}    # or {runs: external}
```
)"},
    {"management", R"(Camunda's management cluster runs the tools that several clusters share, which are Console, Web Modeler and Management
Identity. The clusters that it manages can also use its identity provider:

```yaml
cluster: {components: {identityProvider: {runs: management}}}
management: {nodePool: brokers, manages: [cluster], identity: bundled}
```
)"},
    {"operations", R"(This section describes who repairs the cluster, when they are on duty, and which procedures they follow. [Describe
maintenance and repairs](failures.md#describe-maintenance-and-repairs) explains the options.

```yaml
operations: {coverage: 8x5, maxUnavailable: 1, rebalance: daily, downtimeCost: 5000 USD/h}
```
)"},
    {"operations.backup", R"(When a majority of a partition's replicas has lost its disks, operators restore the last backup. They stop all brokers
of the cluster, wait until the machines are running, and load the backup. If you also set `operations.failover`,
operators restore a backup only when a failover is not possible.

The results then include the recovery time (RTO) and the data loss (RPO) of a restore. `rto.backup` is the mean time
until users can write again, and `rto.backup.p95` is the 95th percentile of that time. `rpo.backup` is the mean data
loss, measured as the time span of the lost writes. The worst case, `rpo.backup.max`, is the backup interval (`every`)
plus the duration of one backup (`takes`).

```yaml
operations: {backup: {every: 1h}}
```
)"},
    {"operations.standby", R"(Operators switch to a standby in another region when the cluster's own region is lost permanently. They also switch if
they permanently lose a zone that held a majority of the replicas. With a `warm` or `hot` standby, they do not have to
start machines or download a backup first. They make the decision to switch only while they are on duty
(`operations.coverage`).

```yaml
operations: {backup: {every: 1h}, standby: {kind: cold, decision: 30min}}
```
)"},
    {"operations.failover", R"(This section applies to clusters with brokers in two regions. When losing one region breaks the quorum, operators remove
that region's brokers and continue in the other region.

The results include the following metrics, where `FAULT` is the name of a failure mode. `rto.FAULT` is the mean time
until users can write again, and `rto.FAULT.p95` is the 95th percentile of that time. Both include the cases in which
the region comes back before operators have acted. `rpo.FAULT` is the mean data loss, measured as the time span of the
lost writes.

```yaml
operations: {failover: {decision: 10min}}
```
)"},
    {"operations.lastReplica", R"(When a majority of a partition's replicas has lost its disks, operators can force the surviving replicas to form a new
quorum, as etcd's `--force-new-cluster` does. This procedure needs neither a backup nor new machines, but it works only
if every partition still has a replica. The metric `rto.last-replica` is the mean time until users can write again. A
surviving replica may lack the most recent writes, and `rpo.last-replica` is the time span of those writes.

```yaml
operations: {lastReplica: {decision: 1h}}
```
)"},
    {"operations.upgrades", R"(A rolling update restarts all brokers of a cluster, step by step. If you add this section, `nines` simulates such
updates instead of the simpler failure mode `rolling-upgrade`. The results still list their downtime under that name. An
update does not wait for the disruption budget (`maxUnavailable`), but the brokers that it stops count against the
budget. To start an update from a script, use `fault: rolling-upgrade` with `on: cluster`. The key `for` then sets how
long each broker is stopped.

```yaml
operations: {upgrades: {every: 14days, by: zone, waitFor: caught-up}}
incidents: {upgrade: [{at: 1min, fault: rolling-upgrade, on: cluster, for: 30s}]}
```
)"},
    {"operations.nodeReplacement", R"(This section describes the steps that Kubernetes goes through to replace a dead node. If you add it, these steps
determine how long the failure mode `node-replacement` lasts. They do not change how often it occurs. If a script
injects this fault, the key `for` then sets how long the zone is unable to provide a replacement node.

```yaml
operations: {nodeReplacement: {spareNodes: 1}}
incidents: {dead-node: [{at: 1min, fault: node-replacement, on: brokers-0, for: 1s}]}
```
)"},
    {"costs", R"(Even without this section, the cost includes machines, disks, replication traffic, backups, a running standby and the
managed control plane.

The provider can reclaim spot machines, so `purchase: spot` also adds the failure mode `eviction`. You can change its
rate with `faults: {eviction: {rate: 6/year}}`, or switch it off with `faults: {eviction: off}`.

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
  staff: {engineers: 0.5, salary: 90000 EUR/year}                 # write {} for an estimate
  traffic: {clients: 1MB/s, exporter: 0B/s, internet: 100kB/s}
```
)"},
    {"faults", R"(A *failure mode* is one kind of failure, such as a zone outage, with a rate and a duration. Each entry under `faults`
adds a failure mode, changes one from the catalogue, or switches one off. A new failure mode needs `scope`, `effect`,
`rate` and `duration`. You can give `availability` instead of the rate or the duration. If you change an existing
failure mode, the keys that you omit keep their values from the catalogue.

```yaml
faults:
  zone-outage: {rate: 0.3/year}
  site-loss: off
  power-cut: {scope: rack, effect: stop, rate: 0.5/year, duration: {lognormal: {median: 1h, sigma: 1}}}
```

You cannot call a failure mode `trace`, because that key [replays recorded faults](#faultstrace).

The `scope` of a failure mode says which kind of *element* fails, such as a node or a zone. Its `effect` says what
happens to that element:

| effect | what happens to the element |
|---|---|
| `stop` | its brokers crash and restart with the data that were on disk |
| `planned-stop` | its brokers are shut down gracefully, and leaders may transfer their leadership first |
| `pause` | its processes freeze, and later resume with their memory intact |
| `replace` | its brokers crash and restart with empty disks |
| `stop-empty`, `planned-empty` | like `stop` and `planned-stop`, but its brokers restart without data. Machines and backups are not affected. An ordinary stop has this effect if the data does not survive it (see `disk.lifetime`) |
| `corrupt` | its brokers crash, and the end of their logs cannot be read when they restart |
| `cut` | it is cut off from the rest of the network in both directions |
| `cut-one-way` | it receives messages but cannot send any |
| `cut-out` | its outgoing packets are lost. After 0.2 s, incoming traffic stalls too, because TCP acknowledgements are missing |
| `cut-clients` | the brokers keep running, but outside clients cannot reach them. Random faults with this effect need `topology.clients: outside`. If the fault hits a single broker, that broker refuses all calls but remains the leader of its partitions |
| `export-stop` | the cluster cannot export records to the secondary storage, so its disks fill up. The downtime is reported under the cause `full-disk` |
| `slow`, `lossy` | messages take longer (`extraDelay`), or packets are lost (`loss`) |
| `slow-disk`, `hung-disk` | writes to its disks take longer (`extraDelay`), or hang until the fault ends |
| `slow-cpu` | its brokers lose a share of their CPU time (`loss`) |

Most scopes are self-explanatory. The others have these meanings:

* `zone-pair` and `region-pair` affect the link between two zones or two regions.
* `backbone` affects all links between regions at once. With the effect `cut-clients`, it blocks the clients' access to
  all regions instead.
* `pool-in-zone` affects all nodes of one node pool in one zone.
* `spot-in-region` affects all spot machines of one region. Scripts call them `spot/REGION`.
* `component` affects a supporting service that you run, such as a gateway.
* `external` affects a service that somebody else runs, such as a managed database.
)"},
    {"faults.trace", R"(`trace: log.csv` replays recorded faults from any log that `nines fit` reads. For each cause in the log, `nines` creates
a failure mode called `trace-CAUSE`. The failure modes from the catalogue still apply as well. To replay only the
recorded faults, switch the catalogue off with `catalogs: {faults: none}`.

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

You can export the file from a spreadsheet. `nines` accepts semicolons or tabs as separators, and skips a title and
empty rows. It understands dates such as `31.12.2025 14:30` and `12/31/2025 2:30 PM`. If your dates are ambiguous, such
as `03/04/2025`, add `dates: day-first` or `dates: month-first` under `columns`.

If a time has no UTC offset, `nines` reads it as written, and does not adjust it for a time zone or for daylight saving
time. Overlapping records for the same element count as one fault. The replay begins at the first record or sample in
the log. One replication (`simulation.years`) cannot be longer than the period that the log covers (`window`).
)"},
    {"script", R"(A script injects faults at fixed times. These faults occur in every run, in addition to the random faults.

```yaml
script: [{at: 3min, fault: zone-outage, on: us-east-1/b, for: 10min}]
```
)"},
    {"incidents", R"(`nines incident` simulates a single incident in detail, including every client request. You can define an incident as a
plain list of faults. To also set its length, its load or the behaviour of its clients, write a map and put the faults
under `script`:

```yaml
incidents:
  zone-dies: [{at: 3min, fault: zone-outage, on: us-east-1/b, for: 10min}]
  leader-dies: [{at: 1min, fault: stop, on: leader}]                       # without 'for', the fault is permanent
  burst:
    length: 15min
    load: {steps: [{from: 0s, rate: 100/s}, {from: 2min, rate: 400/s}]}
    clients: {timeout: 15s, routing: free, spacing: poisson}
    script: [{at: 3min, fault: export-stop, on: cluster, for: 5min}]       # exports to the secondary storage stop
  storage-dies:
    clients: {retries: {attempts: 5, backoff: 100ms}}
    script: [{at: 1min, fault: stop, on: secondaryStorage, for: 30s}]      # gateway/0 would stop only one process
```
)"},
    {"expect", R"(Use `expect` to list the targets that the design must meet. Each target compares a metric with a value, using `>=`,
`<=`, `>` or `<`. The value needs a unit that suits the metric. `nines run` exits with code 4 if a target is not met. To
see which metrics are available, run `nines run mine.yaml --format csv`.

```yaml
expect: [uptime.all >= 99.95%, failover.p99 <= 10s, throughput.zone_lost >= 100/s]
```
)"},
    {"sweep", R"(`nines sweep` varies some settings of the scenario, and evaluates every combination of their values. Each setting that
varies is called an *axis*. Name the setting by its path, as you would for `--set`, and give it a list or a range of
values. To vary several settings in lockstep, group them under `zip`.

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

The sweep skips any combination that does not meet the condition under `where`. The condition compares values of the
scenario, and can use `and`, `or`, `not`, parentheses and arithmetic. Refer to a value by the path that
`nines validate --explain` prints, or by the last part of that path. If that part matches several paths, `nines` uses
the shortest of them.
)"},
    {"law", R"(Many keys accept either a constant duration, such as `10min`, or a probability distribution. This section lists the
distributions. You can add `min` and `max` to limit the random durations:

```yaml
faults: {zone-outage: {duration: {lognormal: {median: 2.5h, sigma: 1.2}, max: 2days}}}
```
)"},
    {"from", R"(With the key `from`, a scenario reads its cluster from [your deployment
files](describe.md#a-scenario-on-your-own-files), such as Helm values. The only other required keys are then
`apiVersion` and `kind`. The table below lists the additional keys that such a scenario accepts.

You can also use any normal scenario key, except `clusters`, to override a value from the files. `nines` merges maps,
but replaces lists and single values. To remove a key, set it to `null`.
)"},
    {"file", R"(You can keep a sweep or an incident in a separate file that refers to a scenario. Write the keys of the [sweep](#sweep)
or the [incident](#incidents) at the top level of that file, and add these keys:
)"},
};

}  // namespace

std::string_view introduction(std::string_view section) {
  const auto* const found =
      std::find_if(std::begin(introductions), std::end(introductions), [&](const Introduction& one) { return one.section == section; });
  return found == std::end(introductions) ? std::string_view() : found->text;
}

}  // namespace nines::scenarios
