#!/usr/bin/env bash
# Installs the package on this machine, and starts its service. See balsa install --help
set -euo pipefail
. "$(dirname "$(readlink -f "$0" 2>/dev/null || echo "$0")")/lib.sh"

USAGE="usage: sudo balsa install [--no-start] FOLDER

FOLDER is the folder that balsa setup has written for this machine, such as node-1. The command
  copies this package to /opt/balsa, unless a package is there, and links /usr/local/bin/balsa,
  creates the user balsa, and copies the files of FOLDER to /etc/balsa, for that user only,
  checks the settings, and enables and starts the systemd service.
It never replaces a key or settings in /etc/balsa.
  --no-start   do not enable the service, for example to put restored data in place first"

folder='' start=yes
for argument; do
  case $argument in
    --help | -h) echo "$USAGE" && exit ;;
    --no-start) start= ;;
    -*) die "unknown option: found=$argument; ${USAGE%%$'\n'*}" ;;
    *) [ -z "$folder" ] && folder=$argument || die "more than one folder; ${USAGE%%$'\n'*}" ;;
  esac
done
[ -n "$folder" ] || die "the folder is missing; ${USAGE%%$'\n'*}"
is_package || die "this is a checkout: folder=$BALSA_HOME; run the command from the unpacked package, see docs/operate/operating.md"
[ "$EUID" = 0 ] || die "only root can install a service: user=$(id -un); use sudo"
if [ -f "$folder/ranges.properties" ]; then
  settings=ranges.properties unit=balsa-ranges server=(ranges serve)
else
  settings=node.properties unit=balsa server=(node)
fi
id=$(sed -n 's/^node\.id *= *\([0-9]*\).*/\1/p' "$folder/$settings" 2>/dev/null) && [ -n "$id" ] ||
  die "not the folder of a machine: folder=$folder; name a folder such as node-1, which balsa setup writes"

# Every check comes before the first change.
for file in "$folder"/*; do
  target=/etc/balsa/${file##*/}
  [ ! -e "$target" ] || cmp -s "$file" "$target" ||
    die "this machine has another file already: file=$target; to replace it, copy the new file yourself"
done
"$SCRIPTS/balsa" "${server[@]}" --config "$folder/$settings" --check

umask 022
if [ ! -f /opt/balsa/lib/balsa.jar ]; then
  # The copy gets its name when it is complete. The service's user must be able to read it, whatever the modes of the original are.
  mkdir -p /opt/balsa.new
  cp -r "$BALSA_HOME"/{bin,conf,containers,docs,lib,licenses,monitoring,profiles,LICENSE,NOTICE,README.md} /opt/balsa.new
  chmod -R a+rX /opt/balsa.new
  mv -T /opt/balsa.new /opt/balsa
elif ! cmp -s "$BALSA_HOME/lib/balsa.jar" /opt/balsa/lib/balsa.jar; then
  die "another release is installed: folder=/opt/balsa; upgrade it as docs/operate/upgrades.md says, or run /opt/balsa/bin/balsa install"
fi
ln -sfn /opt/balsa/bin/balsa /usr/local/bin/balsa
id balsa >/dev/null 2>&1 || useradd --system --user-group --no-create-home balsa
mkdir -p /etc/balsa
install -o balsa -m 600 "$folder"/* /etc/balsa/
[ -e "/etc/systemd/system/$unit@.service" ] || cp "/opt/balsa/conf/$unit@.service" /etc/systemd/system/
if [ -n "$start" ]; then
  systemctl enable --now "$unit@$id"
  echo "the service has started; journalctl -u $unit@$id shows its output. You can delete this machine's copy of $folder"
else
  echo "installed; start the service with: systemctl enable --now $unit@$id. You can delete this machine's copy of $folder"
fi
