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

backup_memory() { awk '$1 == "VmHWM:" { print int($2 * 1024 / 1000000) }' "/proc/$follower/status"; }

# Writes to all three hosts: backup_load WORD...
backup_load() {
    local name pki=$QUORATE_HOME/clusters/bench3/pki endpoints=''
    for name in $(hosts_names 3); do endpoints+=",https://$(hosts_address "$name"):2379"; done
    ETCDCTL_ENDPOINTS=${endpoints#,} ETCDCTL_CACERT=$pki/ca.crt ETCDCTL_CERT=$pki/client.crt ETCDCTL_KEY=$pki/client.key load "$@"
}

# The figures of the steady writers in the next ten seconds.
backup_steady() {
    local figures
    echo 10 >&"${WRITERS[1]:?the writers have ended}"
    read -r -u "${WRITERS[0]}" figures || die "the writers have ended"
    echo "$figures"
}

# The median of a column of those figures with and without a follower: backup_steady_row WHAT COLUMN FORMAT DIVISOR
backup_steady_row() {
    awk -v what="$1" -v format="$3" -v divisor="$4" -v runs="$runs" \
        -v alone="$(cut -d' ' -f"$2" "$work/alone" | middle)" -v followed="$(cut -d' ' -f"$2" "$work/followed" | middle)" 'BEGIN {
        printf "| %s with a follower (beside none) | " format " | " format " | %+.0f %% | %d |\n",
            what, alone / divisor, followed / divisor, (followed / alone - 1) * 100, runs }'
}

# Writers and follower run for months. What they do while they compile their code does not count.
backup_writer_rows() {
    local input writers
    coproc WRITERS { backup_load steady; }
    # shellcheck disable=SC2153 # coproc sets it
    writers=$WRITERS_PID input=${WRITERS[1]}
    backup_steady >/dev/null
    for _ in $(seq "$runs"); do
        backup_steady >>"$work/alone"
        backup_follow
        backup_steady >/dev/null
        backup_steady >>"$work/followed"
        backup_memory >>"$work/memory"
        backup_end
    done
    exec {input}>&-
    wait "$writers"
    say "mean microseconds of a put in each run, alone: $(cut -d' ' -f2 "$work/alone" | xargs);" \
        "with a follower: $(cut -d' ' -f2 "$work/followed" | xargs)"
    backup_steady_row "\`put\` a second of 20 steady writers" 3 %d 1
    backup_steady_row "median time of such a \`put\`" 1 "%.2f ms" 1000
    backup_steady_row "mean time of such a \`put\`" 2 "%.2f ms" 1000
    echo "| most memory of the follower meanwhile | – | $(sort -n "$work/memory" | tail -n 1) MB | – | $runs |"
    rm -r "$work/place"
}

# Restores the snapshot as one member on this machine and puts each change, over one connection. Its data is not on the hosts yet.
backup_replay() {
    local url=http://127.0.0.1:22379 peer=http://127.0.0.1:22380
    "$hosts_etcd/etcdutl" snapshot restore "$work"/place/*.db --data-dir "$work/replay"
    "$hosts_etcd/etcd" --data-dir "$work/replay" --listen-client-urls "$url" --advertise-client-urls "$url" --listen-peer-urls "$peer" \
        2>/dev/null &
    destination_etcd=$!
    "$hosts_etcd/etcdctl" --endpoints "$url" --dial-timeout 60s --command-timeout 60s endpoint health
    ETCDCTL_ENDPOINTS=$url load changes "$keys" 1
    "$hosts_etcd/etcdctl" --endpoints "$url" get changes/ --prefix | sha256sum >"$work/replayed"
    kill "$destination_etcd"
    wait "$destination_etcd" || true
    destination_etcd=
}

# Until the place has all that the cluster has.
backup_caught_up() {
    local revision
    revision=$(recovery_etcdctl etcd1 get changes -w fields | awk '$1 == "\"Revision\"" { print $3 }')
    for _ in $(seq 30); do
        if [[ $("$quorate" snapshot list "$work/place" -w json) == *"\"lastRevision\":$revision,"* ]]; then return; fi
        sleep 1
    done
    die "the follower has not saved revision $revision: $(<"$work/follower")"
}

backup_restore_row() {
    local name memory before ours theirs took
    backup_follow
    took=$SECONDS
    backup_load changes "$keys" 96
    took=$((SECONDS - took))
    backup_caught_up
    memory=$(backup_memory)
    backup_end
    before=$(recovery_etcdctl etcd1 get changes/ --prefix | sha256sum)
    recovery_etcdctl etcd1 del changes/ --prefix >/dev/null
    ours=$(once "$quorate" recover restore "$work/place" --yes)
    recovery_check
    for name in $(hosts_names 3); do
        [[ $(recovery_etcdctl "$name" get changes/ --prefix | sha256sum) == "$before" ]] || die "$name does not have all changes"
    done
    theirs=$(once backup_replay)
    [[ $(<"$work/replayed") == "$before" ]] || die "the replay does not have all changes"
    row "restore of 100 MiB and $(thousands "$keys") changes on three hosts (beside replaying them one by one)" "$theirs" "$ours" 1
    echo "| most memory of the follower while they were made, in $took s | – | $memory MB | – | 1 |"
}

bench_backup() {
    local number
    hosts_begin || return 0
    unset "${!ETCDCTL_@}"
    recovery_cluster 3
    for number in $(seq 100); do head -c 1M /dev/urandom | recovery_etcdctl etcd1 put "data/$number" >/dev/null; done
    backup_writer_rows
    backup_restore_row
    hosts_bare
}
