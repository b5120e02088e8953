# Finds what a change consists of: the files in which the checkout differs from a base, whether they are committed or not.

# In a fresh clone of main, the change is the commits of this many hours up to the last one.
SERIES_HOURS=6
# The rules of the build, which concern all modules.
RULES='^(pom\.xml|\.mvn/|bench/fixtures/src/quiet/)'

# changed_since REVISION: includes new files, deleted files, and both names of a renamed file.
changed_since() {
  { git diff -z --name-only --no-renames "$1" -- && git ls-files -z --others --exclude-standard; } | tr '\0' '\n' | sort -u
}

# Returns whether there is uncommitted work. The recorded seconds do not count, nor do new files outside the sources.
is_edited() {
  { git diff --name-only HEAD && git ls-files --others --exclude-standard '*/src/*'; } 2>/dev/null | grep -vx .ci/seconds >/dev/null
}

# Prints where this branch has left main, if it has work of its own. Otherwise prints the commit before the last series of commits.
# Prints nothing if the history is too short for that.
default_base() {
  local main base
  for main in origin/HEAD origin/main main; do
    [ "$main" != "$(git branch --show-current)" ] && base=$(git merge-base "$main" HEAD 2>/dev/null) || continue
    if [ "$base" != "$(git rev-parse HEAD)" ] || is_edited; then echo "$base" && return; fi
    break
  done
  git rev-list -1 --first-parent --before="@$(($(git log -1 --format=%ct) - SERIES_HOURS * 3600))" HEAD
}

# Sets CHANGED to the changed files, one a line, and BASE to the commit that they differ from. Without a base, all files count as changed.
find_changes() {
  local said
  said=$(git rev-parse --verify HEAD 2>&1) || die "git cannot read the last commit: folder=$PWD, said=${said%%$'\n'*}; use a clone, or .ci/full"
  if [ -n "${BASE:-}" ]; then
    said=$(git merge-base --end-of-options "$BASE" HEAD 2>/dev/null) ||
      die "BASE names no commit that shares a history with HEAD: BASE=$BASE; name a branch or a commit, and in a shallow clone run git fetch --unshallow"
  else
    said=$(default_base)
  fi
  export BASE=${said:0:12}
  CHANGED=$(changed_since "${BASE:-$(git hash-object -t tree /dev/null)}")
  CHANGE_TITLE="base=${BASE:-none}, changed files=$(grep -c . <<<"$CHANGED" || true)"
}

# changed PATTERN: prints the changed files that match an extended regular expression. Fails if there is none.
changed() {
  grep -E "$1" <<<"$CHANGED"
}

# test_files CONDITION...: prints the files of all tests that meet a condition of find.
test_files() {
  { find ./{*,*/*}/src/test "$@" 2>/dev/null || true; } | cut -c3- | sort -u
}

# Prints the files of all test classes.
all_test_classes() {
  test_files -path '*/src/test/java/*Test.java'
}

# Reads paths, and prints the folders of their Maven modules.
modules_of() {
  local folder
  sed -n 's,^bench/peers/src/.*,bench/peers/aeron,p; s,/src/.*,,p; s,/pom\.xml$,,p' | sort -u | while IFS= read -r folder; do
    if [[ $folder != examples/* && $folder != .mvn/* && -f $folder/pom.xml ]]; then echo "$folder"; fi
  done
}

# Reads paths, and prints the names of the Java files without folder and extension. Patterns are made of these names, so a * replaces each
# unusual character.
classes_of() {
  LC_ALL=C sed '/\.java$/!d; s,.*/,,; s,\.java$,,; s/[^A-Za-z0-9_-]/*/g' | sort -u
}

# code_of MODULE...: prints patterns for the files of these modules and of the modules that they use, without pages and tests.
code_of() {
  local module
  for module in $(modules_for all "$@"); do
    echo "^$module/(pom\\.xml|src/(main|fixtures|test/shared)/)"
    [[ $module != core && $module != core/base ]] || echo '^(scripts|profiles|core/src/fixtures)/'
  done
}

# inputs_of STAGE [TEST_CLASS...]: prints patterns for the files that the result of a stage depends on. In doubt, those are all files.
inputs_of() {
  printf '%s\n' "$RULES" '^(scripts/lib\.sh|LICENSE|NOTICE|\.ci/(full|.*\.sh))'
  case $1 in
    format | style) echo '\.java$|pom\.xml$' ;;
    workflows) echo '^(\.ci|\.github|scripts|compare/action|dist/systems)/' ;;
    allocation) code_of bench ;;
    javadoc) code_of core ;;
    package | rehearsal-*) code_of dist && echo '^dist/|^docs/|\.md$|pom\.xml$' ;;
    simulation*) code_of core/simulator && echo '^core/simulator/src/' ;;
    overload | processes) code_of bench/faults && echo '^bench/faults/|/mutations/' ;;
    api | projects) echo '/src/(main|fixtures)/|pom\.xml$|^(\.ci/released|examples/projects/|core/try)' ;;
    long-peers) code_of bench/peers bench/peers/* && echo ^bench/peers/ ;;
    *)
      [ $# -gt 1 ] || { echo . && return; }
      for module in $(printf '%s\n' "${@:2}" | modules_of); do
        code_of "$module" bench/fixtures && echo "^$module/(src/|action)"
      done
      echo ^bench/fixtures/samples/
      # What the tests and their helpers read outside their module.
      dirname "${@:2}" | sort -u | xargs -I % find % -maxdepth 1 -type f -exec grep -ohE '"(\.\./)+[.a-z][a-z][A-Za-z/.-]*|[A-Za-z-]+\.(md|args|txt)"' {} + |
        sed 's,^"\(\.\./\)*,^,; s,"$,$,' | sort -u || true
      ;;
  esac
}
