# A design space: axes of every kind.
apiVersion: nines/v1
kind: Sweep
metadata: {name: sweep, question: "Which size?"}
scenario: small.yaml
set: {simulation.years: 1}
axes:
  cluster.partitions: {from: 1, to: 3, step: 2}
  faults.node-loss.rate: {from: 3/year, to: 12/year, values: 2, spacing: geometric}
  size: {zip: {cluster.brokers: [3, 5], topology.nodePools.pool.nodes: [3, 5]}, labels: [small, large]}
where: cluster.partitions <= cluster.brokers
repeats: 1
method: simulate
expect: [uptime.all >= 50%]
