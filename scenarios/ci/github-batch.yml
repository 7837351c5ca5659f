# Answers every scenario in the folder architecture on every pull request, and puts their table into the summary of the job.
# Copy it to .github/workflows/nines-batch.yml.
# Put the archive of a release into tools/nines.tar.gz. It needs Linux x86-64 with glibc 2.28 or later; see guide/install.md.
name: clusters
on:
  pull_request:
  workflow_dispatch:
permissions:
  contents: read
jobs:
  nines:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v6
      - name: Install
        run: |
          tar -C "$HOME" -xzf tools/nines.tar.gz
          echo "$HOME/nines/bin" >> "$GITHUB_PATH"
      - name: Every cluster works and meets its expectations
        run: >
          nines run architecture/ --method auto --format github
          -o nines-batch.xml -o nines-batch.h5 -o nines-batch.html
      - name: Keep the test report, the result and the page
        if: always()
        uses: actions/upload-artifact@v7
        with:
          name: nines-batch
          path: nines-batch.*
