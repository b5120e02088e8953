# Installs the programs that a fresh machine lacks, from Debian's or Ubuntu's packages and from conda-forge. A failure is only reported
# here. The stage that uses the program decides what follows.

has_package_lists=
has_test_programs=
browser=

as_root() {
  if [ "$(id -u)" -eq 0 ]; then "$@"; else sudo "$@"; fi
}

read_package_lists() {
  command -v apt-get >/dev/null || return 1
  [ -n "$has_package_lists" ] || { as_root apt-get update -qq && has_package_lists=yes; }
}

# install PACKAGE...: installs the first of these packages that the distribution has.
install() {
  local package
  read_package_lists || return 1
  for package; do
    if as_root env DEBIAN_FRONTEND=noninteractive apt-get install -y -qq "$package" >/dev/null; then
      echo "installed $package"
      return 0
    fi
  done
  return 1
}

# unpack PACKAGE...: puts the programs of the first of these packages on the path. Installing the package would start a service.
unpack() {
  local package place
  for package; do
    place=$PWD/target/$package
    [ -e "$place/complete" ] || {
      read_package_lists && rm -rf "$place" && mkdir -p "$place" &&
        (cd "$place" && apt-get download -qq "$package" && dpkg-deb -x ./*.deb . && touch complete) >/dev/null 2>&1
    } || continue
    PATH=$PATH:$place/usr/bin:$place/usr/sbin
    return 0
  done
  return 1
}

# from_conda PACKAGE: puts a package of conda-forge at the end of the path, if this machine has micromamba.
from_conda() {
  local place=$PWD/target/conda-${1/=/-}
  [ -e "$place/complete" ] || {
    rm -rf "$place" && timeout 600 micromamba create -q -y -p "$place" -c conda-forge "$1" >/dev/null 2>&1 && touch "$place/complete"
  } || return 1
  PATH=$PATH:$place/bin
}

# need PROGRAM COMMAND...: runs the command if the program is missing. Fails if the program is still missing then.
need() {
  command -v "$1" >/dev/null || "${@:2}" || true
  command -v "$1" >/dev/null && return
  echo "a program is missing and cannot be installed: program=$1, tried=${*:2}; install it, and put it on the path" >&2
  return 1
}

need_build_programs() {
  (find_jdk) 2>/dev/null || install "openjdk-$MIN_JDK-jdk-headless" || true
  find_jdk
  (find_maven) 2>/dev/null || { need mvn install maven && PATH=$(.ci/maven "$PWD/target/maven"):$PATH; } || true
  find_maven
}

# Prints the first browser that opens a page: a command may only say how to install one, or start one that may not read temporary files.
find_browser() {
  local name page found=1
  page=$(mktemp -d)/page.html
  echo '<p>seen</p>' >"$page"
  for name in chromium chromium-browser google-chrome google-chrome-stable; do
    if timeout 60 "$name" --headless --no-sandbox --disable-gpu --disable-background-networking --dump-dom "file://$page" 2>/dev/null | grep seen >/dev/null; then
      echo "$name"
      found=0
      break
    fi
  done
  rm -r "$(dirname "$page")"
  return "$found"
}

# Prints the version of etcd that the gateway reports.
reference_etcd() {
  sed -n 's/.* VERSION = "\(.*\)";/\1/p' extensions/etcd/src/main/java/io/balsa/etcd/MaintenanceService.java
}

etcd_on_path() {
  etcd --version 2>/dev/null | sed -n '1s/.* //p'
}

# Puts the reference version of etcd first on the path, if a suite of this machine's Debian mirror has it. A later version is not taken:
# its changes must not fail a commit that has nothing to do with them.
unpack_reference_etcd() {
  local version place mirror suite found
  version=$(reference_etcd)
  [ "$(etcd_on_path)" != "$version" ] || return 0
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

unpack_sshd() {
  install libwrap0 && unpack openssh-server
}

# Installs PostgreSQL's programs. The package would also create a cluster and start it, unless a setting forbids that.
install_postgres() {
  local setting=/etc/postgresql-common/createcluster.d/balsa-ci.conf status=0
  read_package_lists && as_root mkdir -p "${setting%/*}" && as_root tee "$setting" <<<'create_main_cluster = false' >/dev/null || return 1
  install postgresql || status=1
  as_root rm "$setting"
  return "$status"
}

# Installs what the JUnit tests start. If a program stays missing, its tests skip themselves, and judge_tests reports them.
install_test_programs() {
  [ -z "$has_test_programs" ] || return 0
  has_test_programs=yes
  browser=$(find_browser) || { install chromium chromium-browser && browser=$(find_browser); }
  unpack_reference_etcd || echo "the reference version of etcd is not available: the tests use the etcd of this system"
  need etcd unpack etcd-server
  need etcdctl unpack etcd-client
  need protoc install protobuf-compiler
  need go install golang-go
  [ -d /usr/share/gocode/src/go.etcd.io/etcd ] || install golang-etcd-server-dev
  need promtool unpack promtool prometheus
  for name in jq curl openssl vmtouch; do need $name install $name; done
  need gradle from_conda gradle
  need ip install iproute2
  compgen -G '/usr/lib/postgresql/*/bin/postgres' >/dev/null || install_postgres ||
    echo "PostgreSQL is missing and cannot be installed; install the package postgresql" >&2
  if [ "$(id -u)" = 0 ]; then
    need ssh install openssh-client
    need sshd unpack_sshd
    need mkfs.ext4 install e2fsprogs
  fi
  return 0
}
