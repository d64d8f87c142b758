#!/bin/sh
# Unpacks the program on standard input next to its path, checks it and renames it: $1 path, $2 SHA-256, $3 mode, $4 owner or
# nothing, $5 an argument with which it must run or nothing, $6 the list of checksums or nothing. Exits with 3 if it does not run.
# openssl computes the checksum three times as fast, where it is installed.
set -e
umask 077
directory=$(dirname "$1")
[ -d "$directory" ] || { umask 022; mkdir -p "$directory"; umask 077; }
trap 'rm -f "$1.new"' EXIT
gzip -dc >"$1.new"
sum=$(openssl dgst -sha256 -r <"$1.new" 2>/dev/null || sha256sum <"$1.new")
[ "${sum%% *}" = "$2" ] || { echo "the file was damaged in transfer" >&2; exit 1; }
[ -z "$4" ] || chown "$4" "$1.new"
chmod "$3" "$1.new"
# On arm64, etcd 3.4 exits without this variable.
[ -z "$5" ] || ETCD_UNSUPPORTED_ARCH=arm64 ETCDCTL_API=3 "$1.new" "$5" >/dev/null || exit 3
if [ -n "$6" ] && ! grep -qs " $2" "$6"; then
    build=$(head -c 4096 "$1.new" | sha256sum)
    (umask 022; echo "${build%% *} $2" >>"$6")
fi
sync -d "$1.new"
mv -f "$1.new" "$1"
# The format in which InstallBinaries compares programs.
stat -c '%n %i %s %y %z' -- "$1"
