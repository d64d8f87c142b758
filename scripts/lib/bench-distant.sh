# shellcheck shell=bash disable=SC2154 # scripts/bench assigns what is used here
# Three hosts behind a link with a round trip of 200 ms and 50 Mbit/s. The operator sits in a network namespace, whose cable to the
# hosts' bridge is DistantLink.java. The work by hand uses OpenSSH with connection sharing; like Quorate, it logs in once for each row.
# Sourced by scripts/bench after bench-hosts.sh and bench-recovery.sh, whose functions it uses.

distant_begin() {
    local network
    network=$(hosts_address etcd1) && network=${network%.*}
    distant_name=qfar${network##*.}
    coproc LINK { exec "${from_source[@]}" "$root/scripts/lib/DistantLink.java" "$distant_name" "$distant_name-end"; }
    exec {distant_orders}>&"${LINK[1]}" {distant_answers}<&"${LINK[0]}" # subshells do not get those of coproc
    distant_link 0 10000 0
    ip netns add "$distant_name"
    # A bridge takes the lowest address of its ports, and the hosts remember the old one.
    ip link set "$distant_name" address fe:ff:ff:ff:ff:ff master "qhosts${network##*.}" up
    ip link set "$distant_name-end" netns "$distant_name"
    ip -n "$distant_name" address add "$network.2/24" dev "$distant_name-end"
    ip -n "$distant_name" link set "$distant_name-end" up
    ip -n "$distant_name" link set lo up
    mkdir "$work/sharing"
    { printf 'ControlMaster auto\nControlPersist 5m\nControlPath %s/sharing/%%n.socket\n' "$work" && cat "$hosts_folder/ssh_config"; } >"$work/sharing/ssh_config"
}

distant_end() {
    if [[ -z ${distant_name:-} ]]; then return; fi
    distant_log_out
    # shellcheck disable=SC2153 # coproc sets it
    kill "${LINK_PID:-}" 2>/dev/null || true
    ip netns delete "$distant_name" || true
    distant_name=
}

# distant_link ROUND_TRIP_MS MBIT LOSS_PERCENT
distant_link() {
    echo "$*" >&"$distant_orders"
    read -r _ <&"$distant_answers" || die "the link does not start; it needs /dev/net/tun"
}

distant_log_out() {
    local socket
    for socket in "$work"/sharing/*.socket; do ssh -q -S "$socket" -O exit host 2>/dev/null || true; done
}

# Runs a program or a function at the operator's end of the link.
far() {
    local status=0
    nsenter "--net=/run/netns/$distant_name" bash -c "set -e; $(declare -f; declare -p root quorate work hosts_etcd recovery_pki)
        hosts_folder=\$work/sharing; \"\$@\"" bash "$@" || status=$?
    distant_log_out
    return "$status"
}

# The microseconds of a command at 200 ms, and its round trips: the time that the link adds, divided by 200 ms.
distant_timed() {
    local near slow
    distant_link 0 50 0
    near=$(distant_settled far "$@")
    distant_link 200 50 0
    slow=$(distant_settled far "$@")
    distant_took=$slow distant_trips=$(((slow - near + 100000) / 200000))
}

# etcd refuses a change of its members until they have been connected for five seconds.
distant_settled() { sleep 6 && once "$@"; }

# distant_row WHAT FUNCTION_BY_HAND WORD...; the function may be empty.
distant_row() {
    local theirs='' trips=''
    if [[ -n $2 ]]; then
        distant_timed "$2"
        theirs=$distant_took trips=", by hand $distant_trips"
    fi
    distant_timed "$quorate" "${@:3}"
    row "\`$1\` (round trips: $distant_trips$trips)" "$theirs" "$distant_took" 1
}

distant_status() { recovery_etcdctl etcd1 endpoint status --cluster && recovery_etcdctl etcd1 alarm list; }

distant_healthy() { recovery_etcdctl "$1" --dial-timeout 1m endpoint health; }

distant_restart() {
    local name
    for name in $(hosts_names 3); do
        recovery_etcdctl "$name" endpoint health --cluster
        hosts_ssh "$name" systemctl restart etcd
        distant_healthy "$name"
    done
}

distant_replace() {
    local id
    recovery_etcdctl etcd1 endpoint health --cluster
    recovery_etcdctl etcd1 snapshot save "$work/before.db"
    id=$(recovery_etcdctl etcd1 member list | awk -F', ' '$3 == "etcd2" { print $1 }')
    hosts_ssh etcd2 "systemctl stop etcd && mkdir /var/lib/etcd.parked-$id && mv /var/lib/etcd/member /var/lib/etcd.parked-$id"
    recovery_etcdctl etcd1 member remove "$id"
    id=$(distant_again recovery_etcdctl etcd1 member add etcd2 --learner --peer-urls "https://$(hosts_address etcd2):2380" | awk 'NR == 1 { print $2 }')
    hosts_ssh etcd2 "sed -i '/^initial-cluster-state:/s/new/existing/' /etc/etcd/etcd.conf.yml &&
        rm -f /etc/systemd/system/etcd.service.d/quorate-data.conf && systemctl daemon-reload && systemctl start etcd"
    distant_again recovery_etcdctl etcd1 member promote "$id"
    distant_healthy etcd2
}

distant_again() {
    for _ in $(seq 60); do if "$@"; then return; else sleep 0.5; fi; done
    return 1
}

# The bytes that have crossed the link in both directions.
distant_bytes() { echo $(($(<"/sys/class/net/$distant_name/statistics/rx_bytes") + $(<"/sys/class/net/$distant_name/statistics/tx_bytes"))); }

# The bytes that have reached the operator, with the headers of their packets.
distant_downloaded() { cat "/sys/class/net/$distant_name/statistics/tx_bytes"; }

distant_megabytes_since() { awk -v bytes=$(($(distant_bytes) - $1)) 'BEGIN { printf "%.1f MB", bytes / 1e6 }'; }

# Fills the cluster with so many MiB, without the link.
distant_fill() {
    recovery_snapshot "$1"
    recovery_cluster 3 "$1"
    "$quorate" recover restore "$work/recovery.db" --yes >/dev/null 2>>"$work/errors"
}

# distant_restore_row WHAT TIME_BY_HAND SNAPSHOT
distant_restore_row() {
    local before took
    before=$(distant_bytes)
    took=$(recovery_timed far "$quorate" recover restore "$3" --yes)
    row "\`recover restore\` of $1 ($(distant_megabytes_since "$before") cross the link)" "$2" "$took" 1
}

distant_restore_rows() {
    distant_link 200 50 0
    distant_fill 5
    distant_restore_row "5 MiB on this machine" "$(recovery_timed far recovery_loop)" "$work/recovery.db"
    distant_fill 100
    distant_restore_row "100 MiB on this machine" "$(recovery_timed far recovery_loop)" "$work/recovery.db"
    "$quorate" snapshot copy "$work/recovery.db" etcd1:/var/backups/ >/dev/null 2>>"$work/errors"
    distant_restore_row "100 MiB on a host" "" etcd1:/var/backups/recovery.db
}

# Notes the bytes up to the first write. The copy for this machine follows at full speed, to save time.
distant_served() {
    distant_megabytes_since "$distant_before" >"$work/crossed"
    distant_link 0 10000 0
}

# distant_survivor ROUND_TRIP_MS WORD...: prints the microseconds to the first write.
distant_survivor() {
    local times
    distant_link "$1" 50 0
    distant_before=$(distant_bytes)
    times=$(recovery_served=distant_served recovery_survivor far "${@:2}")
    echo "${times% *}"
}

# The recoveries by hand come last, because they leave a single member. It would accept a write before the second one begins.
distant_survivor_rows() {
    local size=${BENCH_MIB:-2048} what near slow crossed
    what="one survivor with $(thousands "$size") MiB, to the first write"
    distant_fill "$size"
    near=$(distant_survivor 0 "$quorate" recover force-new-cluster --yes)
    recovery_check
    slow=$(distant_survivor 200 "$quorate" recover force-new-cluster --yes)
    recovery_check
    crossed=$(<"$work/crossed")
    row "$what ($crossed cross the link until then)" "$(distant_survivor 200 recovery_forced_by_hand)" "$slow" 1
    hosts_ssh etcd1 "systemctl stop etcd && sed -i /^force-new-cluster:/d /etc/etcd/etcd.conf.yml"
    row "the same at 0 ms" "$(distant_survivor 0 recovery_forced_by_hand)" "$near" 1
}

distant_reads_rows() {
    distant_row status distant_status status
    distant_row recover '' recover
    distant_row doctor '' doctor --mute no-backup,known-bug,slow-disk
    distant_row "cluster plan" '' cluster plan
}

distant_changes_rows() {
    distant_row "cluster restart" distant_restart cluster restart --yes
    distant_row "member replace" distant_replace member replace etcd2 --yes
}

distant_up_rows() {
    local loop
    distant_link 200 50 0
    hosts_bare
    loop=$(once far hosts_loop 3)
    hosts_bare
    rm -rf "$QUORATE_HOME"/clusters/bench*
    row "\`cluster up\` on bare hosts" "$loop" "$(once far "$quorate" cluster up --file "$work/hosts.yaml" --yes)" 1
}

# The parts run in this order, because the first two use the cluster that is built here.
bench_distant() {
    local part parts=(reads changes up contact restore survivor) chosen
    read -ra chosen <<<"${BENCH_PARTS:-${parts[*]}}"
    for part in "${chosen[@]}"; do
        [[ " ${parts[*]} " == *" $part "* ]] || die "BENCH_PARTS has the unknown part $part: choose from ${parts[*]}"
    done
    recovery_begin || return 0
    if [[ ${chosen[*]} == contact ]]; then
        "$root/scripts/dev/testhosts" up 3 >/dev/null
        recovery_pki=
    else
        recovery_cluster 3
    fi
    distant_begin
    heading "At 200 ms and 50 Mbit/s" "By hand" Quorate "Quorate is"
    for part in "${parts[@]}"; do
        if [[ " ${chosen[*]} " == *" $part "* ]]; then "distant_${part}_rows"; fi
    done
    distant_end
    hosts_bare
}
