- base: crashing
  figures: run
  changes:
    catalogs.faults: public-cloud
    simulation.years: 0.02
    simulation.replications: 2
    simulation.seed: 2
    topology.nodePools.pool.faults.crash: off
    faults.crash.scope: region
    faults.crash.effect: pause
    faults.crash.rate: 2/day
    faults.crash.arrival.weibull.shape: 3
    faults.crash.arrival.gamma.shape: 3
    faults.crash.repair.crews: 1
    faults.crash.evidence: assumed
    faults.crash.durationEvidence: assumed
  warns: {topology.clients: outside}
- base: crashing
  figures: run
  with: {faults.crash.scope: cluster, faults.crash.kind: infrastructure}
  changes: {faults.crash.kind: systemic}
- base: crashing
  figures: run
  with: {faults.entry: {scope: region, effect: cut-clients, rate: 5/day, duration: 1h}}
  changes: {topology.clients: outside}
- base: crashing
  figures: run
  with:
    faults.power: {scope: rack, effect: stop, rate: 1/day, duration: 1h}
    faults.split: {scope: region-pair, effect: cut, rate: 1/day, duration: 1h}
    faults.everywhere: {scope: backbone, effect: cut, rate: 1/day, duration: 1h}
  warns:
    faults.eviction: {rate: 5/day}
    faults.power: {scope: rack, effect: stop, rate: 5/day, duration: 1h}
    faults.split: {scope: region-pair, effect: cut, rate: 5/day, duration: 1h}
    faults.entry: {scope: region, effect: cut-clients, rate: 5/day, duration: 1h}
    faults.everywhere: {scope: backbone, effect: cut, rate: 5/day, duration: 1h}
    faults.search: {scope: external, effect: stop, rate: 5/day, duration: 1h}
- base: plain
  figures: run
  with: {faults.eviction.rate: 5/day}
  changes: {costs.purchase: spot, costs.pools.pool.purchase: spot}
- base: crashing
  figures: run
  with:
    operations.coverage: 8x5
    faults.crash.repair: {crew: ours, crews: 1}
    faults.other: {scope: broker, effect: stop, availability: 90%, duration: 1h, repair: {crew: ours, crews: 1}}
  changes: {faults.other.availability: 80%, faults.other.repair.crew: theirs, faults.other.repair.by: people}
- base: crashing
  figures: run
  with: {faults.crash.repair: {spares: 1, delivery: 5h}}
  changes: {faults.crash.repair.spares: 5, faults.crash.repair.delivery: 1h}
- base: crashing
  figures: run
  with: {topology.regions.0.zones: [{name: a, racks: [r1, r2, r3]}], faults.crash.scope: rack}
  changes: {topology.regions.0.zones.0.racks: [r1], topology.regions.0.zones.0.name: b}
- base: plain
  figures: solved
  with:
    simulation.years: 10
    faults.crash:
      scope: node
      effect: stop
      rate: {low: 1/year, base: 5/year, high: 9/year}
      duration: 2h
      durationRange: {low: 0.5, high: 2}
      escalates: {to: region, probability: {low: 1%, base: 5%, high: 20%}}
  changes:
    faults.crash.rate.low: 2/year
    faults.crash.rate.base: 6/year
    faults.crash.rate.high: 20/year
    faults.crash.durationRange.low: 0.1
    faults.crash.durationRange.high: 5
    faults.crash.escalates.to: zone
    faults.crash.escalates.probability.low: 2%
    faults.crash.escalates.probability.base: 10%
    faults.crash.escalates.probability.high: 50%
- base: two-regions
  figures: run
  with:
    simulation.years: 0.001
    topology.distances: [{between: [us-east-1, us-east-2], rtt: {p50: 10ms}}]
    faults.both: {scope: cluster, effect: stop, rate: 2/h, duration: 1min}
    faults.drops: {scope: node, effect: lossy, rate: 5/day, duration: 1min, loss: 1%}
    faults.delays: {scope: node, effect: slow, rate: 5/day, duration: 1min, extraDelay: 1ms}
  changes: {faults.both.within: 1ms, faults.drops.loss: 80%, faults.delays.extraDelay: 9s, topology.distances.0.rtt.loss: 2%}
- base: plain
  figures: run
  with: {script: [{at: 1h, fault: stop, on: us-east-1, for: 1h}]}
  changes: {script.0.at: 87h, script.0.fault: pause, script.0.on: broker-0, script.0.for: 2h}

# Traces.
- base: plain
  figures: run
  with: {cluster.replication: 1, faults.trace: {file: faults.csv, columns: {dates: month-first, openUntil: "2025-01-03"}}}
  changes:
    faults.trace.file: open.csv
    faults.trace.effect: pause
    faults.trace.elements: in-order
    faults.trace.rotate: true
    faults.trace.where.cause: disk
    faults.trace.columns.start: earlier
    faults.trace.columns.end: later
    faults.trace.columns.element: other
    faults.trace.columns.cause: why
    faults.trace.columns.duration: short
    faults.trace.columns.dates: day-first
- base: plain
  figures: run
  with: {cluster.replication: 1, faults.trace: {file: open.csv, columns: {dates: month-first, openUntil: "2025-01-03"}}}
  changes: {faults.trace.columns.openUntil: "2025-01-04"}
- base: plain
  figures: run
  with: {cluster.replication: 1, faults.trace: {file: faults.csv, columns: {timeFormat: "%m/%d/%Y %H:%M"}}}
  changes: {faults.trace.columns.timeFormat: "%d/%m/%Y %H:%M"}
- base: plain
  figures: run
  with: {cluster.spread: none, faults.trace: {file: faults.csv, elements: in-order, columns: {dates: month-first}}}
  changes: {faults.trace.scope: broker}
- base: plain
  figures: run
  with: {faults.trace: {file: bare.csv, scope: cluster, window: 4days, rotate: true, columns: {durationUnit: h}}}
  changes: {faults.trace.window: 400days, faults.trace.columns.durationUnit: min}
- base: plain
  figures: run
  with: {faults.trace: {file: marks.csv, scope: cluster, window: 4days, rotate: true, columns: {decimal: point}}}
  changes: {faults.trace.columns.decimal: comma}
- base: plain
  figures: run
  with: {cluster.replication: 1, faults.trace: {file: up.json}}
  changes: {faults.trace.columns.gaps: down}

# Laws.
- base: crashing
  figures: run
  with: {faults.crash.duration: {fixed: 1h}}
  changes: {faults.crash.duration.fixed: 2h}
- base: crashing
  figures: run
  with: {faults.crash.duration: {exponential: {mean: 1h}}}
  changes: {faults.crash.duration.exponential.mean: 2h, faults.crash.duration.min: 1h, faults.crash.duration.max: 1h}
- base: crashing
  figures: run
  with: {faults.crash.duration: {lognormal: {median: 1h, sigma: 1}}}
  changes: {faults.crash.duration.lognormal.median: 2h, faults.crash.duration.lognormal.sigma: 0.5}
- base: crashing
  figures: run
  with: {faults.crash.duration: {lognormal: {mean: 1h, p99: 4h}}}
  changes: {faults.crash.duration.lognormal.mean: 2h, faults.crash.duration.lognormal.p99: 3h}
- base: crashing
  figures: run
  with: {faults.crash.duration: {weibull: {scale: 1h, shape: 2}}}
  changes: {faults.crash.duration.weibull.scale: 2h, faults.crash.duration.weibull.shape: 3}
- base: crashing
  figures: run
  with: {faults.crash.duration: {weibull: {mean: 1h, shape: 2}}}
  changes: {faults.crash.duration.weibull.mean: 2h}
- base: crashing
  figures: run
  with: {faults.crash.duration: {uniform: {low: 1h, high: 3h}}}
  changes: {faults.crash.duration.uniform.low: 2h, faults.crash.duration.uniform.high: 2h}
- base: crashing
  figures: run
  with: {faults.crash.duration: {gamma: {mean: 1h, shape: 2}}}
  changes: {faults.crash.duration.gamma.mean: 2h, faults.crash.duration.gamma.shape: 3}
- base: crashing
  figures: run
  with: {faults.crash.duration: {pareto: {least: 1h, tail: 2}}}
  changes: {faults.crash.duration.pareto.least: 2h, faults.crash.duration.pareto.tail: 3}
- base: plain
  figures: run
  with: {simulation.years: 0.01, faults.bug: {scope: cluster, effect: stop, rate: 2/day, duration: 1min}}
  changes: {topology.nodePools.pool.disk.lifetime: container}
- base: plain
  figures: run
  with:
    simulation.years: 0.01
    faults.bug: {scope: cluster, effect: stop, rate: 2/day, duration: 1min}
    topology.nodePools.pool.disk.lifetime: pod
  changes: {faults.bug.ends: pod}
