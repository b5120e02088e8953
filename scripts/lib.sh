# Functions that all scripts in this folder use: find a JDK and Maven, build what is missing or outdated, and start the JVM.
# In an installed package, the scripts are in bin/ and the jars in lib/. Nothing is built there, and a JRE is enough.
# All logic of Balsa itself is in Java. Works with bash 3.2.

MIN_JDK=25
MIN_MAVEN=3.10
GET_JDK="install one that has javac: sdk install java 25-tem, or https://adoptium.net, and set JAVA_HOME"
GET_JRE="install it: sdk install java 25-tem, or https://adoptium.net, and set JAVA_HOME"
GET_MAVEN="install it: sdk install maven, or https://maven.apache.org/download.cgi"

# Flags that prevent warnings of Maven, JMH and the profiler.
QUIET_FLAGS="--sun-misc-unsafe-memory-access=allow --enable-native-access=ALL-UNNAMED"

# Agrona needs this package to access memory.
OPENED_PACKAGE=java.base/jdk.internal.misc=ALL-UNNAMED

case $OSTYPE in
  msys* | cygwin*) echo "$(basename "$0"): on Windows, the scripts need WSL: found=$OSTYPE; the libraries also build with mvn alone" >&2 && exit 2 ;;
esac

SCRIPTS=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
BALSA_HOME=${SCRIPTS%/*}

# die MESSAGE: prints one line on standard error, and exits.
die() {
  printf '%s: %s\n' "$(basename "$0")" "$1" >&2
  exit "${BAD_SETUP:-2}"
}

# Java cannot handle non-ASCII paths and text with the locale C, which is usual in containers and under cron.
# Java also falls back to C if one of the named locales is not installed. `locale` then prints a warning.
case $(locale charmap 2>&1) in
  UTF-8) ;;
  *) ! locale -a 2>/dev/null | grep -qix 'C\.utf-\{0,1\}8' || export LC_ALL=C.UTF-8 ;;
esac

# Java separates the paths of a class path with colons. If the path of the checkout contains a colon, use a link to the checkout.
case $BALSA_HOME in
  *:*)
    links=${TMPDIR:-/tmp}/balsa-$(id -u)
    mkdir -p -m 700 "$links" && [ -O "$links" ] || die "the folder for a link to the checkout is not usable: folder=$links; set TMPDIR to a folder of your own"
    links=$links/$(printf '%s' "$BALSA_HOME" | cksum | cut -d ' ' -f 1)
    ln -sfn "$BALSA_HOME" "$links" || die "the checkout cannot be linked: link=$links"
    BALSA_HOME=$links
    ;;
esac

# is_package: returns whether the scripts belong to an installed package, not to a checkout.
is_package() {
  [ -f "$BALSA_HOME/lib/balsa.jar" ]
}

# jdk_major HOME: prints the feature version (such as 25) of the JDK in HOME. Fails if there is none. In a package, a JRE counts as well.
jdk_major() {
  [ -x "$1/bin/java" ] && { [ -x "$1/bin/javac" ] || is_package; } || return 1
  local line version=
  if [ -r "$1/release" ]; then
    while read -r line; do
      case $line in JAVA_VERSION=\"*) version=${line#*\"} ;; esac
    done <"$1/release"
  fi
  [ -n "$version" ] || version=$("$1/bin/java" -version 2>&1 | sed -n 's/.* version "\([^"]*\)".*/\1/p')
  version=${version#1.} # Java 8 called itself 1.8
  version=${version%%[!0-9]*}
  [ -n "$version" ] && printf '%s\n' "$version"
}

# home_of_path_java: prints the home of the JDK on the PATH. Fails if there is none.
home_of_path_java() {
  local tool
  tool=$(command -v javac || command -v java) || return 1
  while [ -L "$tool" ]; do
    local target
    target=$(readlink "$tool")
    case $target in
      /*) tool=$target ;;
      *) tool=${tool%/*}/$target ;;
    esac
  done
  (cd "${tool%/*}/.." && pwd)
}

# find_jdk: sets JAVA_HOME and JDK_MAJOR. Without JAVA_HOME, takes the JDK on the PATH.
find_jdk() {
  local kind=JDK advice=$GET_JDK
  if is_package; then kind=Java advice=$GET_JRE; fi
  [ -n "${JAVA_HOME:-}" ] || JAVA_HOME=$(home_of_path_java) || die "no $kind found, Balsa needs $kind $MIN_JDK or later; $advice"
  JDK_MAJOR=$(jdk_major "$JAVA_HOME") || die "no $kind in $JAVA_HOME, Balsa needs $kind $MIN_JDK or later; $advice"
  [ "$JDK_MAJOR" -ge "$MIN_JDK" ] || die "$kind $JDK_MAJOR in $JAVA_HOME is too old, Balsa needs $kind $MIN_JDK or later; $advice"
  export JAVA_HOME
}

# find_maven: sets MAVEN to a suitable mvn. Call find_jdk first.
find_maven() {
  MAVEN=$(command -v mvn || true)
  [ -n "$MAVEN" ] || MAVEN=${MAVEN_HOME:-/nonexistent}/bin/mvn
  [ -x "$MAVEN" ] || die "no Maven found, the first build needs Maven $MIN_MAVEN or later; $GET_MAVEN"
  export MAVEN_OPTS="${MAVEN_OPTS:-} $QUIET_FLAGS"
  local said version major minor
  said=$("$MAVEN" -version 2>&1) || true
  version=$(printf '%s\n' "$said" | sed -n 's/.*Apache Maven \([0-9][0-9.]*\).*/\1/p' | head -n 1)
  [ -n "$version" ] || die "$MAVEN -version fails: $(printf '%s' "$said" | head -n 1)"
  major=${version%%.*}
  minor=${version#*.}
  minor=${minor%%.*}
  if [ "$major" -lt "${MIN_MAVEN%.*}" ] || { [ "$major" -eq "${MIN_MAVEN%.*}" ] && [ "$minor" -lt "${MIN_MAVEN#*.}" ]; }; then
    die "Maven $version in $MAVEN is too old, Balsa needs Maven $MIN_MAVEN or later; $GET_MAVEN"
  fi
}

# run_maven ARGUMENT...: runs Maven on the checkout, with the array BUILD_OPTIONS. Removes colour codes, which Maven prints even if the output is not a terminal.
run_maven() {
  local status=0
  # Run in /, because some plugins create relative paths, and the current folder may contain a colon.
  (cd / && exec "$MAVEN" -f "$BALSA_HOME/pom.xml" -B -ntp -q ${BUILD_OPTIONS[@]+"${BUILD_OPTIONS[@]}"} "$@" 9>&- 2>&1) | sed $'s/\033\\[[0-9;]*m//g' >&2 || status=$?
  # After Ctrl-C, Java exits with 130 and is not killed by the signal. So bash would continue, and report a failed build.
  [ "$status" -ne 130 ] || exit 130
  return "$status"
}

# exit_after_build STATUS: exits after a build that has failed, or that was interrupted, which is status 130.
exit_after_build() {
  [ "$1" -ne 130 ] || exit 130
  exit "${BAD_SETUP:-2}"
}

# is_whole JAR: returns whether the jar is complete. An interrupted build leaves a jar without its end.
is_whole() {
  local mark
  read -r -n 4 mark < <(tail -c 22 "$1" 2>/dev/null) && [ "$mark" = $'PK\005\006' ]
}

# modules_for SCOPES MODULE...: prints the folders of these modules, and of all that they need. The module balsa-NAME is in a folder NAME.
# With the SCOPES "main", what only tests need is left out; with "all", it is not.
modules_for() (
  cd "$BALSA_HOME" || exit
  local pom poms=()
  for pom in {*,*/*,*/*/*}/pom.xml; do [ ! -f "$pom" ] || poms+=("$pom"); done
  awk -v scopes="$1" -v wanted="${*:2}" '
    function folder_of(pom) { sub(/\/pom\.xml$/, "", pom); return pom }
    BEGIN { for (at = ARGC - 1; at > 0; at--) { name = folder_of(ARGV[at]); sub(/.*\//, "", name); folder[name] = folder_of(ARGV[at]) } }
    /<scope>test</ && scopes == "main" { delete needs[last] }
    { last = "" }
    /<artifactId>(balsa-|versus<)/ { sub(/.*<artifactId>(balsa-)?/, ""); sub(/<.*/, ""); sub(/^versus$/, "compare"); needs[last = folder_of(FILENAME) " " $0] }
    END {
      for (count = split(wanted, queue, " "); done < count; ) {
        if (seen[module = queue[++done]]++) continue
        print module
        for (name in folder) if ((module " " name) in needs) queue[++count] = folder[name]
      }
    }' ${poms[@]+"${poms[@]}"} </dev/null
)

# is_stale JAR: returns whether JAR is missing, incomplete, or older than a source file of its module or of one that this module needs.
is_stale() {
  local jar=$BALSA_HOME/$1 module sources=("$BALSA_HOME"/.mvn/*/pom.xml)
  is_whole "$jar" || return 0
  for module in $(modules_for main "${1%/target/*}") .; do
    sources+=("$BALSA_HOME/$module/pom.xml" "$BALSA_HOME/$module"/src/{main,fixtures})
  done
  [ -n "$(find "${sources[@]}" -newer "$jar" 2>/dev/null)" ]
}

make_target() {
  mkdir -p "$BALSA_HOME/target" && [ -w "$BALSA_HOME/target" ] ||
    die "the build folder is not writable: folder=$BALSA_HOME/target, user=$(id -un); make it writable for this user, or use your own checkout"
}

# build JAR: builds JAR if it is stale. If two scripts start at the same time, only one builds, provided that the system has flock.
# A package contains its jars.
build() {
  ! is_package || return 0
  is_stale "$@" || return 0
  find_maven
  make_target
  (
    if command -v flock >/dev/null; then
      flock 9
      is_stale "$@" || exit 0
    fi
    local jar=$1 module
    for module in $(modules_for main "${jar%/target/*}"); do
      # Maven keeps its copy of a deleted resource. Deleting a file changes its folder.
      [ -z "$(find "$BALSA_HOME/$module/src/main/resources" -type d -newer "$BALSA_HOME/$jar" 2>/dev/null)" ] || rm -rf "$BALSA_HOME/$module/target/classes"
    done
    printf 'building %s (up to a minute on two idle cores, longer the first time: Maven downloads what it needs) ...\n' "$jar" >&2
    run_maven -pl "${jar%/target/*}" -am package -Dmaven.test.skip=true \
      || die "the build of $jar failed, see above; for the full output: cd '$BALSA_HOME' && mvn package"
  ) 9>"$BALSA_HOME/target/build.lock" || exit_after_build $?
}

# build_store ARGUMENT...: builds the jar with the key-value store, and sets STORE_JAR. If an argument asks for the gateway for clients of
# etcd, uses the jar that contains it, and also does so later.
build_store() {
  local argument gateway=extensions/etcd/target/balsa.jar
  STORE_JAR=core/target/balsa.jar
  ! [ -f "$BALSA_HOME/$gateway" ] || STORE_JAR=$gateway
  for argument; do
    case $argument in --etcd | etcd.*=*) STORE_JAR=$gateway ;; esac
  done
  build "$STORE_JAR"
}

# are_tests_stale MODULE: returns whether a source file that the tests of the module need has changed since they were compiled.
are_tests_stale() {
  local list=$BALSA_HOME/$1/target/test-classpath.txt newer module sources=("$BALSA_HOME"/{,.mvn/*/}pom.xml)
  [ -f "$list" ] || return 0
  for module in $(modules_for all "$1"); do sources+=("$BALSA_HOME/$module"/{pom.xml,src}); done
  newer=$(find "${sources[@]}" -newer "$list" 2>/dev/null | head -n 1)
  [ -n "$newer" ]
}

# print_help NAME [ARGUMENT...]: if the first argument asks for help, prints the help of a program and exits. For programs that are
# compiled with the tests, so that their help needs no build.
print_help() {
  case ${2:-} in
    --help | -h) exec cat "$(find "$BALSA_HOME"/{*,*/*}/src -path "*/resources/help/$1.txt" 2>/dev/null)" ;;
  esac
}

# build_tests MODULE: compiles a module and its tests if they are stale, and sets TEST_CLASSPATH.
build_tests() {
  if are_tests_stale "$@"; then
    find_maven
    make_target
    (
      if command -v flock >/dev/null; then
        flock 9
        are_tests_stale "$@" || exit 0
      fi
      printf 'compiling the tests of %s (up to two minutes on two idle cores, longer the first time: Maven downloads what it needs) ...\n' "$1" >&2
      run_maven -pl "$1" -am process-test-classes \
        || die "the tests of $1 do not compile, see above; for the full output: cd '$BALSA_HOME' && mvn verify"
    ) 9>"$BALSA_HOME/target/build.lock" || exit_after_build $?
  fi
  TEST_CLASSPATH=$(cat "$BALSA_HOME/$1/target/test-classpath.txt")
}

# build_faults: compiles the fault runs, and sets TEST_CLASSPATH and JVM_FLAGS.
build_faults() {
  build_tests bench/faults
  JVM_FLAGS="-XX:+UseSerialGC -XX:TieredStopAtLevel=1 $QUIET_FLAGS"
}

# pass_columns NAME: if the output is a terminal, adds its width to JVM_FLAGS as the system property NAME.
pass_columns() {
  local size
  if [ -t 1 ] && size=$(stty size 2>/dev/null </dev/tty) && [ "${size#* }" -gt 0 ]; then
    JVM_FLAGS="$JVM_FLAGS -D$1=${size#* }"
  fi
}

# check_java: exits with the JVM's message if the JVM cannot start. Needed by programs whose exit code 1 is a verdict, because a JVM
# that cannot start also exits with 1.
check_java() {
  local said
  # shellcheck disable=SC2086 # several words are meant
  said=$("$JAVA_HOME/bin/java" ${JVM_FLAGS:-} -version 2>&1) ||
    die "Java does not start: JAVA_HOME=$JAVA_HOME, said=$(printf '%s' "$said" | head -n 3 | tr '\n' ' ')"
}

# find_jar JAR: sets JAR to the path of this jar in the checkout or the package.
find_jar() {
  JAR=$BALSA_HOME/$1
  ! is_package || JAR=$BALSA_HOME/lib/${1##*/}
}

# open_cache: sets CACHE to the folder of the class archives, and creates it. Fails if another user could put code there.
open_cache() {
  CACHE=${XDG_CACHE_HOME:-${HOME:+$HOME/.cache}}
  CACHE=${BALSA_CACHE:-${CACHE:+$CACHE/balsa}}
  case $CACHE in '' | [!/]* | *:*) return 1 ;; esac
  # Under sudo, HOME may belong to another user, who could not use folders of root.
  [ -n "${BALSA_CACHE:-}" ] || [ -O "${XDG_CACHE_HOME:-$HOME}" ] || return 1
  [ -d "$CACHE" ] || (umask 077 && mkdir -p "$CACHE" 2>/dev/null) || return 1
  # Another user who controls a link or a parent folder could replace the folder after this check.
  local path parents=()
  ! [ -L "${CACHE%/}" ] && path=$(cd -P "$CACHE" 2>/dev/null && pwd) && [[ $path != *:* ]] || return 1
  CACHE=$path
  while [ -n "$path" ]; do
    path=${path%/*}
    parents+=("${path:-/}")
  done
  [ -z "$(find "${parents[@]}" -prune \( ! -user "$EUID" ! -user 0 -o \
    ! -perm -1000 \( -perm -002 -o -perm -020 ! -group "${GROUPS[0]}" \) \) 2>&1)" ] &&
    [ -n "$(find "$CACHE" -prune -type d -user "$EUID" ! -perm -020 ! -perm -002 2>/dev/null)" ]
}

# find_cached JAR: sets CACHED to the entry of the cache for this jar and this Java. Fails if there is none. An entry has a copy of the
# jar, and the archive for that copy. Jars are compared by content, because reproducible builds give different jars the same time.
find_cached() {
  local built_by
  JAVA_BUILD=
  read -r -d '' JAVA_BUILD 2>/dev/null <"$JAVA_HOME/release" || true
  # An archive contains the path of its jar, so it does not fit after a move.
  JAVA_BUILD=$CACHE$JAVA_HOME$JAVA_BUILD
  for CACHED in "$CACHE"/classes.??????; do
    built_by=
    read -r -d '' built_by 2>/dev/null <"$CACHED/java" || true
    ! [ "$CACHED/java" -nt "$JAVA_HOME/bin/java" ] && ! [ "$CACHED/java" -ot "$JAVA_HOME/bin/java" ] || continue
    if [ "$built_by" = "$JAVA_BUILD" ] && [ -s "$CACHED/classes.jsa" ] && cmp -s "$1" "$CACHED/balsa.jar" 2>/dev/null; then
      return 0
    fi
  done
  return 1
}

# has_little_memory ROOT [MIB]: reads control groups in the format of /proc/self/cgroup. Returns whether one of them, or a group above, has less
# than MIB, by default 2 GiB. The groups are mounted at ROOT.
has_little_memory() {
  local group file limit
  while IFS=: read -r _ _ group; do
    group=$group/
    while [[ $group == */* ]]; do
      group=${group%/*}
      for file in "$1$group/memory.max" "$1/memory$group/memory.limit_in_bytes"; do
        ! { read -r limit <"$file" && [ "$limit" -lt $((${2:-2048} << 20)) ]; } 2>/dev/null || return 0
      done
    done
  done
  return 1
}

# container_below MIB: returns whether the control groups of this process allow less memory.
container_below() {
  [ -r /proc/self/cgroup ] && has_little_memory /sys/fs/cgroup "$1" </proc/self/cgroup
}

# A server checks its memory itself, but in a tiny container Linux kills Java before that.
warn_of_tiny_container() {
  ! container_below 96 || echo "warning: the container has less than 96 MiB of memory, so Linux may kill Java at its start; give it more memory" >&2
}

# fill_cache JAR: runs scripts/cache in the background. The mark of an attempt stays unless it succeeds. So only one of several
# concurrent scripts tries, and an attempt that has failed or was killed is repeated only after half an hour.
fill_cache() {
  (
    # A caller that reads a pipe to its end, or has passed on a lock, must not wait for this process.
    for descriptor in /dev/fd/*; do
      [ "${descriptor##*/}" -le 2 ] || eval "exec ${descriptor##*/}>&-"
    done
    # In a small container or service, the extra memory could get the node killed.
    if has_little_memory /sys/fs/cgroup </proc/self/cgroup; then exit; fi
    find "$CACHE/classes-attempt" -prune -mmin +30 -exec rmdir {} + || true
    mkdir "$CACHE/classes-attempt" || exit
    nice -n 19 "$SCRIPTS/cache" "$1" &
  ) </dev/null >/dev/null 2>&1 || true
}

# run_cached JAR MAIN [ARGUMENT...]: like run_java, with the class archive of the jar. A missing archive is created for later calls.
run_cached() {
  # These flags choose another archive, or make this one unusable. ClassArchive has the same rules for the nodes of scripts/cluster.
  local conflict='Archive|AOT|-Xshare:[od]|UseZGC|-UseCompressed|CompactObject' quiet='-Xlog:cds*=off,aot*=off'
  [[ ! "$JVM_FLAGS ${JDK_JAVA_OPTIONS:-} ${JAVA_TOOL_OPTIONS:-} ${_JAVA_OPTIONS:-}" =~ $conflict ]] && open_cache || run_java "$@"
  find_jar "$1"
  find_cached "$JAR" || { fill_cache "$JAR" && run_java "$@"; }
  shift
  # The jar itself follows its copy, so the cache may be deleted at any time.
  run_classes "$CACHED/balsa.jar:$JAR" -XX:SharedArchiveFile="$CACHED/classes.jsa" "$quiet" -Dbalsa.classes="$CACHED" "$@"
}

# run_java JAR MAIN [ARGUMENT...]: replaces this process with the JVM, so that the program receives signals and sets the exit code.
# JVM_FLAGS contains the script's own flags. Users can add flags in JDK_JAVA_OPTIONS.
run_java() {
  find_jar "$1"
  shift
  run_classes "$JAR" "$@"
}

# run_classes CLASSPATH [JVM_FLAG...] MAIN [ARGUMENT...]: like run_java, for classes that are not in a jar.
run_classes() {
  local classpath=$1
  shift
  # shellcheck disable=SC2086 # several words are meant
  set -- ${JVM_FLAGS:-} -Dbalsa.home="$BALSA_HOME" -cp "$classpath" "$@"
  exec "$JAVA_HOME/bin/java" --add-opens "$OPENED_PACKAGE" "$@"
}
