#!/bin/sh
# Creates the file $2, and holds the lock of the database $1 in the background until that file is deleted.
set -e
umask 077
mkdir -p -- "${1%/*}"
exec 9>>"$1"
flock 9
: >"$2"
# shellcheck disable=SC2016 # the inner shell expands it
setsid sh -c 'while [ -e "$0" ]; do sleep 1; done' "$2" </dev/null >/dev/null 2>&1 &
