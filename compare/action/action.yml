name: Versus
description: Compares the JMH benchmarks of a change with its base, and keeps one comment on the pull request up to date.
inputs:
  base:
    description: The branch, tag or commit to compare with. By default, the base of the pull request, merge queue or push.
    default: ''
  benchmarks:
    description: A name or a regular expression. Empty selects all benchmarks.
    default: ''
  minutes:
    description: Time limit for measuring. By default 10, or more if the benchmarks are too many for that.
    default: ''
  arguments:
    description: More arguments for versus compare, one per line.
    default: ''
  directory:
    description: The folder of the Maven or Gradle project.
    default: .
  cannot-tell:
    description: What the result CANNOT TELL does, fail or warn.
    default: fail
  accept-label:
    description: The label that accepts a slowdown, if a user with write access has set it. If empty, no label does.
    default: accept-slowdown
  command:
    description: The words that start Versus, such as java -jar versus.jar. By default, the action builds Versus.
    default: ''
  name:
    description: Distinguishes the comments of several comparisons in one job. The legs of a matrix need no names.
    default: ${{ github.job }}
  token:
    description: A token that may write to pull requests.
    default: ${{ github.token }}
outputs:
  result:
    description: PASS, REGRESSED, CANNOT TELL or INVALID. A label does not change it.
    value: ${{ steps.compare.outputs.result }}
runs:
  using: composite
  steps:
    - id: compare
      shell: bash
      run: set -f && exec bash "$GITHUB_ACTION_PATH/compare.sh" $VERSUS_COMMAND
      env:
        VERSUS_BASE: ${{ inputs.base }}
        VERSUS_BENCHMARKS: ${{ inputs.benchmarks }}
        VERSUS_MINUTES: ${{ inputs.minutes }}
        VERSUS_ARGUMENTS: ${{ inputs.arguments }}
        VERSUS_DIRECTORY: ${{ inputs.directory }}
        VERSUS_CANNOT_TELL: ${{ inputs.cannot-tell }}
        VERSUS_LABEL: ${{ inputs.accept-label }}
        VERSUS_COMMAND: ${{ inputs.command }}
        VERSUS_NAME: ${{ inputs.name }}
        VERSUS_TOKEN: ${{ inputs.token }}
        VERSUS_MATRIX: ${{ toJSON(matrix) }}
        VERSUS_PULL: ${{ github.event.pull_request.number }}
        VERSUS_HEAD: ${{ github.event.pull_request.head.sha }}
        VERSUS_TARGET: ${{ github.base_ref || github.event.repository.default_branch }}
        VERSUS_BEFORE: ${{ github.event.merge_group.base_sha || github.event.before }}
        VERSUS_QUEUE: ${{ github.event.merge_group.head_ref }}
    - id: upload
      if: ${{ !cancelled() && steps.compare.outputs.folder }}
      continue-on-error: true # The verdict does not depend on the page.
      uses: actions/upload-artifact@v7
      with:
        name: ${{ steps.compare.outputs.artifact }}
        path: ${{ steps.compare.outputs.folder }}
        include-hidden-files: true
        overwrite: true
    - if: ${{ !cancelled() && steps.upload.outputs.artifact-url }}
      shell: bash
      run: bash "$GITHUB_ACTION_PATH/link.sh"
      env:
        VERSUS_WORK: ${{ steps.compare.outputs.work }}
        VERSUS_PAGE: ${{ steps.upload.outputs.artifact-url }}
        VERSUS_TOKEN: ${{ inputs.token }}
        VERSUS_PULL: ${{ github.event.pull_request.number }}
        VERSUS_HEAD: ${{ github.event.pull_request.head.sha }}
        VERSUS_QUEUE: ${{ github.event.merge_group.head_ref }}
