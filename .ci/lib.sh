# What .ci/run and .ci/full share: they install what a fresh machine lacks, run stages, and print a summary.
# The stage NAME is the function stage_NAME. It reports a failure by its status, because `set -e` has no effect in it.
. scripts/lib.sh

# Ends only a command that hangs. A slow machine must not reach this limit.
LIMIT=(timeout --foreground 60m)
LOGS=target/ci
# Seeds and the rotating share of the checks follow from the commit, so a failure can be repeated.
COMMIT=$(git rev-parse HEAD 2>/dev/null || echo 1)
SEED=$((16#${COMMIT:0:7}))
built=

as_root() {
  if [ "$(id -u)" -eq 0 ]; then "$@"; else sudo "$@"; fi
}

# Not every release of a distribution has every JDK: the first that can be had will do.
install() {
  command -v apt-get >/dev/null || return 0
  as_root apt-get update -qq
  local package
  for package; do
    if as_root env DEBIAN_FRONTEND=noninteractive apt-get install -y -qq "$package" >/dev/null; then
      echo "installed $package"
      return 0
    fi
  done
}

# Prints the first browser that opens a page: a command may only say how to install one, or start one that may not read temporary files.
find_browser() {
  local name page found=1
  page=$(mktemp -d)/page.html
  echo '<p>seen</p>' >"$page"
  for name in chromium chromium-browser google-chrome google-chrome-stable; do
    if timeout 60 "$name" --headless --no-sandbox --disable-gpu --dump-dom "file://$page" 2>/dev/null | grep seen >/dev/null; then
      echo "$name"
      found=0
      break
    fi
  done
  rm -r "$(dirname "$page")"
  return "$found"
}

# Puts the programs of a package on the path. They are unpacked and not installed: the package would start a service.
unpack() {
  local place=target/$1
  if [ ! -d "$place/usr" ]; then
    command -v apt-get >/dev/null || return 1
    rm -rf "$place" && mkdir -p "$place"
    as_root apt-get update -qq
    (cd "$place" && apt-get download -qq "$1" && dpkg-deb -x "$1"_*.deb .) >/dev/null 2>&1 || return 1
  fi
  PATH=$PATH:$PWD/$place/usr/bin:$PWD/$place/usr/sbin
}

# Puts the etcd whose version the gateway reports first on the path, if a suite of this machine's Debian mirror has it. A later version is
# not taken: its changes must not fail a commit that has nothing to do with them.
unpack_reference_etcd() {
  local version place mirror suite found
  version=$(sed -n 's/.* VERSION = "\(.*\)";/\1/p' etcd/src/main/java/io/balsa/etcd/MaintenanceService.java)
  place=$PWD/target/etcd-$version
  local apt=(-qq -o "Dir::Etc::SourceList=$place/sources.list" -o "Dir::Etc::SourceParts=$place/none" -o "Dir::State::Lists=$place/lists"
    -o "Dir::Cache=$place/cache" -o Acquire::Languages=none)
  # shellcheck disable=SC2016 # apt expands it
  mirror=$(apt-get indextargets --no-release-info --format '$(REPO_URI)' 2>/dev/null | grep '/debian/$' | sed -n 1p) || return 1
  for suite in unstable testing stable; do
    [ ! -x "$place/usr/bin/etcd" ] || break
    (
      mkdir -p "$place"/{lists/partial,cache,none} && cd "$place" &&
        echo "deb [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] $mirror $suite main" >sources.list &&
        timeout 300 apt-get "${apt[@]}" update &&
        found=$(apt-cache "${apt[@]}" madison etcd-server | awk -v wanted="$version-" 'index($3, wanted) == 1 { v = $3 } END { print v }') &&
        [ -n "$found" ] && timeout 300 apt-get "${apt[@]}" download "etcd-server=$found" "etcd-client=$found" &&
        dpkg-deb -x etcd-client_*.deb . && dpkg-deb -x etcd-server_*.deb .
    ) >/dev/null 2>&1 || true
  done
  rm -rf "$place"/{lists,cache,*.deb}
  # A later build may need a newer C library.
  "$place/usr/bin/etcd" --version >/dev/null 2>&1 && PATH=$place/usr/bin:$PATH
}

# Puts a program of conda-forge on the path, if this machine has micromamba.
from_conda() {
  local place=$PWD/target/conda-$1
  [ -x "$place/bin/$1" ] || timeout 600 micromamba create -q -y -p "$place" -c conda-forge "$1" >/dev/null 2>&1 || return 1
  PATH=$PATH:$place/bin
}

install_missing() {
  (find_jdk) 2>/dev/null || install openjdk-17-jdk-headless openjdk-21-jdk-headless openjdk-25-jdk-headless
  command -v mvn >/dev/null || install maven
  browser=$(find_browser || true)
  if [ -z "$browser" ] && command -v apt-get >/dev/null; then
    install chromium chromium-browser || true
    browser=$(find_browser || true)
  fi
  unpack_reference_etcd || echo "the reference version of etcd is not available: the tests use the etcd of this system"
  command -v etcd >/dev/null || unpack etcd-server || echo "no etcd: neither its adapter nor the comparison with it is tested"
  command -v etcdctl >/dev/null || unpack etcd-client || echo "no etcdctl: snapshots for etcd are not tested"
  command -v protoc >/dev/null || install protobuf-compiler
  command -v go >/dev/null || install golang-go
  [ -d /usr/share/gocode/src/go.etcd.io/etcd ] || install golang-etcd-server-dev
  [ -d /usr/share/gocode/src/go.etcd.io/etcd/version ] || echo "no source of etcd 3.4: groups with etcd's Raft are not tested"
  if [ "$(id -u)" = 0 ]; then
    command -v ssh >/dev/null || install openssh-client
    command -v ip >/dev/null || install iproute2
    command -v sshd >/dev/null || { install libwrap0 && unpack openssh-server; } || echo "no sshd: runs on other hosts are not tested"
  fi
  command -v promtool >/dev/null || unpack prometheus || echo "no promtool: the alerts are not tested"
  command -v jq >/dev/null || install jq || echo "no jq: the comments of the GitHub action are not tested"
  command -v vmtouch >/dev/null || install vmtouch || echo "no vmtouch: the limit of a node's memory is not tested"
  command -v gradle >/dev/null || from_conda gradle || echo "no Gradle: comparisons of Gradle projects are not tested"
  find_jdk
  find_maven
}

# maven ARGUMENT...: Maven continues after a failed test, so that the tests of later modules run, too. So its output decides the status.
# Surefire points to the individual results after any failure, also if a JVM has crashed or timed out.
maven() {
  echo "mvn $*"
  "${LIMIT[@]}" "$MAVEN" -B -ntp -Ppeers -Dmaven.test.failure.ignore ${browser:+"-Dbalsa.browser=$browser"} "$@" 2>&1 | tee "$LOGS/maven.log" &&
    ! grep -qE '\[ERROR\] (Failed to execute goal|Tests run:)|for the individual test results' "$LOGS/maven.log"
}

# verify ARGUMENT...: `mvn verify` with Error Prone and NullAway. This is the only step that compiles.
verify() {
  # Error Prone sees only the code that is compiled now.
  rm -rf {*,peers/*}/target/{classes,test-classes}
  built=yes
  maven verify -Panalysis,-checks -Dcheckstyle.skip --fail-at-end "$@" && return
  # If only the analysis has rejected the code, the tests can still run.
  ! grep -q 'COMPILATION ERROR' "$LOGS/maven.log" || maven verify -P-checks --fail-at-end "$@"
  return 1
}

# Builds the project for a stage that runs alone.
need_build() {
  [ -n "$built" ] || { maven -q package -DskipTests && built=yes; }
}

# run_tests CLASSES ARGUMENT...: runs compiled tests with all their cases. jar:jar tells each module where the jars of the others are.
run_tests() {
  need_build &&
    maven jar:jar surefire:test -Dsurefire.failIfNoSpecifiedTests=false -Dbalsa.thorough=true "-Dtest=$1" "${@:2}"
}

# simulate ARGUMENTS...: runs one simulator for each string of arguments, all at the same time, and prints the output of each when it has
# ended. A simulator is one thread, and its result does not depend on the load of the machine. Returns the status of the first that failed.
simulate() {
  local arguments pids=() number failed=0 ended
  # Background jobs ignore Ctrl-C.
  trap 'kill $(jobs -p) 2>/dev/null' EXIT
  for arguments; do
    echo "started: scripts/simulate $arguments"
    # shellcheck disable=SC2086 # several words are meant
    "${LIMIT[@]}" scripts/simulate $arguments >"$LOGS/simulate-${#pids[@]}.log" 2>&1 &
    pids+=($!)
  done
  for number in "${!pids[@]}"; do
    ended=0
    wait "${pids[number]}" || ended=$?
    cat "$LOGS/simulate-$number.log"
    [ "$failed" -ne 0 ] || failed=$ended
  done
  trap - EXIT
  return "$failed"
}

stage_format() {
  maven -q --fail-never spotless:check
}

stage_style() {
  maven -q --fail-never -Panalysis checkstyle:check@style
}

# Nothing on the commit path allocates.
stage_allocation() {
  "${LIMIT[@]}" scripts/bench alloc --brief --iteration-ms 100
}

stage_javadoc() {
  need_build && maven -q -pl consensus,core jar:jar javadoc:javadoc
}

# The package runs without a JDK.
stage_package() {
  need_build && "${LIMIT[@]}" dist/try
}

# total ATTRIBUTE: adds up an attribute of the test reports. A class that has run twice counts once, with its last result.
total() {
  { cat {*,peers/*}/target/surefire-reports/TEST-*.xml 2>/dev/null || true; } |
    sed -n 's/^<testsuite .* '"$1"'="\([0-9]*\)".*/\1/p' | awk '{ sum += $1 } END { print sum + 0 }'
}

# run_stages ALL [STAGE...]: runs the named stages, or else all. Continues after a failure, so that one run reports as much as possible.
run_stages() {
  local all=$1 stage began verdict red= times failed
  shift
  for stage; do
    [[ " $all " == *" $stage "* ]] || die "no such stage: stage=$stage; usage: $0 [STAGE...], with the stages $all"
  done
  # After Ctrl-C, Java exits with a status, so bash would continue with the next stage.
  trap 'exit 130' INT
  install_missing
  mkdir -p "$LOGS"
  rm -rf {*,peers/*}/target/surefire-reports
  times=$(printf '%-11s %5d s' install "$SECONDS")
  for stage in ${*:-$all}; do
    printf '\n=== %s\n' "$stage"
    began=$SECONDS verdict=passed
    "stage_$stage" || verdict=FAILED red+=" $stage"
    times+=$(printf '\n%-11s %5d s  %s' "$stage" $((SECONDS - began)) "$verdict")
  done

  echo
  echo "commit   $(git describe --always --dirty 2>/dev/null || echo unknown)"
  echo "jdk      $JDK_MAJOR ($JAVA_HOME)"
  echo "etcd     $(etcd --version 2>/dev/null | sed -n '1s/.* //p')"
  echo "browser  ${browser:-none: no page was opened}"
  printf '\n%s\n%-11s %5d s\n\n' "$times" total "$SECONDS"
  if [ -z "$red" ]; then echo "result: GREEN"; else echo "result: RED; repeat with: $0$red"; fi
  failed=$(($(total failures) + $(total errors)))
  echo "tests: $(($(total tests) - failed - $(total skipped))) passed, $failed failed, $(total skipped) skipped"
  [ -z "$red" ]
}
