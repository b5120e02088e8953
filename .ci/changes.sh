# Finds what a change consists of: the files in which the checkout differs from a base, whether they are committed or not.

# In a fresh clone of main, the change is the commits of this many hours up to the last one.
SERIES_HOURS=6

is_changed_since() {
  [ -n "$(changed_since "$1")" ]
}

# changed_since REVISION: includes new files, deleted files, and both names of a renamed file.
changed_since() {
  { git -c core.quotePath=false diff --name-only --no-renames "$1" -- && git -c core.quotePath=false ls-files --others --exclude-standard; } | sort -u
}

# Prints where this branch has left main, if it has changes of its own. Otherwise prints the commit before the last series of commits.
# Prints nothing if the history is too short for that.
default_base() {
  local main base
  for main in origin/HEAD origin/main main; do
    [ "$main" != "$(git branch --show-current)" ] && base=$(git merge-base "$main" HEAD 2>/dev/null) || continue
    ! is_changed_since "$base" || { echo "$base" && return; }
    break
  done
  git rev-list -1 --first-parent --before="@$(($(git log -1 --format=%ct) - SERIES_HOURS * 3600))" HEAD
}

# Sets CHANGED to the changed files, one a line. If there is no base, all files count as changed.
find_changes() {
  local base
  git rev-parse -q --verify HEAD >/dev/null 2>&1 || die "a change is found with git, but this folder is no clone with a commit: folder=$PWD; use .ci/full"
  if [ -n "${BASE:-}" ]; then
    base=$(git merge-base --end-of-options "$BASE" HEAD 2>/dev/null) ||
      die "BASE names no commit that shares a history with HEAD: BASE=$BASE; name a branch or a commit, and in a shallow clone run git fetch --unshallow"
  else
    base=$(default_base)
  fi
  CHANGED=$(changed_since "${base:-$(git hash-object -t tree /dev/null)}")
  CHANGE_TITLE="base=$([ -n "$base" ] && git rev-parse --short "$base" || echo none), changed files=$(grep -c . <<<"$CHANGED" || true)"
}

# changed PATTERN: prints the changed files that match an extended regular expression. Fails if there is none.
changed() {
  grep -E "$1" <<<"$CHANGED"
}

# Reads paths, and prints the folders of their Maven modules.
modules_of() {
  local folder
  sed -n 's,^peers/src/.*,peers/aeron,p; s,/src/.*,,p; s,/pom\.xml$,,p' | sort -u | while IFS= read -r folder; do
    if [[ $folder != examples/* && $folder != .mvn/* && -f $folder/pom.xml ]]; then echo "$folder"; fi
  done
}

# Prints the names of the changed Java files, without folder and extension.
changed_classes() {
  sed -n 's,^.*/\([^/]*\)\.java$,\1,p' <<<"$CHANGED" | sort -u
}
