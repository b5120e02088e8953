# Runs all tests and checks, and compares with the fastest commit so far. The merge check runs only a part of the long tests.
name: nightly

on:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  tests:
    uses: ./.github/workflows/full.yml

  # A pull request may be a little slower than its base. Against one fixed commit, such losses add up.
  fastest:
    runs-on: ubuntu-latest
    timeout-minutes: 90
    permissions:
      contents: write # for the branch bench-fastest
      pull-requests: write
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # the fastest commit is built from the history
      - uses: ./.github/actions/java
      - name: Compare with the fastest commit so far
        run: |
          scripts/bench fastest || {
            test $? -eq 2
            echo "::warning::The comparison with the fastest commit is inconclusive."
          }
      - name: Propose this commit if it has won
        if: github.ref == 'refs/heads/main'
        env:
          GH_TOKEN: ${{ github.token }}
          PROOF: ${{ github.server_url }}/${{ github.repository }}/actions/runs/${{ github.run_id }}
        run: |
          if git diff --quiet results/fastest.txt; then exit 0; fi
          title="Name a new fastest commit"
          body="A nightly comparison has proven it faster, and no figure worse: $PROOF"
          git -c user.name=bench -c user.email=bench@invalid commit -m "$title" -m "$body" results/fastest.txt
          git push --force origin HEAD:refs/heads/bench-fastest
          if [ "$(gh pr list --head bench-fastest --json number --jq length)" = 0 ]; then
            gh pr create --head bench-fastest --title "$title" --body "$body"
          else
            gh pr edit bench-fastest --body "$body"
          fi
      - uses: actions/upload-artifact@v7
        if: always()
        with:
          name: fastest
          path: results/comparisons
