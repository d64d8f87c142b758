# shellcheck shell=bash disable=SC2154 # scripts/bench assigns what is used here
# Recoveries on real hosts with 100 MiB of random values, and the assessment of a cluster with dead hosts. Every time is that of
# a whole command, with the start of the program. Sourced by scripts/bench after bench-hosts.sh, whose functions it uses.

# etcdctl at the member on a host: recovery_etcdctl HOST WORD...
recovery_etcdctl() {
    local pki=$QUORATE_HOME/clusters/bench3/pki
    "$hosts_etcd/etcdctl" --endpoints "https://$(hosts_address "$1"):2379" --cacert "$pki/ca.crt" --cert "$pki/client.crt" \
        --key "$pki/client.key" --command-timeout 30s "${@:2}"
}

recovery_cluster() {
    "$root/scripts/dev/testhosts" up "$1" >/dev/null
    hosts_bare
    rm -rf "$QUORATE_HOME/clusters/bench$1" # an earlier row may have built a cluster of this name
    hosts_file "$1" >"$work/hosts.yaml"
    "$quorate" cluster up --file "$work/hosts.yaml" --yes >/dev/null 2>>"$work/errors"
}

# A time counts only if every member has all keys afterwards, by a linearizable read.
recovery_check() {
    local name
    for name in $(hosts_names 3); do
        [[ $(recovery_etcdctl "$name" get data/ --prefix --count-only -w fields) == *'"Count" : 100'* ]] ||
            { say "$name does not have all keys: $(tail -n 3 "$work/errors")" && exit 1; }
    done
}

recovery_loop() {
    local name initial=''
    for name in $(hosts_names 3); do
        initial+=",$name=https://$(hosts_address "$name"):2380"
        hosts_ssh "$name" systemctl stop etcd
    done
    for name in $(hosts_names 3); do
        scp -q -F "$hosts_folder/ssh_config" "$work/recovery.db" "$name:/var/lib/recovery.db"
        hosts_ssh "$name" "mv /var/lib/etcd /var/lib/etcd.old && etcdutl snapshot restore /var/lib/recovery.db --name $name \
            --data-dir /var/lib/etcd --initial-cluster ${initial#,} --initial-cluster-token loop \
            --initial-advertise-peer-urls https://$(hosts_address "$name"):2380 --bump-revision 1000000000 --mark-compacted &&
            chown -R etcd:etcd /var/lib/etcd && rm /var/lib/recovery.db && systemctl start --no-block etcd"
    done
    for name in $(hosts_names 3); do recovery_etcdctl "$name" endpoint health; done
}

# Times a restore, which must bring a deleted key back.
recovery_timed() {
    local name
    for name in $(hosts_names 3); do hosts_ssh "$name" 'rm -rf /var/lib/etcd.parked-* /var/lib/etcd.old'; done
    recovery_etcdctl etcd1 del data/1 >/dev/null
    once "$@"
    recovery_check
}

recovery_rows() {
    local number name ours
    recovery_cluster 3
    for number in $(seq 100); do head -c 1M /dev/urandom | recovery_etcdctl etcd1 put "data/$number" >/dev/null; done
    recovery_etcdctl etcd1 snapshot save "$work/recovery.db" >/dev/null 2>&1
    for name in etcd2 etcd3; do hosts_ssh "$name" 'systemctl stop etcd && rm -r /var/lib/etcd/member'; done
    ours=$(once "$quorate" recover force-new-cluster --yes)
    recovery_check
    row "one survivor of three with 100 MiB to three voters" "" "$ours" 1
    for _ in 1 2 3; do
        recovery_timed recovery_loop >>"$work/loops"
        recovery_timed "$quorate" recover restore "$work/recovery.db" --yes >>"$work/restores"
    done
    row "restore of 100 MiB on three hosts (etcdctl: a shell loop)" "$(middle <"$work/loops")" "$(middle <"$work/restores")" 3
}

assessment_rows() {
    recovery_cluster 5
    "$root/scripts/dev/testhosts" power-off etcd4 etcd5
    sleep 5 # one of them may have led
    row "\`recover\` of five hosts, two of them off, at the prompt" "" "$(at_prompt "$runs" recover | middle)"
    "$root/scripts/dev/testhosts" power-on etcd4 etcd5
    hosts_bare
}

bench_recovery() {
    hosts_begin || return 0
    recovery_rows
    assessment_rows
}
