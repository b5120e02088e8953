name: Prepare a runner
description: Adds what the scripts in .ci cannot get from Ubuntu's packages. Gradle and Chrome come with the runner.

runs:
  using: composite
  steps:
    - uses: actions/setup-java@v6
      with:
        distribution: temurin
        # The last version is the default.
        java-version: |
          25
          17
        cache: maven
    - name: Get the version of etcd that the gateway reports, and actionlint
      shell: bash
      env:
        GH_TOKEN: ${{ github.token }}
      run: |
        . .ci/programs.sh
        tag=v$(reference_etcd)
        programs=$RUNNER_TEMP/programs
        mkdir -p "$programs"
        gh release download "$tag" --repo etcd-io/etcd --pattern "etcd-$tag-linux-amd64.tar.gz" --output - |
          tar -xz -C "$programs" --strip-components 1
        gh release download v1.7.12 --repo rhysd/actionlint --pattern 'actionlint_*_linux_amd64.tar.gz' --output - |
          tar -xz -C "$programs" actionlint
        echo "$programs" >> "$GITHUB_PATH"
    - name: Get the test data of etcd's Raft
      shell: bash
      run: |
        cd "$RUNNER_TEMP"
        git init -q raft
        git -C raft fetch -q --depth 1 https://github.com/etcd-io/raft d8f50e0dd69384f7754ec9a1116f071e2b8b07c4
        git -C raft checkout -q FETCH_HEAD
        mkdir conformance
        mv raft/quorum/testdata conformance/quorum
        mv raft/confchange/testdata conformance/confchange
        mv raft/testdata conformance/interaction
        # Two scripts expect what Balsa refuses on purpose: a vote while the voter hears a leader (dissertation, 4.2.3), and a change of
        # members before the leader has committed an entry of its term.
        rm conformance/interaction/{async_storage_writes_append_aba_race,confchange_v2_add_double_auto}.txt
        echo "BALSA_CONFORMANCE=$PWD/conformance" >> "$GITHUB_ENV"
