# shellcheck shell=bash disable=SC2154 # scripts/bench assigns what is used here
# The check and the salvage of a database beside etcdutl, for each size in BENCH_MIB. Sourced by scripts/bench, whose functions it uses.

# Leaves a killed member's data in $work/damage and its snapshot in $work/damage.db: damage_data DIRECTORY_OF_ETCD MIB
damage_data() {
    local logs
    say "writing $2 MiB"
    ETCD_SNAPSHOT_COUNT=20 ETCD_BACKEND_BATCH_INTERVAL=1h cost_member "$1" $(($2 * 1024 ** 2 / cost_bytes_per_key))
    "$1/etcdctl" --endpoints "$cost_url" --command-timeout 10m snapshot save "$work/damage.db" >/dev/null 2>>"$work/errors"
    # As after a power cut, the last write is only in the log.
    "$1/etcdctl" --endpoints "$cost_url" put last write >/dev/null
    kill -9 "$destination_etcd"
    wait "$destination_etcd" 2>/dev/null || true
    destination_etcd=
    mv "$work/cost" "$work/damage"
    # As on an established member, the log has at most five files, and does not reach the start.
    logs=("$work"/damage/member/wal/*.wal)
    rm "${logs[@]:0:${#logs[@]} > 6 ? ${#logs[@]} - 5 : 1}"
}

# damage_zero FIRST_PAGE PAGES
damage_zero() { dd if=/dev/zero of="$work/damage/member/snap/db" bs=4096 seek="$1" count="$2" conv=notrunc status=none; }

# Appends the duration and CPU time in microseconds and the memory of a command to a file: damage_run FILE COMMAND...
damage_run() {
    local took
    rm -rf "$work/result" && mkdir "$work/result" && sync
    took=$(once /usr/bin/time -f '%U %S %M' -o "$work/peak" "${@:2}")
    tail -n 1 "$work/peak" | awk -v took="$took" '{ printf "%s %.0f %s\n", took, ($1 + $2) * 1e6, $3 }' >>"$1"
}

damage_column() { cut -d' ' -f"$1" "$work/$2"; }

# Three runs of each program in turns, and the most memory of any: damage_rows WHAT ETCDUTL THEIR_WORDS OUR_WORDS
# shellcheck disable=SC2086 # commands with their flags
damage_rows() {
    rm -f "$work/theirs" "$work/ours"
    for _ in 1 2 3; do
        damage_run "$work/theirs" "$2" $3
        damage_run "$work/ours" "$quorate" $4
    done
    row "$1" "$(damage_column 1 theirs | middle)" "$(damage_column 1 ours | middle)" 3
    row "its CPU time" "$(damage_column 2 theirs | middle)" "$(damage_column 2 ours | middle)" 3
    memory_row "$(damage_column 3 theirs | sort -n | tail -n 1)" "$(damage_column 3 ours | sort -n | tail -n 1)" 3
}

bench_damage() {
    local etcd mib size status="snapshot status $work/damage.db"
    local restore="snapshot restore $work/damage.db --data-dir $work/result/data" copy="snapshot copy $work/damage $work/result/saved.db"
    [[ -x /usr/bin/time ]] || die "the row damage needs GNU time"
    etcd=$("$root/scripts/fetch-etcd" 3.6.16)
    heading "Damaged databases" etcdutl Quorate "Quorate is"
    for mib in ${BENCH_MIB:-200 2048}; do
        size="$(thousands "$mib") MiB"
        damage_data "$etcd" "$mib"
        damage_rows "\`snapshot status\`, $size" "$etcd/etcdutl" "$status" "$status"
        damage_zero 0 2
        PATH=$etcd:$PATH damage_rows "an exact salvage without meta pages (etcdutl: \`snapshot restore\`), $size" "$etcd/etcdutl" "$restore" "$copy"
        damage_zero 1024 256
        damage_rows "a salvage with 1 MiB of old keys zeroed (etcdutl: the same), $size" "$etcd/etcdutl" "$restore" "$copy --salvage --yes"
        rm -rf "$work/damage" "$work/damage.db" "$work/result"
    done
}

# Leaves a killed member's data in $work/damage, with the revisions of $work/damage.db: revisions_data DIRECTORY_OF_ETCD
revisions_data() {
    "$1/etcdutl" snapshot restore "$work/damage.db" --skip-hash-check --data-dir "$work/cost" 2>>"$work/errors"
    "$1/etcd" --data-dir "$work/cost" --listen-client-urls "$cost_url" --advertise-client-urls "$cost_url" \
        --listen-peer-urls http://127.0.0.1:22380 --quota-backend-bytes "$cost_quota" --unsafe-no-fsync 2>/dev/null &
    destination_etcd=$!
    "$1/etcdctl" --endpoints "$cost_url" --dial-timeout 10m --command-timeout 10m endpoint health >/dev/null 2>&1
    load "$cost_url" none changes 4000 4
    kill -9 "$destination_etcd"
    wait "$destination_etcd" 2>/dev/null || true
    destination_etcd=
    mv "$work/cost" "$work/damage"
}

# revisions_row WHAT COMMAND...
revisions_row() {
    rm -f "$work/ours"
    damage_run "$work/ours" "${@:2}"
    awk -v what="$1" '{ printf "| %s | %.0f s | %.0f s | %.0f MB | 1 |\n", what, $1 / 1e6, $2 / 1e6, $3 * 0.001024 }' "$work/ours"
}

bench_revisions() {
    local etcd count=${BENCH_REVISIONS:-5000000} copy=(snapshot copy "$work/damage" "$work/result/saved.db")
    [[ -x /usr/bin/time ]] || die "the row revisions needs GNU time"
    etcd=$("$root/scripts/fetch-etcd" 3.6.16)
    say "writing $(thousands "$count") revisions" # etcd would need much longer for them
    "${from_source[@]}" "$loads/BenchDatabase.java" "$work/damage.db" "$count"
    revisions_data "$etcd"
    heading "$(thousands "$count") revisions in $(($(stat -c %s "$work/damage.db") / 1000000)) MB" Duration "CPU time" Memory
    damage_zero 0 2
    PATH=$etcd:$PATH revisions_row "an exact salvage without meta pages" "$quorate" "${copy[@]}"
    damage_zero 1024 256
    revisions_row "a salvage with 1 MiB zeroed" "$quorate" "${copy[@]}" --salvage --yes
    # The written file has no raft index, so no page of it is trusted. With -c, the launcher chooses the options of a console.
    rm -r "$work/damage/member/wal" && mv "$work/damage.db" "$work/damage/member/snap/db"
    damage_zero 1024 256
    revisions_row "a salvage in which every key is uncertain, in a console" "$quorate" -c "${copy[*]} --salvage --yes"
    # shellcheck disable=SC2016 # for the inner shell
    QUORATE_JAVA_OPTIONS=-Xmx$((count / 5000))m revisions_row "its refusal in too small a heap" \
        sh -c '"$@" 2>&1 | grep -q "has memory for only"' sh "$quorate" "${copy[@]}" --salvage --yes
    rm -rf "$work/damage" "$work/result"
}
