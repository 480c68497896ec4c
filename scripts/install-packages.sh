#!/bin/sh
# Installs packages with apt-get, as root, without starting their services: install-packages.sh PACKAGE…
#
# Several may run at once: one installs, and the others wait for it.
set -eu

policy=/usr/sbin/policy-rc.d
lock=/run/millrace-setup.lock
mark='# Placed by the set-up of millrace for the time of an installation.'
export DEBIAN_FRONTEND=noninteractive

install() {
  # Another apt-get may be running.
  apt-get install -qq -y --no-install-recommends -o DPkg::Lock::Timeout=300 "$@"
}

exec 9>"$lock"
flock 9

# Debian runs this file before it starts a service, and 101 forbids the start. An interrupted set-up may have left ours.
if [ ! -e "$policy" ] || grep -qF "$mark" "$policy"; then
  trap 'rm -f "$policy"' EXIT
  trap 'exit 130' HUP INT TERM
  printf '#!/bin/sh\n%s\nexit 101\n' "$mark" >"$policy"
  chmod 755 "$policy"
fi

# A new machine has no package lists, and old lists name files that are gone. Processes that apt starts must not inherit the
# lock. An update may fail for a list that we do not need.
apt-cache show "$@" >/dev/null 2>&1 || apt-get update -qq 9>&- || true
install "$@" 9>&- || {
  apt-get update -qq 9>&- || true
  install "$@" 9>&-
}
