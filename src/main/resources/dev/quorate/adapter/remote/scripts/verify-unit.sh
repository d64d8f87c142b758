#!/bin/sh
# Checks the unit on standard input beside its place; a fault of another unit is not ours.
directory=$(mktemp -d) && cat >"$directory/$1" || exit
said=$(systemd-analyze verify --man=no "$directory/$1" 2>&1)
status=$?
rm -r "$directory"
printf '%s\n' "$said" | grep -F "$1" | sed "s|$directory/||g" >&2
exit $status
