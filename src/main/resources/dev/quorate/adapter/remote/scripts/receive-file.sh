#!/bin/sh
# Writes standard input to the file $1, which must have $2 bytes afterwards. $3 is "new" if the file must not exist, or else the
# position at which to continue. $4 is "gzip" if the input is compressed. Prints an empty line when the file is open.
# It never appends and never deletes: the writer of a lost connection may still run, and writes the same bytes to the same places.
umask 077
if [ "$3" = new ]; then
    set -C
    exec 3>"$1"
    set +C
elif [ -f "$1" ] && [ ! -L "$1" ]; then
    exec 3<>"$1"
else
    echo "$1 is not a regular file" >&2
    exit 1
fi
echo
store() { if [ "$1" = new ]; then cat; else dd bs=65536 seek="$1" oflag=seek_bytes conv=notrunc status=none; fi >&3; }
if [ "$4" = gzip ]; then gzip -dc | store "$3"; else store "$3"; fi || exit
[ "$(wc -c <"$1")" -eq "$2" ] || { echo "the file arrived incomplete" >&2; exit 1; }
