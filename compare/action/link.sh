#!/usr/bin/env bash
# Adds the address of the uploaded page to the result that compare.sh has published.
set -uo pipefail
work=$VERSUS_WORK
# shellcheck source=compare/action/github.sh
. "$(dirname "$0")/github.sh"

link="[Download the report]($VERSUS_PAGE), and open \`report/index.html\`."
echo "$link" >>"$GITHUB_STEP_SUMMARY"
# The link follows the marker and the heading, because the end of a long comment is cut off.
{ head -n 2 "$work/comment" && printf '\n%s\n' "$link" && tail -n +3 "$work/comment"; } >"$work/linked"
mv "$work/linked" "$work/comment"
publish
