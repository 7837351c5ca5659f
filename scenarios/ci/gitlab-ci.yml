# Stops a merge request that harms the deployment in architecture/cluster.yaml. Copy it to ci/nines.yml, and add this to .gitlab-ci.yml:
#
#   include: {local: ci/nines.yml}
#   nines: {stage: lint}   # Only if your `stages` have no stage `test`.
#
# This job creates a merge request pipeline, and "Pipelines must succeed" then ignores the branch pipeline. If your other jobs run only in
# branch pipelines, their failures no longer block a merge. Make them run for merge requests first, with `rules` or `workflow: rules`.
#
# Put the archive of a release into tools/nines.tar.gz. It needs Linux x86-64 with glibc 2.28 or later; see guide/install.md.
nines:
  image: debian:stable
  needs: []
  rules:
    - if: $CI_PIPELINE_SOURCE == "merge_request_event"
  variables:
    GIT_DEPTH: "0"   # A shallow clone may lack the commit that the change is compared with.
  before_script:
    - apt-get update
    - apt-get install -y git
    - tar -C /opt -xzf tools/nines.tar.gz
    - export PATH=/opt/nines/bin:$PATH
  script:
    # A label such as nines:fewer-brokers or nines:change:NAME confirms a step or a change that the gate has stopped.
    # Only merged results pipelines and merge trains set the first variable.
    - >
      nines compare architecture/cluster.yaml --policy safety -o nines.xml
      $(echo "${CI_MERGE_REQUEST_LABELS:-}" | tr , '\n' | sed -n 's/^nines:\([a-z0-9:-]*\)$/--confirm=\1/p')
      --base "${CI_MERGE_REQUEST_TARGET_BRANCH_SHA:-${CI_MERGE_REQUEST_DIFF_BASE_SHA:-origin/main}}"
  artifacts:
    when: always
    reports:
      junit: nines.xml
