# An incident in a file of its own.
apiVersion: nines/v1
kind: Incident
metadata: {name: incident, question: "What becomes of commands while a zone is away?"}
scenario: small.yaml
set: {cluster.load: {appends: 20/s, size: 1KiB}}
cluster: cluster
length: 1min
load: {rate: 20/s}
clients: {timeout: 5s, routing: even, spacing: poisson}
script: [{at: 20s, fault: stop, on: r/a, for: 20s}]
