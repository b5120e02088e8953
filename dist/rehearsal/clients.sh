# The client that writes during dist/rehearsal/run, and the checks of its writes. The client and the operator use machine 9.

writer=0
writer_pid=

# start_writer JAR [JVM FLAG...]: starts a client for the nodes in $at. Then ends the previous client, so that the writes never pause.
start_writer() {
  local previous=$writer_pid
  writer=$((writer + 1))
  on 9 "java --add-opens java.base/jdk.internal.misc=ALL-UNNAMED -XX:TieredStopAtLevel=1 -XX:+UseSerialGC ${*:2} -cp '$1:classes' \
    Writer $at w/$writer/ >>acknowledged 2>>client.log & echo \$! >writer"
  writer_pid=$(cat "$place/writer")
  await "client $writer writes" grep -q "^w/$writer/" "$place/acknowledged"
  [ -z "$previous" ] || kill "$previous"
}

stop_writer() {
  kill "$writer_pid"
  await "the client ends" has_ended "$writer_pid"
  writer_pid=
}

# tls_flags MODE: prints the JVM flags of a client with the certificate of ann.
tls_flags() {
  echo "-Dbalsa.tls.mode=$1 -Dbalsa.tls.certificate=/etc/balsa/client.pem -Dbalsa.tls.key=/etc/balsa/client.key -Dbalsa.tls.authorities=/etc/balsa/authorities.pem"
}

count_writes() {
  wc -l <"$place/acknowledged"
}

has_writes() {
  [ "$(count_writes)" -ge "$1" ]
}

# await_writes: waits for some more acknowledged writes.
await_writes() {
  await "writes continue" has_writes $(($(count_writes) + 20))
}

# check_first COUNT OPTION...: fails unless the cluster that the options name has the first COUNT acknowledged writes.
check_first() {
  local lost
  on 9 balsa cluster scan w/ "${@:2}" >"$place/found"
  lost=$(head -n "$1" "$place/acknowledged" | sed 's/.*/&\t&/' | sort | comm -23 - <(sort "$place/found") | wc -l)
  [ "$lost" = 0 ] || fail "acknowledged writes are lost: count=$lost"
  echo "acknowledged=$1, lost=0"
}

# check: fails unless writes continue, none has failed, and the nodes in $at have all that were acknowledged.
check() {
  await_writes
  ! grep '^failed' "$place/client.log" || fail "writes have failed"
  check_first "$(count_writes)" --at "$at"
}
