# Machines for dist/rehearsal/run. A machine has a network namespace with the addresses 10.0.0.N and fd00::N, and its own copy of /etc, /opt, /var and
# /usr/local/bin. All machines share the folder $place, and /mnt as a network mount. They have no systemd: the function systemctl follows the unit file.

# add_network: creates the bridge between the machines, and their shared mount.
add_network() {
  ip link add name switch type bridge
  ip link set dev switch up
  mkdir "$place/mnt"
  mount --bind "$place/mnt" /mnt
}

# add_machine N
add_machine() {
  local home=$place/machine-$1 folder
  mkdir "$home"
  touch "$home/profile"
  unshare --net --mount sleep infinity &
  disown
  echo $! >"$home/init"
  await "machine $1 runs" grep -qx sleep "/proc/$!/comm"
  ip link add name "port$1" type veth peer name eth0 netns $!
  ip link set dev "port$1" master switch up
  for folder in /etc /opt /var /usr/local/bin; do
    mkdir -p "$home/files$folder" "$home/work$folder"
    on "$1" mount -t overlay overlay -o "lowerdir=$folder,upperdir=$home/files$folder,workdir=$home/work$folder" "$folder"
  done
  on "$1" "ip link set dev lo up && ip address add 10.0.0.$1/24 dev eth0 && ip address add fd00::$1/64 dev eth0 nodad && ip link set dev eth0 up"
}

remove_machines() {
  local init
  for init in "$place"/machine-*/init; do kill "$(cat "$init")"; done
}

# on N COMMAND...: runs a line of shell on a machine, with the variables in its file "profile".
on() {
  machine=$1 nsenter --target "$(cat "$place/machine-$1/init")" --net --mount bash -euo pipefail -c "cd '$place'; . machine-$1/profile; ${*:2}"
}

# lose N: the machine fails for good. Its connections end without a message.
lose() {
  ip link set dev "port$1" down
  kill -KILL "$(cat "$place/machine-$1/service")"
}

# await WHAT COMMAND...: waits until the command succeeds.
await() {
  local until=$((SECONDS + 60))
  until "${@:2}"; do
    [ "$SECONDS" -lt "$until" ] || fail "not within a minute: $1"
    sleep 0.2
  done
}

fail() {
  echo "rehearsal: $1; the logs are in $place" >&2
  exit 1
}

# has_ended PID
has_ended() {
  ! grep -qs '^State:.[^Z]' "/proc/$1/status"
}

# start_service COMMAND...: starts the node of this machine in the background.
start_service() {
  "$@" >>"$place/machine-$machine/log" 2>&1 </dev/null &
  echo $! >"$place/machine-$machine/service"
}

# systemctl enable|start|restart|stop|disable [--now] UNIT@ID
systemctl() {
  local service=${*: -1} unit pid user state
  unit=/etc/systemd/system/${service%@*}@.service
  if [[ $1 =~ stop|disable|restart ]]; then
    pid=$(cat "$place/machine-$machine/service")
    kill "$pid"
    await "$service stops" has_ended "$pid"
  fi
  if [[ $1 =~ enable|start ]]; then
    user=$(sed -n 's/^User=//p' $unit)
    state=/var/lib/$(sed -n 's/^StateDirectory=//p' $unit)
    mkdir -p "$state"
    [ "$(stat -c %U "$state")" = "$user" ] || chown -R "$user:" "$state"
    # shellcheck disable=SC2046 # several words are meant
    start_service setpriv --reuid "$user" --regid "$user" --init-groups env -i -C / PATH=/usr/local/bin:/usr/bin:/bin JAVA_HOME="${JAVA_HOME:-}" \
      $(sed -n 's/^Environment=//p' $unit) $(sed -n "s/^ExecStart=//; T; s/%i/${service#*@}/; p" $unit)
  fi
}

# The rehearsal runs as root.
sudo() {
  "$@"
}

export -f await fail has_ended start_service systemctl sudo
