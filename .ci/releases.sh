# The earlier releases for .ci/full: builds them from the git history, and compares their API with today's.

RELEASES=$PWD/target/releases
RELEASED_API=.ci/released-api.txt
# The modules whose classes are promised. See docs/reference/versions.md.
LIBRARIES="consensus core codecs micrometer protobuf rocksdb ranges etcd testkit"
# The promised part of bench.
WORKLOADS=bench/src/main/java/io/balsa/bench/workload
JAPICMP=0.23.1

released_commits() {
  sed -n 's/^\[\(.*\)\]$/\1/p' $RELEASED_API | tr ' ' '\n' | awk '!seen[$0]++'
}

# offered_by COMMIT: prints its classes and its hidden members, one a line.
offered_by() {
  awk -v commit="$1" '/^\[/ { holds = index($0, commit) } holds && /^io\./' $RELEASED_API
}

# library_jars: prints the plain jars of the libraries that were built in this folder. An earlier release lacks some of them.
library_jars() {
  local module
  for module in $LIBRARIES bench; do compgen -G "$module/target/balsa-$module-*.jar" || true; done | grep -vE -- '-(sources|javadoc|tests)\.jar$'
}

# build_workloads: compiles that part alone, because all of bench takes long.
build_workloads() {
  "$JAVA_HOME/bin/javac" -proc:none -encoding UTF-8 -cp core/target/balsa.jar -d bench/target/workloads $WORKLOADS/[[:upper:]]*.java &&
    "$JAVA_HOME/bin/jar" cf bench/target/balsa-bench-workloads.jar -C bench/target/workloads .
}

# build_release COMMIT: creates COMMIT.jar, COMMIT-ranges.jar and the folder COMMIT with the jars of the libraries, unless they are there.
build_release() (
  [ ! -d "$RELEASES/$1" ] || exit 0
  git cat-file -e "$1^{commit}" || die "the history lacks a release: commit=$1; run git fetch --unshallow"
  echo "building $1"
  # shellcheck disable=SC2086 # several words are meant
  modules=$(git ls-tree -d --name-only "$1" $LIBRARIES | paste -sd , -)
  mkdir -p "$RELEASES" && place=$(mktemp -d) && jars=$(mktemp -d "$RELEASES/.$1.XXXXXX") || exit
  trap 'rm -rf "$place" "$jars"' EXIT
  git archive "$1" | tar -x -C "$place" && cd "$place" &&
    "${LIMIT[@]}" "$MAVEN" -B -ntp -q -pl "$modules" -am package -Dmaven.test.skip=true || exit
  [ ! -d $WORKLOADS ] || build_workloads || exit
  [ ! -d ranges ] || mv ranges/target/ranges.jar "$RELEASES/$1-ranges.jar" || exit
  mv core/target/balsa.jar "$RELEASES/$1.jar" && library_jars | xargs -I {} cp {} "$jars" && mv "$jars" "$RELEASES/$1"
)

build_releases() {
  local commit
  for commit in $(released_commits); do build_release "$commit" || return; done
}

# compare_api COMMIT: fails if code that was written or compiled for this release could break.
compare_api() {
  local tool=$RELEASES/japicmp-$JAPICMP-jar-with-dependencies.jar report=$LOGS/api-$1.log hidden
  [ -f "$tool" ] || maven -q -N dependency:copy "-DoutputDirectory=$RELEASES" \
    "-Dartifact=com.github.siom79.japicmp:japicmp:$JAPICMP:jar:jar-with-dependencies" || return
  hidden=$(offered_by "$1" | grep '#' | paste -sd ';' -)
  if "$JAVA_HOME/bin/java" -XX:TieredStopAtLevel=1 -jar "$tool" --old "$(printf '%s\n' "$RELEASES/$1"/balsa-*.jar | paste -sd ';' -)" \
    --new "$(library_jars | paste -sd ';' -)" --include "$(offered_by "$1" | grep -v '#' | paste -sd ';' -)" ${hidden:+--exclude "$hidden"} \
    --ignore-missing-classes --only-incompatible --error-on-binary-incompatibility --error-on-source-incompatibility >"$report" 2>&1; then
    echo "the API of $1 is kept"
  else
    cut -c1-300 "$report"
    remark "api: code for an earlier release may break: commit=$1, report=$report; restore what the report marks with !"
    return 1
  fi
}
