# The default catalogue. Each point has a block in each shard.
apiVersion: nines/v1
kind: Sweep
metadata: {name: zones}
scenario: camunda-three-zones
set: {simulation.replications: 40, simulation.years: 0.1, expect: [uptime.all >= 0%]}
axes: {cluster.partitions: [1, 3]}
