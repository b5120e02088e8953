name: Versus
description: Compares the JMH benchmarks of a pull request with its merge base, and keeps one comment up to date.
inputs:
  base:
    description: The branch to compare with.
    default: origin/${{ github.base_ref }}
  benchmarks:
    description: A name or a regular expression. Empty selects all benchmarks.
    default: ''
  minutes:
    description: Time limit for measuring.
    default: '10'
  arguments:
    description: More arguments for versus compare, one per line.
    default: ''
  directory:
    description: The folder of the Maven or Gradle project.
    default: .
  cannot-tell:
    description: What the result CANNOT TELL does, fail or warn.
    default: fail
  name:
    description: Distinguishes the comments of several comparisons in one pull request.
    default: ${{ github.job }}
  token:
    description: A token that may write to pull requests.
    default: ${{ github.token }}
outputs:
  result:
    description: PASS, REGRESSED, CANNOT TELL or INVALID.
    value: ${{ steps.compare.outputs.result }}
runs:
  using: composite
  steps:
    - shell: bash
      run: mvn -q -B -ntp -f "$GITHUB_ACTION_PATH/../../pom.xml" -pl compare -am -P-checks -Dmaven.test.skip=true install
    - id: compare
      shell: bash
      working-directory: ${{ inputs.directory }}
      run: bash "$GITHUB_ACTION_PATH/compare.sh" java -jar "$GITHUB_ACTION_PATH/../target/versus.jar"
      env:
        VERSUS_BASE: ${{ inputs.base }}
        VERSUS_BENCHMARKS: ${{ inputs.benchmarks }}
        VERSUS_MINUTES: ${{ inputs.minutes }}
        VERSUS_ARGUMENTS: ${{ inputs.arguments }}
        VERSUS_CANNOT_TELL: ${{ inputs.cannot-tell }}
        VERSUS_NAME: ${{ inputs.name }}
        VERSUS_TOKEN: ${{ inputs.token }}
        VERSUS_PULL: ${{ github.event.pull_request.number }}
