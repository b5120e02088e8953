# What .ci/quick, .ci/run and .ci/full share: they run stages, judge the reports of the tests, and print a summary.
# The stage NAME is the function stage_NAME. It reports a failure by its status, because `set -e` has no effect in it.
. scripts/lib.sh
. .ci/programs.sh
. .ci/changes.sh

# Ends only a command that hangs. A slow machine must not reach this limit.
LIMIT=(timeout --foreground 45m)
LOGS=target/ci
# Seeds and the rotation of the checks follow from the commit, so a failure can be repeated.
COMMIT=$(git rev-parse -q --verify HEAD 2>/dev/null || echo 1)
SEED=$((16#${COMMIT:0:7}))
# Whether a test may skip itself because the machine lacks something.
MAY_SKIP=yes
# On a build server, missing conformance files fail their tests.
[[ ! -d ../shared/conformance && ${CI:-} != true ]] || export BALSA_CONFORMANCE=${BALSA_CONFORMANCE:-$PWD/../shared/conformance}
built='' remarks='' classes='*' only=''
passed_tests=0 failed_tests=0 skipped_tests=0

# remark TEXT: adds lines to the summary, if there are any.
remark() {
  [ -z "$1" ] || remarks+=$(awk 'NF && ++n <= 20 { print substr($0, 1, 220) } END { if (n > 20) print "and " n - 20 " more" }' <<<"$1")$'\n'
}

# maven ARGUMENT...: Maven continues after a failed test, so that the tests of later modules run, too. So its output decides the status.
# Surefire points to the individual results after any failure, also if a JVM has crashed or timed out.
maven() {
  local arguments=$*
  echo "mvn ${arguments:0:300}"
  "${LIMIT[@]}" "$MAVEN" -B -ntp -Ppeers -Dmaven.test.failure.ignore ${browser:+"-Dbalsa.browser=$browser"} "$@" 2>&1 | tee "$LOGS/maven.log" &&
    ! grep -qE '\[ERROR\] (Failed to execute goal|Tests run:)|for the individual test results' "$LOGS/maven.log"
}

# Prints the reports that the last maven_tests has written: a row "class FILE SECONDS TESTS FAILED SKIPPED" for each class, a row
# "test FILE METHOD SECONDS" for each test, and a row "lacks TEST: REASON" for each skipped test.
read_reports() {
  find ./{*,*/*,*/*/*}/target/surefire-reports -name 'TEST-*.xml' -newer "$LOGS/tests-began" -exec awk '
    function value(name) { return match($0, " " name "=\"[^\"]*") ? substr($0, RSTART + length(name) + 3, RLENGTH - length(name) - 3) : "" }
    function seconds(    text) { text = value("time"); gsub(/,/, "", text); return text }
    /^<testsuite / {
      module = FILENAME; sub(/^\.\//, "", module); sub(/\/target\/.*/, "", module); sub(/^bench\/peers.*/, "bench/peers", module)
      class = value("name"); sub(/\$.*/, "", class); file = class; gsub(/\./, "/", file); sub(/.*\./, "", class)
      file = module "/src/test/java/" file ".java"
      print "class", file, seconds(), value("tests"), value("failures") + value("errors"), value("skipped")
      # Surefire does not report a factory of tests that has skipped itself.
      if (value("tests") == 0) print "lacks", class ": no test has run"
    }
    /^  <testcase / { method = test = value("name"); sub(/[^A-Za-z0-9_].*/, "", method); print "test", file, method, seconds() }
    /^    <skipped/ {
      reason = value("message")
      if (reason == "") { reason = $0; sub(/.*CDATA\[[^ ]* */, "", reason) }
      print "lacks", class "." test ": " reason
    }' {} + 2>/dev/null || true
}

# judge_tests CLASSES: counts the tests. Fails if one of these classes has no report, or if a test was skipped and must not be.
judge_tests() {
  local reports=$LOGS/$stage.tests all failed skipped lacking absent
  read_reports >"$reports"
  read -r all failed skipped < <(awk '$1 == "class" { a += $4; f += $5; s += $6 } END { print a + 0, f + 0, s + 0 }' "$reports")
  passed_tests=$((passed_tests + all - failed - skipped)) failed_tests=$((failed_tests + failed)) skipped_tests=$((skipped_tests + skipped))
  lacking=$(sed -n "s/^lacks /$stage: skipped /p" "$reports")
  absent=$(grep -vxFf <(awk '$1 == "class" { print $2 }' "$reports") <<<"$1" | sed -n "s/^./$stage: did not run &/p")
  remark "$lacking" && remark "$absent"
  [ "$all" -gt 0 ] && [ "$failed" -eq 0 ] && [ -z "$absent" ] && [[ -n $MAY_SKIP || -z $lacking ]]
}

# maven_tests CLASSES ARGUMENT...: runs Maven with a goal that tests. CLASSES are the files of the classes that must run, one a line.
maven_tests() {
  local status=0
  install_test_programs
  touch "$LOGS/tests-began"
  maven "${@:2}" || status=1
  judge_tests "$1" && return "$status"
}

# forget_classes FOLDER...: Error Prone sees only the code that is compiled now. The class paths tell scripts that the classes are there.
forget_classes() {
  for folder; do rm -rf "$folder"/target/{,test-}{classes,classpath.txt}; done
}

# verify ARGUMENT...: `mvn verify` with Error Prone and NullAway. The adapters of other systems are only compiled.
verify() {
  built=yes
  maven_tests '' verify -Panalysis,-checks,idle-peers -Dcheckstyle.skip --fail-at-end "$@" && return
  # If only the analysis has rejected the code, the tests can still run.
  ! grep -q 'COMPILATION ERROR' "$LOGS/maven.log" || maven_tests '' verify -P-checks,idle-peers --fail-at-end "$@"
  return 1
}

# need_build ARGUMENT...: builds once for a run; if `only` is set, just those modules.
need_build() {
  [ -n "$built" ] || { maven -q package -P-checks -DskipTests ${only:+-pl "$only" -am} "$@" && built=yes; }
}

# run_tests CLASSES ARGUMENT...: runs compiled test classes, which are given as files. jar:jar tells each module where the jars of the
# others are.
run_tests() {
  [ -n "$1" ] || { echo "a stage has no tests to run: stage=$stage" >&2 && return 1; }
  need_build && maven_tests "$1" jar:jar surefire:test "${@:2}" "$(naming "$1")"
}

naming() {
  echo "-Dtest=$(sed 's|.*/src/test/java/||; s|\.java$||' <<<"$1" | paste -sd , -)"
}

# run_long_tests CLASSES ARGUMENT...: like run_tests, with all their cases.
run_long_tests() {
  run_tests "$1" -Dbalsa.thorough=true "${@:2}"
}

# simulate ARGUMENTS...: runs one simulator for each string of arguments, all at the same time. A simulator is one thread, and its result
# does not depend on the load of the machine.
simulate() {
  local arguments pids=() pid status=0
  need_build || return 1
  # Background jobs ignore Ctrl-C. Only running jobs get the signal: the id of an ended one may belong to another process.
  trap 'kill $(jobs -pr) 2>/dev/null' EXIT
  for arguments; do
    echo "started: scripts/simulate ${arguments:0:300}"
    "${LIMIT[@]}" scripts/simulate $arguments > >(tee "$LOGS/$stage-${#pids[@]}.log" 8>&-) 2>&1 &
    pids+=($!)
  done
  for pid in "${pids[@]}"; do wait "$pid" || status=1; done
  trap - EXIT
  return "$status"
}

# path_pattern NAMES: prints a regular expression for the paths of the Java files with these names. A name may contain *.
path_pattern() {
  echo ".*/($(sed 's/\*/.*/g' <<<"$1" | paste -sd '|' -))\\.java"
}

# The stages format and style check the Java files whose names are in the variable `classes`.
lint() {
  is_idle "$classes" "no Java file has changed" || maven -q --fail-never ${only:+-pl "$only"} "$@"
}

stage_format() { lint "spotless:${FORMAT_GOAL:-check}" "-DspotlessFiles=$(path_pattern "$classes")"; }
stage_style() { lint -Panalysis checkstyle:check@style "-Dcheckstyle.includes=$(sed 's|.*|**/&.java|' <<<"$classes" | paste -sd , -)"; }

# is_idle WORK REASON: if a stage has no work, sets its verdict and succeeds.
is_idle() {
  [ -z "$1" ] && verdict="not needed: $2"
}

# Nothing on the commit path allocates.
stage_allocation() {
  need_build && "${LIMIT[@]}" scripts/bench alloc --brief --iteration-ms 100
}

stage_javadoc() {
  need_build && maven -q -pl core -am jar:jar javadoc:javadoc
}

# The jar of each module has the licence, and the package runs without a JDK. A jar stores the names of its files as plain text.
stage_package() {
  local bare
  need_build || return
  # bench/peers only lists modules. The empty jar that jar:jar makes for it is not shipped.
  bare=$(find ./{*,*/*}/target -maxdepth 1 -name '*.jar' ! -name '*-javadoc.jar' ! -path './bench/peers/*' \
    -exec grep -L META-INF/LICENSE {} + 2>/dev/null)
  [ -z "$bare" ] || { echo "a jar lacks META-INF/LICENSE: jars=${bare//$'\n'/,}; check project.home in its POM" >&2 && return 1; }
  "${LIMIT[@]}" dist/try
}

# choose_stages ALL [NAME...]: sets STAGES to the named stages, or else to all. A name also stands for the stages NAME-*.
choose_stages() {
  local all=$1 name stage found
  shift
  STAGES=
  for name in "${@:-}"; do
    case $name in --help | -h) printf '%s\n\nstages: %s\n' "$USAGE" "$all" | fold -s -w 140 && exit ;; esac
    found=
    for stage in $all; do
      [[ $# -gt 0 && $stage != "$name" && $stage != "$name"-* ]] || found+=" $stage"
    done
    [ -n "$found" ] || die "no such stage: stage=$name; usage: $0 [STAGE...], with the stages $all"
    STAGES+=$found
  done
}

# A stage may set `verdict`. A script may replace this function.
run_stage() { "stage_$stage"; }

# Two runs would overwrite each other's classes and logs. The programs of a run inherit the lock, so it outlasts a killed script.
lock_checkout() {
  mkdir -p "$LOGS"
  exec 8>"$LOGS/lock"
  ! command -v flock >/dev/null || flock -n 8 ||
    die "another check uses this checkout: folder=$PWD; wait for it, or end the processes that fuser $LOGS/lock lists"
}

# Runs the STAGES. Continues after a failure, so that one run reports as much as possible.
run_stages() {
  local stage began verdict red='' times=''
  # After Ctrl-C, Java exits with a status, so bash would continue with the next stage.
  trap 'exit 130' INT
  for stage in $STAGES; do
    printf '\n=== %s\n' "$stage"
    began=$SECONDS verdict=passed
    run_stage || verdict=FAILED red+=" $stage"
    times+=$(printf '\n%-17s %5d s  %s' "$stage" $((SECONDS - began)) "$verdict")
    echo && echo "=== ${times##*$'\n'}" | tr -s ' '
  done

  echo
  echo "commit   $(git describe --always --dirty 2>/dev/null || echo unknown)${CHANGE_TITLE:+, $CHANGE_TITLE}"
  echo "jdk      $JDK_MAJOR ($JAVA_HOME)"
  [ "$has_test_programs" != yes ] || printf 'etcd     %s\nbrowser  %s\n' "$(etcd_on_path)" "${browser:-none}"
  printf '%s\n%-17s %5d s\n\n%s' "$times" total "$SECONDS" "${remarks:+$remarks$'\n'}"
  if [ -z "$red" ]; then echo "result: GREEN"; else echo "result: RED; repeat with: ${CHANGE_TITLE:+${BASE:+BASE=$BASE }}$0$red"; fi
  echo "tests: $passed_tests passed, $failed_tests failed, $skipped_tests skipped"
  [ -z "$red" ]
}
