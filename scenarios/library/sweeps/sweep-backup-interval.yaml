# yaml-language-server: $schema=../../schema/scenario.schema.json
# A single machine goes back to a backup when its disk is lost: how much is gone, and for how long is it down, by how often backups are taken and how much they hold?
apiVersion: nines/v1
kind: Sweep
metadata:
  name: sweep-backup-interval
  question: "How much do more frequent backups and a smaller state help a single machine?"
scenario: camunda-single-node-backups
axes:
  operations.backup.every: [10min, 30min, 1h, 6h, 24h]   # 24 are kept, so the most frequent ones cannot undo a mistake.
  cluster.state: [1GiB, 10GiB, 50GiB, 100GiB]
  topology.nodePools.brokers.disk.size: [160Gi]   # Room for the largest state and the log of a day.
