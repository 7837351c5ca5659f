# Stops a pull request that harms the deployment in architecture/cluster.yaml. Copy it to .github/workflows/nines.yml.
# Put the archive of a release into tools/nines.tar.gz. It needs Linux x86-64 with glibc 2.28 or later; see guide/install.md.
name: architecture
on:
  pull_request:
    types: [opened, reopened, synchronize, labeled, unlabeled]
permissions:
  contents: read
jobs:
  nines:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v6
        with:
          fetch-depth: 2   # GitHub checks out a merge commit. Its first parent, HEAD^1, is the target branch.
      - name: Install
        run: |
          tar -C "$HOME" -xzf tools/nines.tar.gz
          echo "$HOME/nines/bin" >> "$GITHUB_PATH"
      - name: The change does no harm
        env:
          # A label such as nines:fewer-brokers or nines:change:NAME confirms a step or a change that the gate has stopped.
          LABELS: ${{ join(github.event.pull_request.labels.*.name, ',') }}
        run: |
          confirmed=$(echo "$LABELS" | tr , '\n' | sed -n 's/^nines:\([a-z0-9:-]*\)$/--confirm=\1/p')
          # shellcheck disable=SC2086   # Each word is an option.
          nines compare architecture/cluster.yaml --policy safety --base HEAD^1 --format github $confirmed
