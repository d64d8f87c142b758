# shellcheck shell=bash disable=SC2154 # scripts/bench assigns what is used here
# Recoveries and other commands on real hosts at production sizes, and the assessment of a cluster with dead hosts. Every time is
# that of a whole command, with the start of the program. Sourced by scripts/bench after bench-hosts.sh, whose functions it uses.

# etcdctl at the member on a host: recovery_etcdctl HOST WORD...
recovery_etcdctl() {
    "$hosts_etcd/etcdctl" --endpoints "https://$(hosts_address "$1"):2379" --cacert "$recovery_pki/ca.crt" --cert "$recovery_pki/client.crt" \
        --key "$recovery_pki/client.key" --command-timeout 5m "${@:2}"
}

# recovery_cluster HOSTS [MIB]: the quota is then a tenth above that size, so that space recover has work to do.
recovery_cluster() {
    local quota=$((${2:-2048} * 1048576 * 11 / 10))
    "$root/scripts/dev/testhosts" up "$1" >/dev/null
    hosts_bare
    rm -rf "$QUORATE_HOME"/clusters/bench*
    recovery_hosts=$1 recovery_pki=$QUORATE_HOME/clusters/bench$1/pki
    { hosts_file "$1" && echo "configuration: {form: yaml, options: {quota-backend-bytes: $quota}}"; } >"$work/hosts.yaml"
    "$quorate" cluster up --file "$work/hosts.yaml" --yes >/dev/null 2>>"$work/errors" || die "cluster up has failed: $(tail "$work/errors")"
}

# Saves a snapshot of so many MiB as $work/recovery.db. A member without fsync on this machine fills it fastest.
recovery_snapshot() {
    recovery_keys=$(($1 * 1048576 / cost_bytes_per_key))
    cost_member "$hosts_etcd" "$recovery_keys"
    "$hosts_etcd/etcdctl" --endpoints "$cost_url" snapshot save "$work/recovery.db" >/dev/null 2>&1
    cost_member_end
}

# A time counts only if every member has all keys afterwards, by a linearizable read.
recovery_check() {
    local name
    for name in $(hosts_names "$recovery_hosts"); do
        [[ $(recovery_etcdctl "$name" get data/ --prefix --count-only -w fields) == *"\"Count\" : $recovery_keys"* ]] ||
            die "$name does not have all keys: $(tail -n 3 "$work/errors")"
    done
}

# Deletes the copies that a command has kept, and writes what is cached, so that the next command does not pay for it.
recovery_tidy() {
    local name
    for name in $(hosts_names "$recovery_hosts"); do hosts_ssh "$name" 'rm -rf /var/lib/etcd.parked-* /var/lib/etcd.old'; done
    rm -rf "$QUORATE_HOME"/clusters/bench*/snapshots/*
    sync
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
    for name in $(hosts_names 3); do recovery_etcdctl "$name" --dial-timeout 5m endpoint health; done
}

# Times a restore, which must bring a deleted key back.
recovery_timed() {
    recovery_etcdctl etcd1 del data/pods/team-0/object-0 >/dev/null
    recovery_tidy
    once "$@"
    recovery_check
}

# The loop gets the snapshot as it is: it has no way to apply the later changes.
recovery_restore_rows() {
    local loop
    loop=$(recovery_timed recovery_loop)
    row "restore of $1 on three hosts (by hand: a shell loop)" "$loop" "$(recovery_timed "$quorate" recover restore "$work/recovery.db" --yes)" 1
    follower_start
    load "$(backup_endpoints)" "$recovery_pki" changes 10000 96
    backup_caught_up
    follower_end
    recovery_etcdctl etcd1 del changes/ --prefix >/dev/null
    row "the same from a continuous backup with 10,000 changes" "$loop" "$(recovery_timed "$quorate" recover restore "$work/place" --yes)" 1
    [[ $(recovery_etcdctl etcd1 get changes/ --prefix --count-only -w fields) == *'"Count" : 2500'* ]] || die "the changes were not restored"
    rm -rf "$work/place"
}

# Destroys two members, runs a command, and prints the microseconds until the first write and until the command has ended.
# The function that recovery_served names is called after the first write.
recovery_survivor() {
    local name start first address
    address=$(hosts_address etcd1)
    for name in etcd2 etcd3; do hosts_ssh "$name" 'systemctl stop etcd && rm -rf /var/lib/etcd/member'; done
    recovery_tidy
    start=$(now)
    once "$@" >"$work/whole" &
    until "$hosts_etcd/etcdctl" --endpoints "https://$address:2379" --cacert "$recovery_pki/ca.crt" --cert "$recovery_pki/client.crt" \
        --key "$recovery_pki/client.key" --command-timeout 1s put first write >/dev/null 2>&1; do
        [[ ! -s $work/failed && $(($(now) - start)) -lt 1800000000 ]] || die "no write after $*: $(tail -n 3 "$work/errors")"
    done
    first=$(($(now) - start))
    "${recovery_served:-true}"
    wait $!
    echo "$first $(<"$work/whole")"
}

recovery_forced_by_hand() {
    hosts_ssh etcd1 'systemctl stop etcd && cp -a /var/lib/etcd /var/lib/etcd.old &&
        echo "force-new-cluster: true" >>/etc/etcd/etcd.conf.yml && systemctl start etcd'
}

# The recovery by hand comes last, because it leaves a single member.
recovery_survivor_rows() {
    local new in_place by_hand
    new=$(recovery_survivor "$quorate" recover force-new-cluster --yes)
    recovery_check
    in_place=$(recovery_survivor "$quorate" recover force-new-cluster --in-place etcd1 --yes)
    recovery_check
    by_hand=$(recovery_survivor recovery_forced_by_hand)
    row "one survivor with $1 to the first write (by hand: a copy, then \`--force-new-cluster\`)" "${by_hand% *}" "${new% *}" 1
    row "to three voters" "" "${new#* }" 1
    row "with \`--in-place\`, to the first write" "${by_hand% *}" "${in_place% *}" 1
    row "with \`--in-place\`, to three voters" "" "${in_place#* }" 1
}

# Time that all CPUs of this machine have worked, in clock ticks.
recovery_ticks() { awk '$1 == "cpu" { print $2 + $3 + $4 + $7 + $8 }' /proc/stat; }

# The hosts are charged with all CPU time that Quorate did not use: recovery_cost_row WHAT WORD...
recovery_cost_row() {
    local before took
    recovery_tidy
    before=$(recovery_ticks)
    took=$(once /usr/bin/time -f '%M %U %S' -o "$work/peak" "$quorate" "${@:2}")
    tail -n 1 "$work/peak" | awk -v what="$1" -v ticks=$(($(recovery_ticks) - before)) -v rate="$(getconf CLK_TCK)" -v took="$took" \
        '{ hosts = ticks / rate - $2 - $3; printf "| `%s` | %.1f s | %.1f s | %.0f MB | 1 |\n", what, (hosts > 0 ? hosts : 0), took / 1e6, $1 * 0.001024 }'
}

recovery_cost_rows() {
    local command
    heading "$1" "CPU time of the hosts" Duration Memory
    recovery_cost_row "recover restore" recover restore "$work/recovery.db" --yes
    recovery_check
    for command in status recover space tree; do recovery_cost_row "$command" "$command"; done
    recovery_cost_row doctor doctor --mute no-backup,known-bug,slow-disk
    printf '| Tab, until the first names appear | – | %d ms | – | 1 |\n' $(($(appears "$quorate" '(›|>) ' 'get data/\t' 'configmaps/') / 1000))
    if [[ $recovery_hosts -gt 1 ]]; then recovery_cost_row "member replace" member replace etcd2 --yes; fi
    recovery_check
    recovery_etcdctl etcd1 del data/events/ --prefix >/dev/null # a fifth of the keys
    recovery_cost_row "space recover" space recover --yes --allow-outage
    [[ $(tail -n 5 "$work/errors") == *'old revisions were removed'* ]] || die "space recover has done nothing"
}

recovery_begin() {
    [[ -x /usr/bin/time ]] || die "these rows need GNU time"
    hosts_begin && hosts_etcd=$("$root/scripts/fetch-etcd" 3.7.5)
}

bench_recovery() {
    local size
    recovery_begin || return 0
    for size in ${BENCH_MIB:-200 2048}; do
        recovery_snapshot "$size"
        recovery_cluster 3 "$size"
        recovery_cost_rows "Three members with $(thousands "$size") MiB"
        heading "On hosts" "By hand" Quorate "Quorate is"
        recovery_restore_rows "$(thousands "$size") MiB"
        recovery_survivor_rows "$(thousands "$size") MiB"
    done
    hosts_bare
}

bench_largest() {
    recovery_begin || return 0
    recovery_snapshot 8192
    recovery_cluster 1 8192
    recovery_cost_rows "One member with 8,192 MiB"
    hosts_bare
}

assessment_rows() {
    recovery_cluster 5
    "$root/scripts/dev/testhosts" power-off etcd4 etcd5
    sleep 5 # one of them may have led
    row "\`recover\` of five hosts, two of them off, at the prompt" "" "$(at_prompt "$runs" recover | middle)"
    "$root/scripts/dev/testhosts" power-on etcd4 etcd5
    hosts_bare
}
