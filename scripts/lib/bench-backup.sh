# shellcheck shell=bash disable=SC2154 # scripts/bench assigns what is used here
# A continuous backup of three real hosts with 100 MiB of random values: what the follower costs, and the restore of BENCH_KEYS
# later changes. Sourced by scripts/bench after bench-recovery.sh, whose functions it uses.

backup_follow() {
    : >"$work/follower"
    "$quorate" snapshot follow "$work/place" 2>>"$work/follower" &
    follower=$!
    until grep -q '^saving the changes' "$work/follower"; do
        kill -0 "$follower" || die "the follower has ended: $(<"$work/follower")"
        sleep 0.2
    done
}

backup_end() {
    if [[ -n ${follower:-} ]]; then kill "$follower" && wait "$follower"; fi
    follower=
}

# Eight scripts of single puts. Each key is put four times.
backup_scripts() {
    local part
    for part in $(seq 8); do
        seq $((keys / 8)) | awk -v part="$part" -v keys=$((keys / 32)) '{ printf "put changes/%d/%d %0256d\n", part, $1 % keys, $1 }' \
            >"$work/changes.$part"
    done
    seq 5000 | awk '{ printf "put writer %0256d\n", $1 }' >"$work/writer"
}

backup_writer_row() {
    for _ in $(seq "$runs"); do
        once "$quorate" run "$work/writer" >>"$work/alone"
        backup_follow
        # A follower runs for months. In its first seconds it also compiles its code.
        head -n 1000 "$work/writer" | "$quorate" >/dev/null
        once "$quorate" run "$work/writer" >>"$work/followed"
        backup_end
    done
    row "5,000 \`put\`, one after the other, with a follower (beside none)" "$(middle <"$work/alone")" "$(middle <"$work/followed")"
    rm -r "$work/place"
}

# Restores the snapshot as one member on this machine and puts each change, over one connection. Its data is not on the hosts yet.
backup_replay() {
    local part url=http://127.0.0.1:22379 peer=http://127.0.0.1:22380
    "$hosts_etcd/etcdutl" snapshot restore "$work"/place/*.db --data-dir "$work/replay"
    "$hosts_etcd/etcd" --data-dir "$work/replay" --listen-client-urls "$url" --advertise-client-urls "$url" --listen-peer-urls "$peer" \
        2>/dev/null &
    destination_etcd=$!
    "$hosts_etcd/etcdctl" --endpoints "$url" --dial-timeout 60s --command-timeout 60s endpoint health
    for part in $(seq 8); do QUORATE_HOME=$work/replay-home "$quorate" --endpoints "$url" run "$work/changes.$part"; done
    "$hosts_etcd/etcdctl" --endpoints "$url" get changes/ --prefix --count-only -w fields | grep Count >"$work/replayed"
    kill "$destination_etcd"
    wait "$destination_etcd" || true
    destination_etcd=
}

backup_restore_row() {
    local part name writers=() memory before ours theirs
    backup_follow
    for part in $(seq 8); do
        "$quorate" run "$work/changes.$part" >/dev/null 2>>"$work/errors" &
        writers+=($!)
    done
    wait "${writers[@]}"
    sleep 2
    memory=$(awk '$1 == "VmHWM:" { print int($2 * 1024 / 1000000) }' "/proc/$follower/status")
    backup_end
    before=$(recovery_etcdctl etcd1 get changes/ --prefix | sha256sum)
    recovery_etcdctl etcd1 del changes/ --prefix >/dev/null
    ours=$(once "$quorate" recover restore "$work/place" --yes)
    recovery_check
    for name in $(hosts_names 3); do
        [[ $(recovery_etcdctl "$name" get changes/ --prefix | sha256sum) == "$before" ]] || die "$name does not have all changes"
    done
    theirs=$(once backup_replay)
    [[ $(<"$work/replayed") == *": $((8 * (keys / 32)))" ]] || die "the replay does not have all changes"
    row "restore of 100 MiB and $keys changes on three hosts (beside replaying them one by one)" "$theirs" "$ours" 1
    echo "| most memory of the follower meanwhile | – | $memory MB | – | 1 |"
}

bench_backup() {
    local number
    hosts_begin || return 0
    unset "${!ETCDCTL_@}"
    recovery_cluster 3
    for number in $(seq 100); do head -c 1M /dev/urandom | recovery_etcdctl etcd1 put "data/$number" >/dev/null; done
    backup_scripts
    backup_writer_row
    backup_restore_row
    hosts_bare
}
