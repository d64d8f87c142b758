# shellcheck shell=bash disable=SC2154 # scripts/bench assigns what is used here
# snapshot save through SSH, beside etcdctl behind ssh -L. Both times include the login. Sourced by scripts/bench after
# bench-recovery.sh, whose functions it uses.

tunnel_by_hand() {
    local port=$((20000 + RANDOM % 10000)) status=0
    hosts_ssh -fNM -S "$work/tunnel" -o ExitOnForwardFailure=yes -L "127.0.0.1:$port:$tunnel_address:2379" etcd1 || return
    "$hosts_etcd/etcdctl" --endpoints "https://127.0.0.1:$port" --cacert "$recovery_pki/ca.crt" --cert "$recovery_pki/client.crt" \
        --key "$recovery_pki/client.key" snapshot save "$work/tunnel.db" || status=$?
    hosts_ssh -S "$work/tunnel" -O exit etcd1
    return "$status"
}

# tunnel_save [WRAPPER...]
tunnel_save() { QUORATE_TUNNEL=always "$@" "$quorate" snapshot save "$work/tunnel.db"; }

# A time counts only if etcdutl accepts the snapshot.
tunnel_timed() {
    rm -f "$work"/tunnel.db*
    once "$@"
    once "$hosts_etcd/etcdutl" snapshot status "$work/tunnel.db" >/dev/null
}

tunnel_rows() {
    local theirs
    recovery_snapshot "$1"
    recovery_cluster 1
    once "$quorate" recover restore "$work/recovery.db" --yes >/dev/null
    recovery_check
    recovery_tidy
    tunnel_address=$(hosts_address etcd1)
    rm -f "$work/theirs" "$work/ours"
    for _ in $(seq "$runs"); do
        tunnel_timed tunnel_by_hand >>"$work/theirs"
        tunnel_timed tunnel_save >>"$work/ours"
    done
    theirs=$(middle <"$work/theirs")
    row "\`snapshot save\` of $1 MiB" "$theirs" "$(middle <"$work/ours")"
    if [[ -x /usr/bin/time ]]; then
        tunnel_timed tunnel_save /usr/bin/time -f %M -o "$work/peak" >/dev/null
        awk 'END { printf "| its memory | – | %.0f MB | – | 1 |\n", $1 * 0.001024 }' "$work/peak"
    fi
    hosts_ssh etcd1 'echo DisableForwarding yes >/etc/ssh/sshd_config.d/00-bench.conf && systemctl restart ssh'
    row "the same, if sshd does not forward for Quorate" "$theirs" "$(median "$runs" tunnel_timed tunnel_save)"
}

bench_tunnel() {
    local size
    hosts_begin || return 0
    heading "Through SSH" "etcdctl and \`ssh -L\`" Quorate "Quorate is"
    for size in ${BENCH_MIB:-100}; do tunnel_rows "$size"; done
}
