# Checks whether a pull request makes Balsa slower or lets it allocate, and keeps a history of the figures of main.
# Both branches run in turns on the same machine, so a shared runner is sufficient. If it is too noisy, the result is "cannot tell" (2).
name: performance

on:
  pull_request:
  merge_group:
  push:
    branches: [main]

permissions:
  contents: read

jobs:
  tests:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    # Each push to main is compared with the one before it, so none may be cancelled.
    concurrency:
      group: tests-${{ github.event.number || github.sha }}
      cancel-in-progress: true
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # the difference to the base decides what is checked
      - uses: ./.github/actions/prepare
      - run: .ci/run
        env:
          # A forced push has no earlier state in its history. Then .ci/run takes the last series of commits.
          BASE: ${{ github.event.pull_request.base.sha || github.event.merge_group.base_sha || (!github.event.forced && !github.event.created && github.event.before) || '' }}
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: logs
          path: |
            **/target/test-output
            target/simulations

  # Steps 3 and 4 of `scripts/bench gate`. Each has its own comment, and the label accept-slowdown accepts both.
  compare:
    if: github.event_name != 'push'
    runs-on: ubuntu-latest
    timeout-minutes: 45
    strategy:
      fail-fast: false
      matrix:
        part: [benchmarks, clusters]
    concurrency:
      group: performance-${{ matrix.part }}-${{ github.ref }}
      cancel-in-progress: true
    permissions:
      contents: read
      pull-requests: write
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/java
      - uses: ./compare/action
        if: ${{ !cancelled() }} # so that a failure above replaces an earlier PASS
        with:
          command: scripts/bench
          arguments: ${{ matrix.part == 'clusters' && '--load' || '--minutes 30' }}
          cannot-tell: warn

  # The check to require. No label accepts its own steps. GitHub counts a skipped job as passed, so it also runs after a failure.
  gate:
    if: always() && github.event_name != 'push'
    needs: compare
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - name: Benchmarks and clusters are not slower
        run: test "$RESULT" = success
        env:
          RESULT: ${{ needs.compare.result }}
      - uses: actions/checkout@v7
        if: ${{ !cancelled() }}
      - uses: ./.github/actions/java
        if: ${{ !cancelled() }}
      - name: Is the machine fit?
        if: ${{ !cancelled() }}
        run: scripts/bench doctor
      - name: A request costs what results/counters.txt says
        if: ${{ !cancelled() }}
        run: scripts/counters
      - name: The commit path does not allocate
        if: ${{ !cancelled() }}
        run: scripts/bench alloc
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: allocation
          path: target/allocation
          if-no-files-found: ignore

  history:
    if: github.event_name == 'push'
    runs-on: ubuntu-latest
    timeout-minutes: 45
    concurrency:
      group: performance-${{ github.ref }}
    permissions:
      contents: write # for the branch bench-history
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # the page names commits, and the history is on another branch
      - uses: ./.github/actions/java
      - run: .github/history load
      # Only a comparison in turns lets the history name the commit that changed a figure.
      # A push that waits for its turn is cancelled by the next one. So the last measured commit may be older than the last push.
      - name: Compare with the last measured state of main
        if: ${{ !github.event.forced && !github.event.created }}
        run: |
          last=$(.github/history last)
          scripts/bench compare "${last:-${{ github.event.before }}}" || [ $? -eq 2 ]
      - name: Measure
        if: ${{ !cancelled() }}
        run: scripts/bench
      - name: Keep and draw the history
        if: ${{ !cancelled() }}
        run: |
          .github/history save
          scripts/bench history --html
          scripts/bench history --across-machines # hosted runners have different processors
      - uses: actions/upload-artifact@v7
        if: always()
        with:
          name: history
          path: |
            results/history.html
            results/history.ndjson
            results/comparisons
            results/runs
