#!/bin/sh
# copy-deleted-database DESCRIPTOR COPY: copies the deleted database that etcd has open as /proc/PID/fd/N to a file in member/snap.
# etcd is suspended meanwhile, so that the copy is consistent.
set -e
process=${1#/proc/}
process=${process%%/*}
owner=$(stat -L -c %u:%g -- "$1")
for directory in "${2%/member/snap/*}" "${2%/snap/*}" "${2%/*}"; do
    [ -d "$directory" ] || { mkdir -p -- "$directory" && chmod 700 -- "$directory" && chown "$owner" -- "$directory"; }
done
detach=$(command -v setsid || echo env)
part=$(mktemp "$2.XXXXXX")
trap 'rm -f -- "$part"' EXIT
trap 'exit 1' HUP INT PIPE TERM
# The reader has a session of its own, so it resumes etcd even if this script and its process group are killed.
# shellcheck disable=SC2016 # for the inner shell
{ kill -STOP "$process" && (cat -- "$1" >"$part") && echo copied; } |
    "$detach" sh -c 'trap "" HUP INT TERM; read -r result; kill -CONT "$1"; [ "$result" = copied ]' sh "$process"
chown -h "$owner" -- "$part"
sync -d -- "$part"
mv -- "$part" "$2"
