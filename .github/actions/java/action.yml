name: Get Java and Maven
description: Installs the versions that Balsa needs.

inputs:
  cache:
    description: Empty for no cache of Maven's downloads.
    default: maven

runs:
  using: composite
  steps:
    - uses: actions/setup-java@v6
      with:
        distribution: temurin
        java-version: 25
        cache: ${{ inputs.cache }}
    - shell: bash
      run: |
        programs=$(.ci/maven "$RUNNER_TEMP/maven")
        if [ "$RUNNER_OS" = Windows ]; then programs=$(cygpath -w "$programs"); fi
        echo "$programs" >> "$GITHUB_PATH"
