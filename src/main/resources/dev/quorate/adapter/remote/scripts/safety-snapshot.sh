#!/bin/sh
# Saves a snapshot of the member on this host as the file $1, which appears only after it was verified. $2 is the ID of the cluster, $3 the
# size of the database, and $4 the directory with etcd's programs. If $5 is not empty, etcdctl runs in the network of that process. The
# other arguments are its flags.
set -eu
file=$1 cluster=$2 size=$3 PATH=$4:$PATH network=$5
shift 5
draft=${file%/*}/.safety-snapshot.new
fail() { echo "$1" >&2 && exit 1; }
ask() { env -i PATH="$PATH" ${network:+nsenter -t "$network" -n} etcdctl "$@"; }

# The read needs a quorum, so the member has all writes that were acknowledged before it.
header=$(ask "$@" get health --keys-only -w fields)
printf '%s\n' "$header" | grep -qxF "\"ClusterID\" : $cluster" || fail "the etcd on this host is of another cluster"

mkdir -p "${file%/*/*}"
umask 077
mkdir -p "${file%/*}"
trap 'rm -f "$draft" "$draft.part"' EXIT
trap 'exit 1' HUP PIPE TERM
# The member may use the same disk. It needs room to defragment, and for its write-ahead log.
needed=$((size / 512 + 262144))
[ "$(df -Pk "${file%/*}" | awk 'NR == 2 { print $4 }')" -ge "$needed" ] || fail "less than $((needed / 1024)) MiB are free"
ask "$@" snapshot save "$draft" >/dev/null

sum=$(head -c -32 "$draft" | { openssl dgst -sha256 -r 2>/dev/null || sha256sum; })
[ "${sum%% *}" = "$(tail -c 32 "$draft" | od -An -vtx1 | tr -d ' \n')" ] || fail "the SHA-256 of the snapshot is wrong"
# An etcdctl that lacks this command prints its help, and succeeds.
tool=$(command -v etcdutl) || tool=etcdctl
env -i PATH="$PATH" "$tool" snapshot status "$draft" -w fields | grep -q '^"Revision" : ' || fail "the pages of the snapshot were not verified"
mv "$draft" "$file"
sync -d "$file" "${file%/*}" 2>/dev/null || sync
