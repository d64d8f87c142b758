#!/bin/sh
# An installation that was broken off is finished first.
set -e
if command -v apt-get >/dev/null; then
    export DEBIAN_FRONTEND=noninteractive
    dpkg --configure -a
    apt-get -q -y -o DPkg::Lock::Timeout=60 install "$@" || {
        apt-get -q -o DPkg::Lock::Timeout=60 update
        apt-get -q -y -o DPkg::Lock::Timeout=60 install "$@"
    }
elif command -v dnf >/dev/null; then
    dnf -q -y install "$@"
else
    echo "there is neither apt-get nor dnf" >&2
    exit 1
fi
