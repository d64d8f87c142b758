#!/bin/sh
# Makes the database $1 available as $2, which appears only when it is complete. Then deletes the work directory $3.
set -e
umask 077
mkdir -p -- "${2%/*}"
rm -f -- "$2.part"
if [ -L "$1" ] || ! ln -- "$1" "$2.part" 2>/dev/null; then cp -- "$1" "$2.part"; fi
mv -f -- "$2.part" "$2"
rm -rf -- "$3"
