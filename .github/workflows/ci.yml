# Runs .ci/run for each pull request. Runs on the main branch fill the cache that pull requests start from.
name: ci
on:
  pull_request:
  push:
    branches: [main]
permissions:
  contents: read
concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: true
jobs:
  test:
    runs-on: ubuntu-latest
    container:
      image: debian:12
      options: --init --shm-size=2g   # For the browser.
    timeout-minutes: 90
    steps:
      - name: Install git, without which the checkout has no history
        run: |
          apt-get update
          apt-get install -y --no-install-recommends ca-certificates git zstd
          git config --system --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@v6
        with:
          fetch-depth: 0   # The linters compare with a release.
          persist-credentials: false
      - uses: actions/cache@v5
        with:
          path: |
            ~/.cache/ccache
            ~/.cache/nines-lint
          key: ci-${{ github.sha }}
          restore-keys: ci-
      - run: .ci/run
