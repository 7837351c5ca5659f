# yaml-language-server: $schema=../../schema/scenario.schema.json
# How does the answer move with what nobody knows well: how often a zone fails, and for how long? And does a second zone still pay?
apiVersion: nines/v1
kind: Sweep
metadata:
  name: sweep-zone-outage-rate
  question: "How does the result depend on the frequency and duration of zone outages?"
scenario: camunda-three-zones
axes:
  faults.zone-outage.rate: {from: 0.02/year, to: 2/year, values: 5, spacing: geometric}
  faults.zone-outage.duration: [30min, 2h, 8h, 24h]
  topology.nodePools.brokers.zones: [us-east-1/a, us-east-1/*]
