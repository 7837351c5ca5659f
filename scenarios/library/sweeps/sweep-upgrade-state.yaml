# yaml-language-server: $schema=../../schema/scenario.schema.json
# A larger state makes each start longer. From which size on does a rolling update stop the next broker too early, and does waiting for the broker help?
apiVersion: nines/v1
kind: Sweep
metadata:
  name: sweep-upgrade-state
  question: "At what state size does a rolling upgrade cause quorum losses, and what must it wait for?"
scenario: camunda-large-state-upgrade
axes:
  cluster.state: [1GiB, 3GiB, 6GiB, 10GiB]
  operations.upgrades.waitFor: [pause, ready]
