# Runs all tests and checks. The gate of a change runs only a part of the long ones.
name: nightly

on:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  tests:
    runs-on: ubuntu-latest
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # the test of upgrades builds earlier releases
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 17
          cache: maven
      - run: .ci/full
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: logs
          path: |
            **/target/test-output
            core/target/upgrade/*/*.log
            target/simulations
