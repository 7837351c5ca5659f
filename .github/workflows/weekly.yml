# Runs what takes too long for a pull request: all tests, and the build and the checks of nines.html.
name: weekly
on:
  schedule:
    - cron: '17 2 * * 1'
  workflow_dispatch:
permissions:
  contents: read
concurrency: weekly
jobs:
  all:
    uses: ./.github/workflows/all.yml

  page:
    runs-on: ubuntu-latest
    container:
      image: debian:12
      options: --init --shm-size=2g   # For the browsers.
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - run: sh scenarios/package/release.sh prepare
      - uses: mamba-org/setup-micromamba@v3
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
          init-shell: none
      - run: sh scenarios/package/release.sh page
      - uses: actions/upload-artifact@v7
        with:
          name: page
          path: build/dist/files/nines.html
          if-no-files-found: error
