name: Nightly

on:
  schedule:
    - cron: "17 3 * * *"
  workflow_dispatch:
    inputs:
      seed:
        description: The seed of a run to repeat (default is the date)

permissions:
  contents: read

jobs:
  nightly:
    runs-on: ubuntu-latest
    container: node:20-bookworm
    timeout-minutes: 240
    strategy:
      fail-fast: false
      matrix:
        part:
          - handbook 1/4
          - handbook 2/4
          - handbook 3/4
          - handbook 4/4
          - tests 1/2
          - tests 2/2
          - survey
          - site
          - coverage
          - notebooks
          - package
          - python
    steps:
      - uses: actions/checkout@v4
      - run: .ci/packages
      - run: npm ci
      - run: .ci/nightly ${{ matrix.part }}
        env:
          SEED: ${{ inputs.seed }}
