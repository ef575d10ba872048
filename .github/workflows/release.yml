# For a tag such as v0.2.0, runs the tests and drafts a GitHub release with the npm archive and the wheel. It publishes to no registry.
name: Release

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

jobs:
  test:
    uses: ./.github/workflows/ci.yml

  suites:
    strategy:
      matrix:
        suite: [release, robustness]
    runs-on: ubuntu-latest
    container: node:26-bookworm
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@v7
      # The suite clones the workspace, which belongs to another user than the container's.
      - run: git config --global --add safe.directory '*'
      - run: .ci/run ${{ matrix.suite }}

  archives:
    runs-on: ubuntu-latest
    container: node:26-bookworm
    timeout-minutes: 40
    steps:
      - uses: actions/checkout@v7
      - run: .ci/packages
      - run: npm ci
      - run: .ci/release "$GITHUB_REF_NAME"
      - uses: actions/upload-artifact@v7
        with: { name: release, path: release }

  draft:
    needs: [test, suites, archives]
    runs-on: ubuntu-latest
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with: { name: release }
      - run: gh release create "$GITHUB_REF_NAME" --draft --verify-tag --notes-file notes.md boundlab-* SHA256SUMS
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
