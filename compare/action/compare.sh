#!/usr/bin/env bash
# Runs a comparison, and publishes its result on GitHub. The arguments start Versus; action.yml sets the variables.
set -uo pipefail
export -n VERSUS_TOKEN # The builds have no use for it.
if [[ ! $VERSUS_CANNOT_TELL =~ ^(fail|warn)$ ]]; then
  echo "::error::cannot-tell: found=$VERSUS_CANNOT_TELL, expected=fail or warn"
  exit 64
fi
if [ "${GITHUB_EVENT_NAME:-}" = pull_request_target ]; then
  echo "::error::event: found=pull_request_target, expected=pull_request; this event compares the base with itself, or gives a fork's code your token"
  exit 64
fi
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

while IFS= read -r line; do [ -z "$line" ] || set -- "$@" "$line"; done <<<"compare"$'\n'"$VERSUS_ARGUMENTS"
"$@" "--base=$VERSUS_BASE" "--minutes=$VERSUS_MINUTES" ${VERSUS_BENCHMARKS:+"--benchmarks=$VERSUS_BENCHMARKS"} 2>&1 | tee "$work/log"
code=$?
report=$(sed -n 's/^for a pull request: //p' "$work/log" | tail -n 1)
if [ ! -f "$report" ]; then
  # An earlier PASS must not stay on the pull request.
  code=3 report=$work/failure
  { printf '### Benchmarks: INVALID\n\n' && tr '\r' '\n' <"$work/log" | tail -n 5 | sed 's/^/    /'; } >"$report"
fi
case $code in
  0) result=PASS sign=✅ level=notice ;;
  1) result=REGRESSED sign=❌ level=error ;;
  2) result='CANNOT TELL' sign=⚠️ level=warning ;;
  *) result=INVALID sign=❌ level=error ;;
esac
marker="<!-- versus $(jq -rn '$ENV.VERSUS_NAME | @uri') -->"
{ echo "$marker" && sed "1s/^### /### $sign /" "$report"; } | tee -a "$GITHUB_STEP_SUMMARY" >"$work/comment"
echo "result=$result" >>"$GITHUB_OUTPUT"
echo "::$level::Benchmarks: $result"

api() {
  curl -fsS --max-time 30 -X "$1" -H @<(echo "Authorization: Bearer $VERSUS_TOKEN") -H 'Content-Type: application/json' "$GITHUB_API_URL/$2" "${@:3}"
}

comment() {
  local issues=repos/$GITHUB_REPOSITORY/issues user id='' page request
  user=$(api GET user 2>/dev/null | jq -r .login) # The token of a workflow has no user, and writes as a bot.
  for page in {1..100}; do
    api GET "$issues/$VERSUS_PULL/comments?per_page=100&page=$page" >"$work/page" || return
    id=$(jq --arg marker "$marker" --arg user "$user" \
      'first(.[] | select((.user.type == "Bot" or .user.login == $user) and (.body | startswith($marker))) | .id)' "$work/page") || return
    if [ -n "$id" ] || [ "$(jq length "$work/page")" -lt 100 ]; then break; fi
  done
  if [ -n "$id" ]; then request=(PATCH "$issues/comments/$id"); else request=(POST "$issues/$VERSUS_PULL/comments"); fi
  # GitHub limits a comment to 65,536 characters.
  jq -Rs '{body: (if length > 60000 then .[:60000] + "\n\nThe summary of the job has the rest." else . end)}' "$work/comment" |
    api "${request[@]}" --data-binary @- >/dev/null
}

[ -z "$VERSUS_PULL" ] || comment || echo "::warning::the comment was not written; the token needs pull-requests: write, which forks do not get"
[ "$code/$VERSUS_CANNOT_TELL" = 2/warn ] || exit "$code"
