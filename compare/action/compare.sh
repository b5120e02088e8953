#!/usr/bin/env bash
# Runs a comparison, and publishes its result on GitHub. The arguments start Versus; without any, it is built. action.yml sets the variables.
set -uo pipefail
action=$(cd "$(dirname "$0")" && pwd)
work=$(mktemp -d "${RUNNER_TEMP:-/tmp}/versus.XXXXXX") # link.sh needs it, and the runner deletes it.
# shellcheck source=compare/action/github.sh
. "$action/github.sh"

if [ "$GITHUB_EVENT_NAME" = pull_request_target ]; then
  annotate error "event: found=pull_request_target, expected=pull_request; this event compares the base with itself, or gives a fork's code your token"
  exit 64
fi

# The image of a job in a container may lack a program.
for program in git jq curl; do
  command -v $program >/dev/null || { annotate error "a program is missing: name=$program; install it before actions/checkout" && exit 64; }
done

# In a container, the checkout belongs to another user, and git would refuse it. This job runs the programs in the checkout anyway.
git() { command git -c 'safe.directory=*' "$@"; }

# Each comparison of a pull request has its own comment and its own artifact. Other inputs do not count: an edit of them must replace the result.
matrix=$(jq -Sc . <<<"$VERSUS_MATRIX")
key=$(printf '%s\0' "${GITHUB_WORKFLOW:-}" "$VERSUS_NAME" "$matrix" | git hash-object --stdin | cut -c-12)
title=$(jq -r '[$ENV.VERSUS_NAME, (.. | scalars | values)] | map(tostring) | join(", ")' <<<"${matrix:-null}")

# code TEXT: prints a text as code in Markdown.
code() { jq -rn --arg text "$1" '"`" + ($text | gsub("[`\\s]"; " ")) + "`"'; }

# compose HEADING: writes the comment, with the standard input as its text.
compose() {
  local commit=${VERSUS_HEAD:-${GITHUB_SHA:-}}
  echo "<!-- versus $(jq -rn '$ENV.VERSUS_NAME | @uri') $key -->"
  printf '### %s\n\n%s at %s ([log](%s))\n\n' "$1" "$(code "$title")" "${commit:0:7}${VERSUS_QUEUE:+ in the merge queue}" \
    "${GITHUB_SERVER_URL:-}/$GITHUB_REPOSITORY/actions/runs/${GITHUB_RUN_ID:-}"
  cat
} >"$work/comment"

refuse() {
  echo "$1" >"$work/refusal"
  exit 64
}

has() { git rev-parse -q --verify --end-of-options "$1^{commit}" >/dev/null; }
fetch() { git fetch -q --no-tags --no-recurse-submodules "$@"; }

# Sets $base, and fetches it with its history. A part of the history could give a wrong merge base.
find_base() {
  case $GITHUB_EVENT_NAME in
    merge_group | push) [[ $VERSUS_BEFORE =~ [^0] ]] && base=$VERSUS_BEFORE || base=origin/$VERSUS_TARGET ;; # A new branch has only zeros.
    pull_request) base=origin/$VERSUS_TARGET ;;
    *) base= ;;
  esac
  base=${VERSUS_BASE:-$base}
  [ -n "$base" ] || refuse "this event has no base: found=$GITHUB_EVENT_NAME, expected=pull_request, merge_group or push; set the input base"
  git rev-parse --git-dir >/dev/null 2>"$work/error" ||
    refuse "git cannot read the checkout: error=$(cat "$work/error"); run actions/checkout first, and install git before it"
  [ "$(git rev-parse --is-shallow-repository)" = false ] || fetch --unshallow origin HEAD
  local name=${base#origin/}
  has "$base" || { fetch -- origin "+refs/heads/$name:refs/remotes/origin/$name" 2>/dev/null && base=origin/$name; } ||
    fetch -- origin "refs/tags/$name:refs/tags/$name" 2>/dev/null || fetch -- origin "$name"
  has "$base" || refuse "the base is missing, and cannot be fetched: base=$base; check the name, or check out with fetch-depth: 0"
}

built_versus() {
  mvn -q -B -ntp -f "$action/../../pom.xml" -pl compare -am -P-checks -Dmaven.test.skip=true install ||
    { echo "the build of Versus failed; it needs Maven 3.10 and JDK 25 or later" && return 3; }
  java -jar "$action/../target/versus.jar" "$@"
}

compare() {
  [[ $VERSUS_CANNOT_TELL =~ ^(fail|warn)$ ]] || refuse "cannot-tell: found=$VERSUS_CANNOT_TELL, expected=fail or warn"
  cd -- "${VERSUS_DIRECTORY:-.}" || refuse "directory: found=$VERSUS_DIRECTORY, expected=a folder of the checkout; run actions/checkout first"
  find_base
  [ $# -gt 0 ] || set -- built_versus
  while IFS= read -r line; do [ -z "$line" ] || set -- "$@" "$line"; done <<<"compare"$'\n'"$VERSUS_ARGUMENTS"
  "$@" "--base=$base" ${VERSUS_MINUTES:+"--minutes=$VERSUS_MINUTES"} ${VERSUS_BENCHMARKS:+"--benchmarks=$VERSUS_BENCHMARKS"}
}

# A job can be killed at any moment. So the earlier result goes before any work starts.
compose '⏳ Benchmarks: no result' <<<'The comparison is running. If its job has ended, it was cancelled or could not reach GitHub.'
publish existing

compare "$@" 2>&1 | tee "$work/log"
status=${PIPESTATUS[0]}
report=$(sed -n 's/^for a pull request: //p' "$work/log" | tail -n 1)
if [ -f "$report" ]; then
  folder=$(dirname "$report")
  sed 1,2d "$report" >"$work/text"
elif [ -f "$work/refusal" ]; then
  folder=
  annotate error "$(cat "$work/refusal")"
  tr '\r' '\n' <"$work/refusal" | sed 's/^/    /' >"$work/text"
else
  status=3 folder=
  tr '\r' '\n' <"$work/log" | tail -n 5 | sed 's/^/    /' >"$work/text"
fi
case $status in
  0) result=PASS sign=✅ level=notice ;;
  1) result=REGRESSED sign=❌ level=error ;;
  2) result='CANNOT TELL' sign=⚠️ level=warning ;;
  *) result=INVALID sign=❌ level=error ;;
esac
[ "$status/$VERSUS_CANNOT_TELL" != 2/warn ] || status=0

# An undecided benchmark is at worst slower, so the label accepts it, too. REGRESSED can hide failed forks, which no label accepts.
acceptor='' note=
if [[ $status = [12] && -n $VERSUS_PULL && -n $VERSUS_LABEL ]]; then
  if ! jq -e '.problems == []' "$folder/comparison.json" >/dev/null 2>&1; then
    note="No label accepts this result, because the comparison has problems."
  elif ! retry find_acceptor; then
    note="The label $(code "$VERSUS_LABEL") does not count: $(code "$problem")."
  elif [ -z "$acceptor" ]; then
    note="To accept a slowdown, set the label $(code "$VERSUS_LABEL") and run this job again."
  else
    note="$(code "$acceptor") has accepted a slowdown with the label $(code "$VERSUS_LABEL")." sign=☑️ level=notice status=0
  fi
fi

{ [ -z "$note" ] || printf '%s\n\n' "$note"; cat "$work/text"; } | compose "$sign Benchmarks: $result${acceptor:+, accepted}"
cat "$work/comment" >>"$GITHUB_STEP_SUMMARY"
printf '%s\n' "result=$result" "folder=$folder" "artifact=versus-$key" "work=$work" >>"$GITHUB_OUTPUT"
annotate "$level" "Benchmarks: $result${note:+. $note}"
publish
exit "$status"
