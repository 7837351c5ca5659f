# Runs `sh tests/run.sh --all` for weekly.yml and release.yml. GitHub stops a job after six hours, so the tests are split into shards.
name: all
on: workflow_call
permissions:
  contents: read
jobs:
  shard:
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, bench]
    continue-on-error: ${{ matrix.shard == 'bench' }}   # Timings on a shared runner must not stop a release.
    runs-on: ubuntu-latest
    container:
      image: debian:12
      options: --init --shm-size=2g --privileged   # The real clusters run in network namespaces.
    timeout-minutes: 350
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
      - uses: actions/cache/restore@v5   # ci.yml fills this cache.
        with:
          path: |
            ~/.cache/ccache
            ~/.cache/nines-lint
          key: ci-${{ github.sha }}
          restore-keys: ci-
      - uses: mamba-org/setup-micromamba@v3
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
          init-shell: none
      - name: Install actionlint
        run: |
          micromamba create --yes --prefix "$RUNNER_TEMP/tools" --override-channels --channel conda-forge actionlint
          ln -s "$RUNNER_TEMP/tools/bin/actionlint" /usr/local/bin
      - if: matrix.shard != 'bench'
        run: sh tests/run.sh --all --shard ${{ matrix.shard }}/12 -E bench_long --must-run '^(build\.|house\.(lint|headers|layout))'
      - if: matrix.shard == 'bench'
        run: sh tests/run.sh --all -R bench_long
