# expect STATUS TEXT COMMAND...: the command ends with this status, and prints this text. The caller's folder $place gets the output.
# The caller's $minutes limits the time of the command.
expect() {
  local status=0
  echo "--- ${*:3}" | cut -c 1-160
  timeout --foreground "${minutes}m" "${@:3}" >"$place/output" 2>&1 || status=$?
  [ "$status" = "$1" ] && grep -a -m1 -oF "$2" "$place/output" && return
  cat "$place/output"
  echo "a command has failed: status=$status; expected status $1 and the text: $2" >&2
  exit 2
}
