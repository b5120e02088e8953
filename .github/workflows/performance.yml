# Checks whether a pull request makes Balsa slower or lets it allocate, and keeps a history of the figures of main.
# Both branches run in turns on the same machine, so a shared runner is sufficient. If it is too noisy, the result is "cannot tell" (2).
name: performance

on:
  pull_request:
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
          BASE: ${{ github.event.pull_request.base.sha || (!github.event.forced && !github.event.created && github.event.before) || '' }}
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: logs
          path: |
            **/target/test-output
            target/simulations

  gate:
    if: github.event_name == 'pull_request'
    runs-on: ubuntu-latest
    timeout-minutes: 60
    concurrency:
      group: performance-${{ github.ref }}
      cancel-in-progress: true
    permissions:
      contents: read
      pull-requests: write
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # the gate builds the base branch as well
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 17
          cache: maven
      - name: Is the machine fit?
        run: scripts/bench doctor
      - name: Counters, allocation, and time against the base branch
        id: gate
        shell: bash # with pipefail, so that the code is the gate's
        run: |
          code=0
          scripts/bench gate "origin/${{ github.base_ref }}" 2>&1 | tee target/gate.log || code=$?
          # 2, cannot tell, does not stop a merge here: the comment says so.
          [ "$code" -eq 0 ] || [ "$code" -eq 2 ]
      - uses: actions/upload-artifact@v7
        id: pages
        if: always()
        with:
          name: performance
          path: |
            target/gate.log
            results/comparisons
            target/allocation
      - name: Comment
        if: always() && steps.gate.outcome != 'skipped'
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          .ci/comment target/gate.log "${{ steps.pages.outputs.artifact-url }}" > target/comment.md
          # The first push writes the comment, later ones change it. The token of a pull request from a fork may not write.
          # All workflows comment as the same user, so the heading identifies this comment.
          issues="repos/$GITHUB_REPOSITORY/issues"
          comments="$issues/${{ github.event.number }}/comments"
          id=$(gh api --paginate "$comments" --jq '.[] | select(.user.type == "Bot" and (.body | startswith("### gate: "))) | .id' | tail -n 1)
          if [ -n "$id" ]; then request=(-X PATCH "$issues/comments/$id"); else request=("$comments"); fi
          gh api --silent "${request[@]}" -F body=@target/comment.md ||
            cat target/comment.md >> "$GITHUB_STEP_SUMMARY"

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
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 17
          cache: maven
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
