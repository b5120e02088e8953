# Runs each stage of .ci/full as a job of its own. The workflows nightly and release call this one.
name: full

on:
  workflow_call:

permissions:
  contents: read

jobs:
  stages:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    outputs:
      names: ${{ steps.list.outputs.names }}
    steps:
      - uses: actions/checkout@v7
      - id: list
        shell: bash # with pipefail
        run: |
          # The jobs windows and macos replace their stand-ins.
          names=$(.ci/full --list | grep -v ^systems- | jq -Rnc '[inputs]')
          echo "names=$names" >> "$GITHUB_OUTPUT"

  windows:
    runs-on: windows-2025
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: ./.github/actions/java
        with:
          cache: ''
      - shell: bash
        run: dist/systems/windows

  macos:
    runs-on: macos-15
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: ./.github/actions/java
        with:
          cache: ''
      - run: mvn -B -ntp verify -Dbalsa.slow=true
      # With the system's own bash, which is 3.2.
      - run: PATH=/bin:$PATH scripts/bench

  stage:
    name: ${{ matrix.stage }}
    needs: stages
    # The tests of mixed groups need the source of etcd 3.4, which this release of Ubuntu has as a package.
    runs-on: ubuntu-24.04
    # A stage takes less than 30 minutes. .ci/lib.sh ends a hanging command after 45, so that the logs are still uploaded.
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        stage: ${{ fromJSON(needs.stages.outputs.names) }}
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # the test of upgrades builds earlier releases
          persist-credentials: false
      - uses: ./.github/actions/prepare
      # Some tests need root for namespaces, mounts and sshd. Root uses the runner's cache of Maven.
      - name: Run the stage
        env:
          STAGE: ${{ matrix.stage }}
        run: |
          mkdir -p ~/.m2
          sudo mkdir -p /root/.m2
          sudo mount --bind ~/.m2 /root/.m2
          sudo chown -R 0:0 . ~/.m2
          sudo --preserve-env env HOME=/root "PATH=$PATH:/usr/sbin:/sbin" .ci/full "$STAGE"
      - name: Return the files to the runner
        if: always()
        run: |
          sudo chown -R "$(id -u):$(id -g)" . ~/.m2
          rm -rf ~/.m2/repository/io/balsa # some stages install Balsa, which must not get into the cache
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: logs-${{ matrix.stage }}
          path: |
            **/target/test-output
            core/target/upgrade/*/*.log
            target/ci/*.log
            target/simulations
