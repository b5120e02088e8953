#!/usr/bin/env bash
# Writes the certificates and settings for several machines. See balsa setup --help
set -euo pipefail
. "$(dirname "$(readlink -f "$0" 2>/dev/null || echo "$0")")/lib.sh"

find_jdk
JVM_FLAGS="-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:-UsePerfData"
# Only the jar with a server can check the settings of that server.
for argument; do
  case ${argument#--set=} in
    ranges.*=*)
      build extensions/ranges/target/ranges.jar
      run_java extensions/ranges/target/ranges.jar io.balsa.ranges.tools.RangesSetup "$@"
      ;;
  esac
done
build_store "${@#--set=}"
run_java "$STORE_JAR" io.balsa.kv.tools.server.SetupProgram "$@"
