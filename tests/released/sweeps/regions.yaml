# Failovers of regions have sums for each failure mode.
apiVersion: nines/v1
kind: Sweep
metadata: {name: regions}
scenario: camunda-two-regions-failover
set: {simulation.replications: 40, simulation.years: 0.1, expect: [uptime.all >= 0%]}
axes: {cluster.partitions: [1, 3]}
