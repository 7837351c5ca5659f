# A team's folder for the tests of `from:` and --base: Helm values in deploy/, and a short scenario on them in ci/. Source it after common.sh.
mkdir -p team/deploy team/ci
cat >team/deploy/values.yaml <<'YAML'
orchestration:
  image: {tag: 8.9.3}
  clusterSize: "3"
  replicationFactor: "3"
  pvcSize: 64Gi
  resources:
    limits:
      cpu: 3000m
      memory: 4Gi
  podDisruptionBudget: {enabled: true, maxUnavailable: 1}
  data: {secondaryStorage: {type: elasticsearch}}
  topologySpreadConstraints:
    - {maxSkew: 1, topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {app.kubernetes.io/component: zeebe-broker}}}
elasticsearch:
  enabled: true
  master: {replicaCount: 3}
YAML
printf 'orchestration:\n  partitionCount: "3"\n' >team/deploy/values-prod.yaml
cat >team/ci/cluster.yaml <<'YAML'
apiVersion: nines/v1
kind: Scenario
from: [../deploy/values.yaml, ../deploy/values-prod.yaml]
region: eu-central-1
machine: m6i.xlarge
load: 100/s
expect: [uptime.all >= 99%]
YAML

# Git without the user's and the machine's configuration, and without repositories above the test's folder.
in_git() {
  command -v git >/dev/null || { echo "skipped: git is not installed"; exit 77; }
  export GIT_CONFIG_GLOBAL=/dev/null GIT_CONFIG_NOSYSTEM=1 GIT_CEILING_DIRECTORIES="$scratch"
  export GIT_AUTHOR_NAME=t GIT_AUTHOR_EMAIL=t@example.org GIT_COMMITTER_NAME=t GIT_COMMITTER_EMAIL=t@example.org
  cd team || exit 1
  printf 'out\nerr\n' >.gitignore
  git init -q -b main . && git add -A && git commit -q -m first
}
