# Printed by: nines submit 'it'\''s big.yaml' --set 'expect=[uptime.all >= 50%]' --replications 60 -o 'Results (1).h5' --engine kubernetes --shards 3 --image registry.example/nines:1
#
#   kubectl apply -f THIS
#   until state=$(kubectl get job/nines-results-1 -o jsonpath='{.status.conditions[*].type}' | grep -owE 'Complete|Failed'); do sleep 10; done
#   [ $state = Complete ] && kubectl patch job/nines-results-1-merge --type=merge --patch '{"spec": {"suspend": false}}'
#
# If the state is Failed, 'kubectl logs -l nines/sweep=nines-results-1 --prefix --tail=-1' says why.
# Correct the cause and replace both jobs, because the template of a job cannot change. Finished work is kept in the volume.
#
#   kubectl delete job/nines-results-1 job/nines-results-1-merge && kubectl apply -f THIS
#
# Needs Kubernetes 1.33, in which backoffLimitPerIndex and the action FailIndex are stable. All pods mount the volume as /work.
# It must contain all files of the sweep, and the scenario unless it is built into nines. The user 65532 must be able to write to it.
# The volume has the default storage class, which is usually a disk for one node. All pods therefore run on one node.
# For several nodes, add --storage-class NAME: a class of shared file systems such as EFS, Filestore, Azure Files or NFS.
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: nines-results-1}
spec:
  accessModes: [ReadWriteOnce]
  resources: {requests: {storage: 10Gi}}
---
apiVersion: batch/v1
kind: Job
metadata: {name: nines-results-1}
spec:
  completionMode: Indexed
  completions: 3
  parallelism: 3
  backoffLimitPerIndex: 6
  podFailurePolicy:
    rules:
      # An evicted pod is started again and continues from its journal.
      - {action: Ignore, onPodConditions: [{type: DisruptionTarget}]}
      # The command line (2) or the scenario (3) is wrong, so a retry does not help.
      - {action: FailIndex, onExitCodes: {containerName: nines, operator: In, values: [2, 3]}}
  template:
    metadata: {labels: {nines/sweep: nines-results-1}}
    spec:
      affinity:
        podAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - {labelSelector: {matchLabels: {nines/sweep: nines-results-1}}, topologyKey: kubernetes.io/hostname}
      restartPolicy: Never
      securityContext: {runAsNonRoot: true, runAsUser: 65532, runAsGroup: 65532, fsGroup: 65532, seccompProfile: {type: RuntimeDefault}}
      containers:
        - name: nines
          image: "registry.example/nines:1"
          securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
          workingDir: /work
          command: ["nines", "sweep", "it's big.yaml", "--set", "expect=[uptime.all >= 50%]", "--replications", "60", "-o", "Results (1).h5", "--resume", "--max-time", "7200s", "--quiet", "--jobs", "2"]
          env: [{name: NINES_SHARDS, value: "3"}]   # Kubernetes sets JOB_COMPLETION_INDEX.
          resources: {requests: {cpu: "2"}}
          volumeMounts: [{name: work, mountPath: /work}]
      volumes: [{name: work, persistentVolumeClaim: {claimName: nines-results-1}}]
---
# Suspended until the patch above, since a job cannot depend on another one.
apiVersion: batch/v1
kind: Job
metadata: {name: nines-results-1-merge}
spec:
  suspend: true
  backoffLimit: 0   # An exit code such as 4, an expectation failed, is a result and needs no retry.
  template:
    metadata: {labels: {nines/sweep: nines-results-1}}
    spec:
      affinity:
        podAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - {labelSelector: {matchLabels: {nines/sweep: nines-results-1}}, topologyKey: kubernetes.io/hostname}
      restartPolicy: Never
      securityContext: {runAsNonRoot: true, runAsUser: 65532, runAsGroup: 65532, fsGroup: 65532, seccompProfile: {type: RuntimeDefault}}
      containers:
        - name: nines
          image: "registry.example/nines:1"
          securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
          workingDir: /work
          command: ["nines", "merge", "Results (1).h5", "--jobs", "1"]
          resources: {requests: {cpu: "1"}}
          volumeMounts: [{name: work, mountPath: /work}]
      volumes: [{name: work, persistentVolumeClaim: {claimName: nines-results-1}}]
