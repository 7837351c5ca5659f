# Runs the sweep in architecture/designs.yaml on every pull request, and puts its table into the summary of the job.
# Copy it to .github/workflows/nines-sweep.yml.
# Put the archive of a release into tools/nines.tar.gz. It needs Linux x86-64 with glibc 2.28 or later; see guide/install.md.
name: designs
on:
  pull_request:
  workflow_dispatch:
jobs:
  nines:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v6
      - name: Install
        run: |
          tar -C "$HOME" -xzf tools/nines.tar.gz
          echo "$HOME/nines/bin" >> "$GITHUB_PATH"
      - name: Some design meets every expectation
        # Without '--pass any', every design must meet them.
        run: >
          nines sweep architecture/designs.yaml --method auto --pass any --full --max-time 5min --format github
          -o nines-sweep.h5 -o nines-sweep.xml -o nines-sweep.html
      - name: Keep the result, the test report and the chart
        if: always()
        uses: actions/upload-artifact@v7
        with:
          name: nines-sweep
          path: nines-sweep.*
