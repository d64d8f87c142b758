#!/bin/sh
# Starts the unit $1 with the drop-in $2, whose text is the standard input, and removes the drop-in as soon as the process runs.
set -e
trap 'rm -f -- "$2"; systemctl daemon-reload' EXIT
trap 'exit 1' HUP INT TERM PIPE
mkdir -p -- "${2%/*}"
cat >"$2"
systemctl daemon-reload
systemctl reset-failed -- "$1" 2>/dev/null || true # too many failed starts would forbid this one
systemctl start -- "$1"
