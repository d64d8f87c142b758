# shellcheck shell=bash disable=SC2154 # scripts/bench assigns what is used here
# Three hosts behind a link with a round trip of 200 ms and 50 Mbit/s. The operator sits in a network namespace, whose cable to the
# hosts' bridge is DistantLink.java. The work by hand uses OpenSSH with connection sharing; like Quorate, it logs in once for each row.
# Sourced by scripts/bench after bench-hosts.sh and bench-recovery.sh, whose functions it uses.

distant_begin() {
    local network
    network=$(hosts_address etcd1) && network=${network%.*}
    distant_name=qfar${network##*.}
    coproc LINK { exec "${from_source[@]}" "$root/scripts/lib/DistantLink.java" "$distant_name" "$distant_name-end"; }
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
    kill "$LINK_PID" 2>/dev/null || true
    ip netns delete "$distant_name" || true
    distant_name=
}

# distant_link ROUND_TRIP_MS MBIT LOSS_PERCENT
distant_link() {
    echo "$*" >&"${LINK[1]}"
    read -r _ <&"${LINK[0]}" || die "the link does not start; it needs /dev/net/tun"
}

distant_log_out() {
    local socket
    for socket in "$work"/sharing/*.socket; do ssh -q -S "$socket" -O exit host 2>/dev/null || true; done
}

# Runs a program or a function at the operator's end of the link.
far() {
    local status=0
    nsenter "--net=/run/netns/$distant_name" bash -c "set -e; $(declare -f; declare -p root work hosts_etcd recovery_pki)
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
    hosts_ssh etcd2 "sed -i '/^initial-cluster-state:/s/new/existing/' /etc/etcd/etcd.conf.yml && systemctl start etcd"
    distant_again recovery_etcdctl etcd1 member promote "$id"
    distant_healthy etcd2
}

distant_again() {
    for _ in $(seq 60); do if "$@"; then return; else sleep 0.5; fi; done
    return 1
}

distant_data_rows() {
    local size=$1 loop ours by_hand
    distant_link 200 50 0
    loop=$(recovery_timed far recovery_loop)
    row "\`recover restore\` of $size MiB on this machine" "$loop" "$(recovery_timed far "$quorate" recover restore "$work/recovery.db" --yes)" 1
    ours=$(recovery_survivor far "$quorate" recover force-new-cluster --yes)
    recovery_check
    by_hand=$(recovery_survivor far recovery_forced_by_hand)
    row "one survivor with $size MiB, to the first write" "${by_hand% *}" "${ours% *}" 1
}

bench_distant() {
    local size loop
    recovery_begin || return 0
    recovery_cluster 3
    distant_begin
    heading "At 200 ms and 50 Mbit/s" "By hand" Quorate "Quorate is"
    distant_row status distant_status status
    distant_row recover '' recover
    distant_row doctor '' doctor --mute no-backup,known-bug,slow-disk
    distant_row "cluster plan" '' cluster plan
    distant_row "cluster restart" distant_restart cluster restart --yes
    distant_row "member replace" distant_replace member replace etcd2 --yes
    hosts_bare
    loop=$(once far hosts_loop 3)
    hosts_bare
    rm -rf "$QUORATE_HOME"/clusters/bench*
    row "\`cluster up\` on bare hosts" "$loop" "$(once far "$quorate" cluster up --file "$work/hosts.yaml" --yes)" 1
    for size in ${BENCH_MIB:-5 200}; do
        recovery_snapshot "$size"
        recovery_cluster 3 "$size"
        "$quorate" recover restore "$work/recovery.db" --yes >/dev/null 2>>"$work/errors"
        distant_data_rows "$size"
    done
    distant_end
    hosts_bare
}
