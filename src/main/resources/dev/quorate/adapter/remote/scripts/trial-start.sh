#!/bin/sh
# Runs the script $1/start, which starts etcd, as the user $2 and the group $3 (as the caller if they are empty), until etcd is ready
# or for $4 seconds. Where possible it has no network at all. The directory $1 is deleted afterwards.
# If etcd exits, the status is 3, and the output is its log. Any other failure means that there is no result.
directory=$1 user=$2 group=$3 pid=''
limit=$(($(date +%s) + $4))
trap '[ -z "$pid" ] || { kill -9 "$pid"; wait "$pid"; } 2>/dev/null; cd /; rm -rf -- "$directory"' EXIT
trap 'exit 1' HUP INT TERM PIPE
fail() { echo "$*" >&2 && exit 1; }
cd "$directory" || exit 1
: >log
if [ -n "$user" ] && [ "$(id -un)" != "$user" ]; then
    id -- "$user" >/dev/null 2>&1 || fail "the user $user does not exist yet"
    command -v setpriv >/dev/null || fail "setpriv is not installed"
    chown -R -- "$user:$group" . || exit 1
    as_user() { setpriv --reuid "$user" --regid "$group" --init-groups "$@"; }
    set -- setpriv --reuid "$user" --regid "$group" --init-groups
else
    as_user() { "$@"; }
    set --
fi
! unshare --net true 2>/dev/null || set -- unshare --net "$@"
"$@" true || exit 1
env -i PATH="$PATH" "$@" sh -c 'exec sh start >>log 2>&1' </dev/null >/dev/null 2>&1 &
pid=$!
# The directory belongs to etcd's user, so root reads nothing in it.
logs() { as_user sh -c 'cat log*'; }
require_running() {
    ! grep -q -s '^State:.[^ZX]' "/proc/$pid/status" || return 0
    pid=''
    logs | tail -n 2000
    exit 3
}
# With the logger zap, etcd 3.4 writes only the second of these lines.
until logs | grep -q -e 'ready to serve client requests' -e 'serving client traffic'; do
    require_running
    [ "$(date +%s)" -le "$limit" ] || fail "etcd neither became ready nor exited"
    sleep 0.1
done
# etcd sets up TLS for clients after that line.
sleep 0.2
require_running
