#!/bin/sh
# The output of `nines submit` must equal the files in submit/, which NINES_GOLDEN=1 updates.
# The script must run in a shell, and the manifest must be valid YAML.
golden=$(cd "$(dirname "$0")/submit" && pwd)
. "$(dirname "$0")/common.sh"

golden() {
  [ -z "${NINES_GOLDEN:-}" ] || cp out "$golden/$1"
  cmp out "$golden/$1" || fail "another $1 than $golden/$1"
}

cp small.yaml base.yaml
cat >"it's big.yaml" <<'YAML'
apiVersion: nines/v1
kind: Sweep
metadata: {name: big, question: "How often?"}
scenario: base.yaml
axes:
  faults.node-loss.rate: [1/year, 3/year, 9/year]
YAML
set -- "it's big.yaml" -o "Results (1).h5" --shards 3 --set 'expect=[uptime.all >= 50%]' --replications 60 --max-time 2h
expect 0 "a script for Slurm" "$NINES" submit "$@" --engine slurm --jobs 2 -q
golden slurm.sh
sh -n out || fail "a shell cannot read the script"

# Runs the script with a replacement of sbatch that starts every task at once. File names contain quotes, blanks and parentheses.
mkdir bin
cat >bin/sbatch <<'SH'
#!/bin/sh
cat >task.sh
case "$*" in
*--array=0-2*)
  for k in 0 1 2; do
    SLURM_ARRAY_TASK_ID=$k SLURM_ARRAY_TASK_MIN=0 SLURM_ARRAY_TASK_STEP=1 SLURM_ARRAY_TASK_COUNT=3 SLURM_CPUS_PER_TASK=1 sh task.sh >task.out 2>&1 || exit
  done
  echo "7;cluster" ;;
*--dependency=afterok:7\ *) sh task.sh >merge.out 2>&1 && echo 8 ;;
*) exit 1 ;;
esac
SH
chmod +x bin/sbatch
ln -s "$NINES" bin/nines
cp out script
expect 0 "the script" env PATH="$PWD/bin:$PATH" sh script
says out "7;cluster 8"
mv "Results (1).h5" shards.h5
rm -r "Results (1).h5.journal"
expect 0 "the same alone" "$NINES" sweep "it's big.yaml" -o "Results (1).h5" --set 'expect=[uptime.all >= 50%]' --replications 60 -q
cmp shards.h5 "Results (1).h5" || fail "the script's result has other bytes"

# Slurm's default MaxArraySize is 1,001. With more shards, the tasks together must still work on each shard once.
mkdir many
cat >many/sbatch <<'SH'
#!/bin/sh
cat >task.sh
case "$*" in
*--array=0-999\ *)
  nines() { for last; do :; done; echo "$last" >>worked; }
  for SLURM_ARRAY_TASK_ID in $(seq 0 999); do . ./task.sh; done ;;
*--array=*) exit 1 ;;
esac
echo 7
SH
printf '#!/bin/sh\nexit 6\n' >many/nines
chmod +x many/sbatch many/nines
expect 0 "more shards than an array has tasks" "$NINES" submit "it's big.yaml" -o many.h5 --engine slurm --shards 2500 -q
cp out script
expect 0 "their script" env PATH="$PWD/many:$PATH" sh script
[ "$(sort -n worked)" = "$(seq -f %g/2500 2500)" ] || fail "the tasks do not work on each shard once"
sed -n "/<<'TASK'/,/^TASK/p" script | sed '1d;$d' >task.sh
expect 6 "a task whose first shard fails" env PATH="$PWD/many:$PATH" SLURM_ARRAY_TASK_ID=0 sh task.sh

expect 0 "a manifest for Kubernetes" "$NINES" submit "$@" --engine kubernetes --image registry.example/nines:1 --jobs 2 -q
golden kubernetes.yaml
python3 - "it's big.yaml" <<'PY' || fail "the manifest does not say what it should"
import sys
import yaml
claim, job, merge = yaml.safe_load_all(open("out"))
assert (claim["kind"], job["kind"], merge["kind"]) == ("PersistentVolumeClaim", "Job", "Job")
# The default storage classes of the large clouds are disks that only one node can mount.
assert claim["spec"]["accessModes"] == ["ReadWriteOnce"] and "storageClassName" not in claim["spec"]
spec = job["spec"]
assert (spec["completionMode"], spec["completions"], spec["parallelism"]) == ("Indexed", 3, 3)
assert spec["backoffLimitPerIndex"] > 0
rules = {rule["action"]: rule for rule in spec["podFailurePolicy"]["rules"]}
assert 3 in rules["FailIndex"]["onExitCodes"]["values"] and 6 not in rules["FailIndex"]["onExitCodes"]["values"]
assert rules["Ignore"]["onPodConditions"] == [{"type": "DisruptionTarget"}]
for one in (job, merge):
    pod = one["spec"]["template"]["spec"]
    assert pod["restartPolicy"] == "Never"
    (together,) = pod["affinity"]["podAffinity"]["requiredDuringSchedulingIgnoredDuringExecution"]
    assert together["topologyKey"] == "kubernetes.io/hostname"
    # The first pod can start only if it matches its own selector.
    assert together["labelSelector"]["matchLabels"] == one["spec"]["template"]["metadata"]["labels"]
    (container,) = pod["containers"]
    assert container["image"] == "registry.example/nines:1"
    assert pod["volumes"][0]["persistentVolumeClaim"]["claimName"] == claim["metadata"]["name"]
    assert container["volumeMounts"][0]["name"] == pod["volumes"][0]["name"] and container["volumeMounts"][0]["mountPath"] == container["workingDir"]
    assert all(c.isalnum() or c == "-" for c in one["metadata"]["name"])
(container,) = spec["template"]["spec"]["containers"]
assert container["env"] == [{"name": "NINES_SHARDS", "value": "3"}]
assert container["command"][:3] == ["nines", "sweep", sys.argv[1]] and "--resume" in container["command"]
assert merge["spec"]["suspend"] is True
assert merge["spec"]["template"]["spec"]["containers"][0]["command"][:3] == ["nines", "merge", "Results (1).h5"]
PY

# The commands at the top of the manifest end when the job has ended, and start the merge only if no shard failed. `kubectl` is a replacement whose
# job ends at the third question.
sed -n 's/^#   //p' out | grep -v 'kubectl apply' >commands
cat >bin/kubectl <<'SH'
#!/bin/sh
case "$1" in
get) echo "$*" >>asked; [ "$(wc -l <asked)" -lt 3 ] || printf '%s' "$END" ;;
patch) echo "$*" >>patched ;;
esac
SH
printf '#!/bin/sh\n' >bin/sleep
chmod +x bin/kubectl bin/sleep
for end in "SuccessCriteriaMet Complete" "FailureTarget Failed"; do
  rm -f asked patched
  END=$end PATH="$PWD/bin:$PATH" timeout 20 sh commands >state 2>&1
  [ $? != 124 ] || fail "the commands do not end after '$end'"
  [ "$(wc -l <asked)" = 3 ] || fail "the commands do not ask until the job has ended"
  case "$end" in
  *Complete) grep -q 'job/nines-results-1-merge' patched || fail "the merge is not started" ;;
  *) [ ! -e patched ] || fail "the merge is started although a shard failed" ;;
  esac
done
rm bin/sleep

expect 0 "a shared file system" "$NINES" submit "$@" --engine kubernetes --image i --storage-class efs
python3 - <<'PY' || fail "the pods of a shared file system cannot use several nodes"
import yaml
claim, *jobs = yaml.safe_load_all(open("out"))
assert (claim["spec"]["accessModes"], claim["spec"]["storageClassName"]) == (["ReadWriteMany"], "efs")
assert ["affinity" in job["spec"]["template"]["spec"] for job in jobs] == [False, False]
PY
! grep -q "one node" out err || fail "a shared file system is said to need one node"
expect 0 "the default storage class" "$NINES" submit "$@" --engine kubernetes --image i
says err "All pods will run on one node"
expect 2 "a storage class for Slurm" "$NINES" submit "$@" --engine slurm --storage-class efs

# A pod reads its part of the sweep from environment variables.
rm -rf ./*.h5 ./*.journal
expect 0 "a pod" env JOB_COMPLETION_INDEX=1 NINES_SHARDS=3 "$NINES" sweep "it's big.yaml" -o pod.h5 --resume
says err "Shard 2 of 3, by JOB_COMPLETION_INDEX=1"
[ -e pod.h5.journal/2-of-3.journal ] || fail "a pod keeps no journal of its own"
expect 2 "a pod that does not know how many there are" env JOB_COMPLETION_INDEX=1 "$NINES" sweep "it's big.yaml" -o pod.h5 --resume
says err NINES_SHARDS
expect 2 "a shard without a file" env JOB_COMPLETION_INDEX=1 NINES_SHARDS=3 "$NINES" sweep "it's big.yaml"
expect 0 "alone all the same" env JOB_COMPLETION_INDEX=1 NINES_SHARDS=3 "$NINES" sweep "it's big.yaml" --shard 1/1 -q
expect 0 "a task that was requeued" env SLURM_RESTART_COUNT=1 SLURM_ARRAY_TASK_ID=1 NINES_SHARDS=3 "$NINES" sweep "it's big.yaml" -o pod.h5
expect 8 "a task that was not" env SLURM_ARRAY_TASK_ID=1 NINES_SHARDS=3 "$NINES" sweep "it's big.yaml" -o pod.h5

expect 3 "a scenario that is none" "$NINES" submit "$@" --engine slurm --set cluster.replication=9
silent out
sed '$d' "it's big.yaml" >pair.yaml
printf '  cluster.replication: [1, 3]\n  cluster.brokers: [3, 1]\n' >>pair.yaml
for method in simulate exact; do
  expect 3 "values that are invalid only together" "$NINES" submit pair.yaml -o x.h5 --shards 2 --engine slurm --method $method
  says err "cluster.replication=3, cluster.brokers=1"
  says err "pair.yaml:6:28: error:"
  silent out
  expect 3 "the same without shards" "$NINES" sweep pair.yaml --method $method
  says err "pair.yaml:6:28: error:"
done
echo '  faults.node-loss.rate: {from: 1/year, to: 9/year, values: 3000}' >>pair.yaml
expect 3 "the same in a large sweep" "$NINES" submit pair.yaml -o x.h5 --shards 2 --engine slurm
says err "cluster.replication=3, cluster.brokers=1"
expect 3 "one selected point of it" "$NINES" submit pair.yaml -o x.h5 --shards 2 --engine slurm --only 11999
echo 'where: cluster.replication <= cluster.brokers' >>pair.yaml
expect 0 "invalid points that are excluded" "$NINES" submit pair.yaml -o x.h5 --shards 2 --engine slurm
expect 0 "a manifest" "$NINES" submit pair.yaml -o x.h5 --shards 2 --engine kubernetes --image i --only 0
says out "kubectl delete job/nines-x job/nines-x-merge && kubectl apply"
for rule in "runAsNonRoot: true" "seccompProfile: {type: RuntimeDefault}" "allowPrivilegeEscalation: false" "capabilities: {drop: [ALL]}"; do
  [ "$(grep -cF "$rule" out)" = 2 ] || fail "Pod Security's level 'restricted' needs '$rule' in both jobs"
done
expect 2 "nobody to submit to" "$NINES" submit "$@"
one_error
expect 2 "no number of shards" "$NINES" submit "it's big.yaml" -o x.h5 --engine slurm
expect 2 "no image" "$NINES" submit "$@" --engine kubernetes
expect 2 "a path outside of the volume" "$NINES" submit "it's big.yaml" -o /x.h5 --shards 2 --engine kubernetes --image i
expect 2 "rounds that need each other" "$NINES" submit "$@" --engine slurm --method adaptive
says err mpirun
expect 2 "the same by hand" "$NINES" sweep "it's big.yaml" --shard 1/2 -o x.h5 --method adaptive
expect 2 "a script of two lines" "$NINES" submit "it's big.yaml" -o x.h5 --shards 2 --engine slurm --set 'a=b
c'
finish
