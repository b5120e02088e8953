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
    uses: ./.github/workflows/full.yml
