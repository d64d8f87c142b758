#!/bin/sh
# rancher-files SERVER SNAPSHOTS: what the directory SERVER of k3s or RKE2 has, as lines of KIND TIME PATH.
export LC_ALL=C

report() {
    kind=$1
    shift
    for file; do
        if [ -e "$file" ]; then stat -L -c "$kind %Y %n" -- "$file" || exit; fi
    done
}

report file "$1/db/state.db" "$1/db/reset-flag" "$1/db/etcd/config" "$1/db/etcd/member" "$1/tls/etcd/server-ca.crt" "$1"/rescued-*.db
report file "$1/db/etcd/member/snap/db"
report copy "$1"/db/etcd-*-*/member/snap/db
for file in "$2"/*; do
    case $file in *.part | *.json) ;; *) [ ! -f "$file" ] || report snapshot "$file" ;; esac
done
