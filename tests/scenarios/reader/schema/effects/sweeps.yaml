- base: priced
  figures: sweep
  with: {sweep.axes.load: {from: 10/s, to: 40/s, values: 3}}
  changes:
    sweep.axes.load.from: 20/s
    sweep.axes.load.to: 50/s
    sweep.axes.load.values: 2
    sweep.axes.load.spacing: geometric
    sweep.axes.size.zip: {cluster.brokers: [3, 5], topology.nodePools.pool.nodes: [3, 5]}
    sweep.where: processInstances > 20/s
    sweep.repeats: 2
    sweep.expect: cost.month <= 100 USD
- base: priced
  figures: sweep
  with: {sweep.axes.load: {from: 10/s, to: 40/s, step: 10/s}}
  changes: {sweep.axes.load.step: 30/s}
- figures: sweep
  with: {apiVersion: nines/v1, kind: Sweep, metadata.name: case, scenario: priced, axes.load: [10/s, 40/s]}
  changes:
    scenario: reserved
    set: {cluster.replication: 1}
    axes.load: [10/s, 20/s]
    where: processInstances > 20/s
    repeats: 2
    expect: cost.month <= 100 USD
- base: priced
  figures: sweep
  with: {sweep.axes.load: [10/s, 40/s]}
  changes: {expect: cost.month <= 100 USD}
