# shellcheck shell=bash
# Talks to GitHub's API. The caller sets $work, a folder for files.
# A function returns 0 on success, $TRANSIENT if another attempt may succeed, and 1 otherwise. Then $problem says what went wrong.
export -n VERSUS_TOKEN # The builds have no use for it.
TRANSIENT=75
issues=repos/$GITHUB_REPOSITORY/issues
# In a merge queue, only the name of the branch tells the pull request.
[[ ! $VERSUS_QUEUE =~ /pr-([0-9]+)-[0-9a-f]+$ ]] || VERSUS_PULL=${BASH_REMATCH[1]}

# annotate LEVEL TEXT: a line break in the text must not start another command of the runner.
annotate() {
  local text=${2//%/%25}
  echo "::$1::${text//[$'\r\n']/ }"
}

# api METHOD PATH [OPTION...]: leaves the answer in $work/answer.
api() {
  local status
  : >"$work/answer"
  if ! status=$(curl -sS --max-time 30 -X "$1" -H @<(echo "Authorization: Bearer $VERSUS_TOKEN") -H 'Content-Type: application/json' \
    -o "$work/answer" -D "$work/headers" -w '%{http_code}' "$GITHUB_API_URL/$2" "${@:3}" 2>"$work/error"); then
    problem="GitHub did not answer: request=$1 $2, error=$(cat "$work/error")"
    return $TRANSIENT
  fi
  [[ $status != 2* ]] || return 0
  problem="GitHub answered with an error: request=$1 $2, status=$status$(jq -j '", message=" + .message' "$work/answer" 2>/dev/null)"
  if [[ $status =~ ^(5..|408|429)$ ]] || grep -Eiq '^(retry-after:|x-ratelimit-remaining: 0)' "$work/headers"; then return $TRANSIENT; fi
  [[ $status != 403 || $1 = GET ]] || problem+="; the token needs pull-requests: write, which forks do not get"
  return 1
}

# retry FUNCTION...: repeats the whole function and not one request, because a POST that failed may still have created its comment.
retry() {
  local pause status
  for pause in 1 4 15 ''; do
    "$@" && return || status=$?
    [[ $status = "$TRANSIENT" && -n $pause ]] || return "$status"
    sleep "$pause"
  done
}

# list PATH: leaves the elements of all pages in $work/list.
list() {
  local page
  : >"$work/list"
  for page in {1..100}; do
    api GET "$1?per_page=100&page=$page" || return
    jq -c '.[]' "$work/answer" >>"$work/list" || { problem="GitHub's answer is no list: request=GET $1" && return $TRANSIENT; }
    [ "$(jq length "$work/answer")" = 100 ] || return 0
  done
}

# write_comment [existing]: publishes $work/comment, whose first line identifies it. With "existing", no comment is created.
write_comment() {
  local user='' id request=(POST "$issues/$VERSUS_PULL/comments")
  # A late run of an earlier commit must not replace the result of the present one.
  if api GET "repos/$GITHUB_REPOSITORY/pulls/$VERSUS_PULL"; then
    [[ -z $VERSUS_HEAD || $(jq -r .head.sha "$work/answer") = "$VERSUS_HEAD" ]] || { echo "the pull request has a newer commit" && return; }
  elif [ $? = $TRANSIENT ]; then return $TRANSIENT; fi
  # The token of a workflow has no user, and writes as a bot.
  if api GET user; then user=$(jq -r .login "$work/answer"); elif [ $? = $TRANSIENT ]; then return $TRANSIENT; fi
  list "$issues/$VERSUS_PULL/comments" || return
  id=$(jq -s --arg marker "$(head -n 1 "$work/comment")" --arg user "$user" '
    first(.[] | select((.user.type == "Bot" or .user.login == $user) and (.body | startswith($marker))).id)' "$work/list")
  if [ -n "$id" ]; then request=(PATCH "$issues/comments/$id"); elif [ $# -gt 0 ]; then return 0; fi
  # GitHub limits a comment to 65,536 characters.
  jq -Rs '{body: (if length > 60000 then .[:60000] + "\n\nThe summary of the job has the rest." else . end)}' "$work/comment" >"$work/body"
  api "${request[@]}" --data-binary "@$work/body"
}

# shellcheck disable=SC2120 # only compare.sh passes an argument
publish() {
  [ -z "$VERSUS_PULL" ] || retry write_comment "$@" ||
    annotate warning "the comment was not written, and may show an earlier result: $problem"
}

# find_acceptor: sets $acceptor to the user who has set the label, if that user may write to the repository.
# It asks for today's labels, because a job that is run again gets the event of its first run.
find_acceptor() {
  local user
  list "$issues/$VERSUS_PULL/events" || return
  user=$(jq -rs 'map(select((.label.name // "" | ascii_downcase) == ($ENV.VERSUS_LABEL | ascii_downcase)))
    | last | select(.event == "labeled") | .actor.login // "ghost" | @uri' "$work/list")
  [ -n "$user" ] || return 0
  api GET "repos/$GITHUB_REPOSITORY/collaborators/$user/permission" || return
  problem="it needs write access: user=$user, permission=$(jq -r .permission "$work/answer"); a maintainer must remove it and set it again"
  jq -e '.permission == "admin" or .permission == "write"' "$work/answer" >/dev/null && acceptor=$user
}
