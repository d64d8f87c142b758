#!/bin/sh
# disable-service UNIT: keeps a unit from starting at boot, even if the power fails right afterwards.
set -eu
systemctl disable --quiet -- "$1"
find /etc/systemd/system/ -maxdepth 1 -type d -exec sync -d -- {} +
