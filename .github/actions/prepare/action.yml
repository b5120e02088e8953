name: Prepare a runner
description: Adds what the scripts in .ci cannot get from Ubuntu's packages. Gradle and Chrome come with the runner.

runs:
  using: composite
  steps:
    - uses: ./.github/actions/java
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
        .ci/conformance "$RUNNER_TEMP/conformance"
        echo "BALSA_CONFORMANCE=$RUNNER_TEMP/conformance" >> "$GITHUB_ENV"
