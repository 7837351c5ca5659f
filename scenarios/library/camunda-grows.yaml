# yaml-language-server: $schema=../schema/scenario.schema.json
# What happens if a zone fails while Zeebe grows from 3 to 6 brokers? A replica that moves votes at once, so its partition has two of four voters in one
# zone until the old one has left. If that zone fails, this partition stops. `--incident undisturbed` shows the scaling alone.
apiVersion: nines/v1
kind: Scenario
metadata:
  name: camunda-grows
  question: "What happens if a zone fails while Zeebe grows from 3 to 6 brokers?"
catalogs: {prices: aws}
topology:
  regions:
    - {name: us-east-1, zones: [a, b, c]}
  nodePools:
    brokers: {zones: us-east-1/*, nodes: 3, type: m6i.xlarge, disk: {type: gp3, size: 64Gi}}
cluster:
  profile: camunda-8.9
  brokers: 3
  partitions: 6
  replication: 3
  load: {processInstances: 50/s, payload: 0.5KiB}
incidents:
  zone-fails:
    length: 15min
    script:
      - {at: 1min, do: scale, brokers: 6}
      - {at: 130s, fault: zone-outage, on: us-east-1/a, for: 5min}
  undisturbed:
    length: 10min
    script: [{at: 1min, do: scale, brokers: 6}]
