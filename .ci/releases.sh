# The last release for .ci/full: builds it from the git history, and compares its API with today's.

RELEASE=1f54746
RELEASES=$PWD/target/releases
RELEASED_API=$PWD/.ci/released-api.txt
# The promised part of bench.
WORKLOADS=bench/src/main/java/io/balsa/bench/workload
JAPICMP=0.23.1

# libraries: prints the modules in this folder that have promised classes, without bench. See docs/reference/versions.md.
libraries() {
  { find ./{*,*/*}/src/main/java -name '*.java' 2>/dev/null || true; } |
    { grep -Ff <(sed -nE '/#/d; s/[$(].*//; y,.,/,; s,^io.*,/java/&.java,p' "$RELEASED_API") || true; } | sed 's,^\./,,; s,/src/.*,,; /^bench$/d' | sort -u
}

# library_jars: prints the plain jars of the libraries that were built in this folder.
library_jars() {
  local module
  for module in $(libraries) bench; do compgen -G "$module/target/balsa-*.jar" || true; done | grep -vE -- '-(sources|javadoc|tests)\.jar$'
}

# build_workloads: compiles that part alone, because all of bench takes long.
build_workloads() {
  "$JAVA_HOME/bin/javac" -proc:none -encoding UTF-8 -cp core/target/balsa.jar -d bench/target/workloads $WORKLOADS/[[:upper:]]*.java &&
    "$JAVA_HOME/bin/jar" cf bench/target/balsa-bench-workloads.jar -C bench/target/workloads .
}

# build_release: creates COMMIT.jar, COMMIT-ranges.jar and the folder COMMIT with the jars of the libraries, unless they are there.
build_release() (
  [ ! -d "$RELEASES/$RELEASE" ] || exit 0
  git cat-file -e "$RELEASE^{commit}" || die "the history lacks the last release: commit=$RELEASE; run git fetch --unshallow"
  echo "building $RELEASE"
  mkdir -p "$RELEASES" && place=$(mktemp -d) && jars=$(mktemp -d "$RELEASES/.$RELEASE.XXXXXX") || exit
  trap 'rm -rf "$place" "$jars"' EXIT
  git archive "$RELEASE" | tar -x -C "$place" && cd "$place" &&
    "${LIMIT[@]}" "$MAVEN" -B -ntp -q -pl "$(libraries | paste -sd , -)" -am package -Dmaven.test.skip=true && build_workloads &&
    mv "$(find . -name ranges.jar)" "$RELEASES/$RELEASE-ranges.jar" && mv core/target/balsa.jar "$RELEASES/$RELEASE.jar" &&
    library_jars | xargs -I {} cp {} "$jars" && mv "$jars" "$RELEASES/$RELEASE"
)

# compare_api: fails if code that was written or compiled for the last release could break.
compare_api() {
  local tool=$RELEASES/japicmp-$JAPICMP-jar-with-dependencies.jar report=$LOGS/api-$RELEASE.log
  [ -f "$tool" ] || maven -q -N dependency:copy "-DoutputDirectory=$RELEASES" \
    "-Dartifact=com.github.siom79.japicmp:japicmp:$JAPICMP:jar:jar-with-dependencies" || return
  if "$JAVA_HOME/bin/java" -XX:TieredStopAtLevel=1 -jar "$tool" --old "$(printf '%s\n' "$RELEASES/$RELEASE"/balsa-*.jar | paste -sd ';' -)" \
    --new "$(library_jars | paste -sd ';' -)" --include "$(sed -n '/#/d; s/(.*//; /^io/p' "$RELEASED_API" | paste -sd ';' -)" \
    --exclude "$(grep '^io.*#' "$RELEASED_API" | paste -sd ';' -)" \
    --ignore-missing-classes --only-incompatible --error-on-binary-incompatibility --error-on-source-incompatibility >"$report" 2>&1; then
    echo "the API of $RELEASE is kept"
  else
    cut -c1-300 "$report"
    remark "api: code for the last release may break: commit=$RELEASE, report=$report; restore what the report marks with !"
    return 1
  fi
}
