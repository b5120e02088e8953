# Functions that all scripts in this folder use: find a JDK and Maven, build what is missing or outdated, and start the JVM.
# In an installed package, the scripts are in bin/ and the jars in lib/. Nothing is built there, and a JRE is enough.
# All logic of Balsa itself is in Java. Works with bash 3.2.

MIN_JDK=17
MIN_MAVEN=3.8
GET_JDK="install one: apt-get install openjdk-17-jdk-headless, sdk install java 25-tem, or https://adoptium.net, and set JAVA_HOME"
GET_JRE="install it: apt-get install openjdk-17-jre-headless, or https://adoptium.net, and set JAVA_HOME"
GET_MAVEN="install it: apt-get install maven, sdk install maven, or https://maven.apache.org/download.cgi"

# Flags that prevent warnings of Maven, JMH and the profiler on JDK 24 and later. Cleared for older JDKs, which do not support them.
RECENT_FLAGS="--sun-misc-unsafe-memory-access=allow --enable-native-access=ALL-UNNAMED"

BALSA_HOME=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)

# die MESSAGE: prints one line on standard error, and exits.
die() {
  printf '%s: %s\n' "$(basename "$0")" "$1" >&2
  exit "${BAD_SETUP:-2}"
}

# Java cannot handle non-ASCII paths and text with the locale C, which is usual in containers and under cron.
case $(locale charmap 2>/dev/null) in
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

# jdk_major HOME: prints the feature version (17, 25) of the JDK in HOME. Fails if there is none. In a package, a JRE counts as well.
jdk_major() {
  [ -x "$1/bin/java" ] && { [ -x "$1/bin/javac" ] || is_package; } || return 1
  local version=
  [ -r "$1/release" ] && version=$(sed -n 's/^JAVA_VERSION="\(.*\)"/\1/p' "$1/release")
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
      *) tool=$(dirname "$tool")/$target ;;
    esac
  done
  (cd "$(dirname "$tool")/.." && pwd)
}

# find_jdk: sets JAVA_HOME and JDK_MAJOR to the first suitable JDK. Searches JAVA_HOME, the PATH, then the usual folders.
find_jdk() {
  local home major seen=
  for home in "${JAVA_HOME:-}" "$(home_of_path_java)" /usr/lib/jvm/* "${HOME:-}"/.sdkman/candidates/java/* \
    /Library/Java/JavaVirtualMachines/*/Contents/Home; do
    [ -n "$home" ] && major=$(jdk_major "$home") || continue
    if [ "$major" -ge "$MIN_JDK" ]; then
      if [ -n "${JAVA_HOME:-}" ] && [ "$home" != "$JAVA_HOME" ]; then
        printf '%s: JAVA_HOME=%s is not a JDK %s or later; using %s\n' "$(basename "$0")" "$JAVA_HOME" "$MIN_JDK" "$home" >&2
      fi
      export JAVA_HOME=$home
      JDK_MAJOR=$major
      [ "$major" -ge 24 ] || RECENT_FLAGS=
      return 0
    fi
    [ -n "$seen" ] || seen="JDK $major in $home is too old, Balsa needs JDK $MIN_JDK or later"
  done
  ! is_package || die "${seen:-no Java found, Balsa needs Java $MIN_JDK or later}; $GET_JRE"
  die "${seen:-no JDK found, Balsa needs JDK $MIN_JDK or later (a JRE without javac is not enough)}; $GET_JDK"
}

# find_maven: sets MAVEN to a suitable mvn. Call find_jdk first.
find_maven() {
  MAVEN=$(command -v mvn || true)
  [ -n "$MAVEN" ] || MAVEN=${MAVEN_HOME:-/nonexistent}/bin/mvn
  [ -x "$MAVEN" ] || die "no Maven found, the first build needs Maven $MIN_MAVEN or later; $GET_MAVEN"
  export MAVEN_OPTS="${MAVEN_OPTS:-} $RECENT_FLAGS"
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

# run_maven ARGUMENT...: runs Maven on the checkout. Removes colour codes, which Maven prints even if the output is not a terminal.
run_maven() {
  local status=0
  # Run in /, because some plugins create relative paths, and the current folder may contain a colon.
  (cd / && exec "$MAVEN" -f "$BALSA_HOME/pom.xml" -B -ntp -q "$@" 9>&- 2>&1) | sed $'s/\033\\[[0-9;]*m//g' >&2 || status=$?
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
  [ "$(tail -c 22 "$1" 2>/dev/null | head -c 4 | od -An -c | tr -d ' \n')" = 'PK005006' ]
}

# is_stale JAR MODULE...: returns whether JAR is missing, incomplete, or older than a source file of these modules.
is_stale() {
  local jar=$BALSA_HOME/$1 module newer
  shift
  is_whole "$jar" || return 0
  set -- "$@" .
  for module; do
    newer=$(find "$BALSA_HOME/$module/pom.xml" "$BALSA_HOME/$module/src/main" -newer "$jar" 2>/dev/null | head -n 1)
    [ -z "$newer" ] || return 0
  done
  return 1
}

make_target() {
  mkdir -p "$BALSA_HOME/target" && [ -w "$BALSA_HOME/target" ] ||
    die "the build folder is not writable: folder=$BALSA_HOME/target, user=$(id -un); make it writable for this user, or use your own checkout"
}

# build JAR MODULE...: builds JAR from these modules if it is stale. The last module creates it. If two scripts start at the same time,
# only one builds, provided that the system has flock. A package contains its jars.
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
    local jar=$1 last
    for last; do :; done
    printf 'building %s (about 10 s, longer the first time: Maven downloads what it needs) ...\n' "$jar" >&2
    run_maven -pl "$last" -am package -Dmaven.test.skip=true \
      || die "the build of $jar failed, see above; for the full output: cd '$BALSA_HOME' && mvn package"
  ) 9>"$BALSA_HOME/target/build.lock" || exit_after_build $?
}

# build_store ARGUMENT...: builds the jar with the key-value store, and sets STORE_JAR. If an argument asks for the gateway for clients of
# etcd, uses the jar that contains it, and also does so later.
build_store() {
  local argument gateway=etcd/target/balsa.jar
  STORE_JAR=core/target/balsa.jar
  ! [ -f "$BALSA_HOME/$gateway" ] || STORE_JAR=$gateway
  for argument; do
    case $argument in --etcd | etcd.*=*) STORE_JAR=$gateway ;; esac
  done
  case $STORE_JAR in
    etcd/*) build "$STORE_JAR" core etcd ;;
    *) build "$STORE_JAR" core ;;
  esac
}

# are_tests_stale MODULE: returns whether a source file that the tests of the module need has changed since they were compiled.
are_tests_stale() {
  local list=$BALSA_HOME/$1/target/test-classpath.txt newer
  [ -f "$list" ] || return 0
  newer=$(find "$BALSA_HOME/pom.xml" "$BALSA_HOME"/{core,"$1"}/{pom.xml,src} "$BALSA_HOME/simulator/src/fixtures" \
    -newer "$list" 2>/dev/null | head -n 1)
  [ -n "$newer" ]
}

# print_help NAME [ARGUMENT...]: if the first argument asks for help, prints the help of a program and exits. For programs that are
# compiled with the tests, so that their help needs no build.
print_help() {
  case ${2:-} in
    --help | -h) exec cat "$BALSA_HOME"/*/src/*/resources/help/"$1.txt" ;;
  esac
}

# build_tests MODULE: compiles a module and its tests if they are stale, and sets TEST_CLASSPATH.
build_tests() {
  if are_tests_stale "$1"; then
    find_maven
    make_target
    (
      if command -v flock >/dev/null; then
        flock 9
        are_tests_stale "$1" || exit 0
      fi
      printf 'compiling the tests of %s (about 30 s, longer the first time: Maven downloads what it needs) ...\n' "$1" >&2
      run_maven -pl "$1" -am process-test-classes \
        || die "the tests of $1 do not compile, see above; for the full output: cd '$BALSA_HOME' && mvn verify"
    ) 9>"$BALSA_HOME/target/build.lock" || exit_after_build $?
  fi
  TEST_CLASSPATH=$(cat "$BALSA_HOME/$1/target/test-classpath.txt")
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

# run_java JAR MAIN [ARGUMENT...]: replaces this process with the JVM, so that the program receives signals and sets the exit code.
# JVM_FLAGS contains the script's own flags. Users can add flags in JDK_JAVA_OPTIONS.
run_java() {
  local jar=$BALSA_HOME/$1
  ! is_package || jar=$BALSA_HOME/lib/$(basename "$1")
  shift
  run_classes "$jar" "$@"
}

# run_classes CLASSPATH [-DNAME=VALUE...] MAIN [ARGUMENT...]: like run_java, for classes that are not in a jar.
run_classes() {
  local classpath=$1
  shift
  # shellcheck disable=SC2086 # several words are meant
  set -- ${JVM_FLAGS:-} -Dbalsa.home="$BALSA_HOME" -cp "$classpath" "$@"
  # Agrona needs jdk.internal.misc to access memory.
  exec "$JAVA_HOME/bin/java" --add-opens java.base/jdk.internal.misc=ALL-UNNAMED "$@"
}
