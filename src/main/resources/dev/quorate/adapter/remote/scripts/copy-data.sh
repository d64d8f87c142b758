#!/bin/sh
# Copies the data of a stopped member, $1, and its write-ahead log, $2, into the new directory $3. Ends an etcd that an
# interrupted attempt may have left running there. Follows symbolic links: etcd writes to the copy, never to the original.
# If $1 is empty, so is the new directory.
set -e
umask 077
if [ -f "$3/process" ]; then
    old=$(cat "$3/process")
    ! grep -q force-new-cluster "/proc/$old/cmdline" 2>/dev/null || kill -9 "$old"
fi
rm -rf -- "$3"
# A failed copy must not leave the disk full.
trap '[ $? -eq 0 ] || rm -rf -- "$3"' EXIT
mkdir -p -- "$3"
[ -n "$1" ] || exit 0
mkdir -p -- "$3/data/member"
clone=
! cp --help 2>&1 | grep -q -e --reflink || clone=--reflink=auto
cp -aL $clone -- "$1/snap" "$3/data/member/snap"
cp -aL $clone -- "$2" "$3/data/member/wal"
# The original may be a copy that was made read-only.
chmod -R -- u+rwX "$3/data"
