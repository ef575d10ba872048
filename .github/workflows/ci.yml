name: CI

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: "17 3 * * *"

permissions:
  contents: read

jobs:
  test:
    if: github.event_name != 'schedule'
    runs-on: ubuntu-latest
    # As root in a Debian image, .ci/run installs the browser, Jupyter and the reference solvers itself.
    container: node:20-bookworm
    timeout-minutes: 40
    steps:
      - uses: actions/checkout@v4
      - run: .ci/run

  nightly:
    if: github.event_name == 'schedule'
    runs-on: ubuntu-latest
    container: node:20-bookworm
    timeout-minutes: 240
    steps:
      - uses: actions/checkout@v4
      - run: npm ci && .ci/nightly
