#!/bin/sh
# Starts etcd, $1, as the only member with the data in $2/data, waits up to $3 seconds until it has applied its log, and stops
# it. It listens only on sockets in $2, which belongs to its user alone, and where possible it has no network at all.
# $4 is "database" if only the database is needed afterwards, or "member" if etcd must start with the data.
set -e
umask 077
etcd=$1
cd "$2"
limit=$(($(date +%s) + $3))
alone=
! unshare --net true 2>/dev/null || alone="unshare --net"
# On arm64, etcd 3.4 exits unless this variable is set.
architecture=
[ "$(uname -m)" != aarch64 ] || architecture=ETCD_UNSUPPORTED_ARCH=arm64
pid=
trap 'kill -9 "$pid" 2>/dev/null || true' EXIT

# The arguments are further flags for etcd.
apply() {
    # The log may be that of an earlier start, and must exist before it is searched.
    : >log
    rm -f client:1 peer:1
    # The data may have more learners than etcd admits by default. A release that lacks one of the variables ignores it.
    # shellcheck disable=SC2086
    env -i $architecture ETCD_MAX_LEARNERS=1000 ETCD_EXPERIMENTAL_MAX_LEARNERS=1000 \
        $alone "$etcd" --name survivor --data-dir data --force-new-cluster --quota-backend-bytes=-1 \
        --listen-client-urls unix://client:1 --advertise-client-urls http://127.0.0.1:2379 \
        --listen-peer-urls unix://peer:1 --initial-advertise-peer-urls http://127.0.0.1:2380 \
        --initial-cluster survivor=http://127.0.0.1:2380 "$@" >log 2>&1 &
    pid=$!
    echo "$pid" >process
    # etcd says so once the entry that it appends itself is applied, which is after all others.
    until grep -q 'ready to serve client requests' log; do
        if ! kill -0 "$pid" 2>/dev/null || [ "$(date +%s)" -gt "$limit" ]; then return 1; fi
        sleep 0.1
    done
    kill "$pid"
    wait "$pid" || true
}

# A member that was removed cannot stay as the only voter. etcd then panics at the entries that it appends itself, after it has
# applied all others. Those are in the database only if it has committed each of them, so it runs once more.
was_removed() { grep -q '^panic: removed all voters' log; }

if apply; then exit 0; fi
if [ "$4" = database ] && was_removed; then
    if apply --backend-batch-limit=1 || was_removed; then exit 0; fi
fi
[ "$(date +%s)" -le "$limit" ] || echo "etcd did not apply its log within $3 seconds" >&2
{ grep '^panic: ' log || tail -n 3 log; } >&2
exit 1
