# A scenario that follows a team's files.
apiVersion: nines/v1
kind: Scenario
from: team-values.txt
chartVersion: "8.9"
region: eu-central-1
zones: 3
nodes: 3
machine: m6i.xlarge
load: 10/s
simulation: {years: 1, replications: 2}
sweep: {axes: {cluster.partitions: [1, 3]}}
