# Releases a tag such as v1.2.3. It runs all tests, and the other jobs call release.sh. See scenarios/package/README.md.
name: release
on:
  push:
    tags: ['v[0-9]*']
permissions: {}
concurrency: release
jobs:
  all:
    uses: ./.github/workflows/all.yml
    permissions:
      contents: read

  build:
    runs-on: ubuntu-latest
    container:
      image: debian:12
      options: --init --shm-size=2g   # For the browsers.
    timeout-minutes: 180
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - run: sh scenarios/package/release.sh version "$GITHUB_REF_NAME"
      - run: sh scenarios/package/release.sh prepare
      - uses: mamba-org/setup-micromamba@v3
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
          init-shell: none
      - run: sh scenarios/package/release.sh program
      - run: sh scenarios/package/release.sh archive
      - run: sh scenarios/package/release.sh wheel
      - run: sh scenarios/package/release.sh debian
      - run: sh scenarios/package/release.sh page
      - run: sh scenarios/package/release.sh checksums
      - run: sh scenarios/package/release.sh site
      - uses: actions/upload-artifact@v7
        with:
          name: files
          path: build/dist/files
          if-no-files-found: error
      - uses: actions/upload-pages-artifact@v5
        with:
          path: build/dist/site

  publish:
    needs: [all, build]
    runs-on: ubuntu-latest
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/download-artifact@v7
        with:
          name: files
          path: build/dist/files
      - run: sh scenarios/package/release.sh publish "$GITHUB_REF_NAME"
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}

  pages:
    needs: publish
    runs-on: ubuntu-latest
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deploy.outputs.page_url }}
    steps:
      - id: deploy
        uses: actions/deploy-pages@v5
