# shellcheck shell=bash disable=SC2154 # scripts/bench assigns what is used here
# From the first command to the first write, on a broken cluster behind the distant link. Each run gets a new cluster that was built
# without Quorate, and an empty state directory. Quorate runs on a terminal, where every question is answered at once. The expert knows
# the layout, and has no certificate on this machine either. Sourced by scripts/bench after bench-distant.sh, whose functions it uses.

# etcdctl on a host: contact_etcdctl HOST WORD...
contact_etcdctl() {
    hosts_ssh "$1" etcdctl --endpoints https://127.0.0.1:2379 --cacert /etc/etcd/pki/ca.crt --cert /etc/etcd/pki/server.crt \
        --key /etc/etcd/pki/server.key "${@:2}"
}

# etcdctl on this machine, without the link: contact_client ADDRESS WORD...
contact_client() {
    "$hosts_etcd/etcdctl" --endpoints "https://$1:2379" --cacert "$work/loop/ca.crt" --cert "$work/loop/etcd1-server.crt" \
        --key "$work/loop/etcd1-server.key" "${@:2}"
}

# Builds a cluster whose WAL has BENCH_WAL_MB of random values.
contact_cluster() {
    "$root/scripts/dev/testhosts" fresh "$contact_hosts" >/dev/null
    (once hosts_loop 3) >/dev/null # it changes the directory
    cp "$work/loop/etcd1-server.crt" "$work/loop/client.crt"
    cp "$work/loop/etcd1-server.key" "$work/loop/client.key"
    load "https://$(hosts_address etcd1):2379" "$work/loop" data $((${BENCH_WAL_MB:-50} * 100)) 10000 >&2 || die "the cluster was not filled"
    contact_client "$(hosts_address etcd1)" put old kept >/dev/null
    rm -rf "$work/operator"
    install -D -m 600 <(grep -v '^Control' "$work/sharing/ssh_config") "$work/operator/.ssh/config"
}

contact_wipe() { hosts_ssh "${1:-etcd2}" 'systemctl stop etcd && rm -rf /var/lib/etcd/member'; }
contact_wipe_two() { contact_wipe etcd2 && contact_wipe etcd3; }
contact_power_off() { "$root/scripts/dev/testhosts" power-off etcd2 etcd3 >/dev/null; }

# Runs Quorate on a terminal, and agrees to all that it asks.
contact_quorate() {
    local console screen keyboard character line='' name="Type the name '([^']+)' to continue: \$"
    coproc TERMINAL {
        HOME=$work/operator QUORATE_HOME=$work/operator/.quorate TERM=dumb \
            timeout --foreground 10m script -qefc "$(printf '%q ' /usr/bin/time -f %M -o "$work/peak" "$quorate" "$@")" /dev/null
    }
    # shellcheck disable=SC2153 # coproc sets it
    console=$TERMINAL_PID
    exec {screen}<&"${TERMINAL[0]}" {keyboard}>&"${TERMINAL[1]}" # those of coproc are closed as soon as it exits
    while IFS= read -r -d '' -n 1 -u "$screen" character; do
        line+=$character
        if [[ $line == *'(yes/no) ' ]]; then
            echo yes >&"$keyboard"
        elif [[ $line == *': ' && $line =~ $name ]]; then
            echo "${BASH_REMATCH[1]}" >&"$keyboard"
        elif [[ $character == $'\n' ]]; then
            printf %s "$line" >&2
            line=
        fi
    done
    exec {screen}<&- {keyboard}>&-
    wait "$console"
}

contact_repair() { contact_quorate recover --hosts "$(hosts_address etcd1)" --repair; }

contact_look() { hosts_ssh -o ConnectTimeout=5 "$1" 'systemctl status etcd; journalctl -n 30 -u etcd; cat /etc/default/etcd; ls /var/lib/etcd'; }

contact_member_by_hand() {
    local id
    id=$(contact_etcdctl etcd1 member list | awk -F', ' '$3 == "etcd2" { print $1 }')
    contact_etcdctl etcd1 --command-timeout 1s endpoint status --cluster || true
    contact_look etcd2
    contact_etcdctl etcd1 snapshot save /var/tmp/before.db
    contact_etcdctl etcd1 member remove "$id"
    id=$(distant_again contact_etcdctl etcd1 member add etcd2 --learner --peer-urls "https://$(hosts_address etcd2):2380" | awk 'NR == 1 { print $2 }')
    hosts_ssh etcd2 'echo ETCD_INITIAL_CLUSTER_STATE=existing >>/etc/default/etcd && systemctl start etcd'
    distant_again contact_etcdctl etcd1 member promote "$id"
}

contact_quorum_by_hand() {
    local name
    contact_etcdctl etcd1 endpoint status
    for name in $(hosts_names 3); do contact_look "$name" || true; done
    hosts_ssh etcd1 'systemctl stop etcd && cp -a /var/lib/etcd /var/lib/etcd.old &&
        echo ETCD_FORCE_NEW_CLUSTER=true >>/etc/default/etcd && systemctl start etcd'
}

# Prints the microseconds until MEMBER accepts a write. The rest runs without the delay: contact_timed MEMBER DAMAGE COMMAND...
contact_timed() {
    local address start repair ended='' before
    address=$(hosts_address "$1")
    contact_cluster
    "$2"
    sleep 6 # see distant_settled
    before=$(distant_downloaded)
    distant_link 200 50 0
    start=$(now)
    once far "${@:3}" >/dev/null &
    repair=$!
    until contact_client "$address" --dial-timeout 1s --command-timeout 1s put first write >/dev/null 2>&1; do
        kill -0 "$repair" 2>/dev/null || [[ $((SECONDS - ${ended:=$SECONDS})) -lt 10 ]] || die "no write after ${*:3}: $(tail -n 3 "$work/errors")"
        sleep 0.2
    done
    echo $(($(now) - start))
    echo $(($(distant_downloaded) - before)) >"$work/downloaded"
    distant_link 0 10000 0
    wait "$repair"
    echo $(($(distant_downloaded) - before)) >>"$work/downloaded"
    [[ $(contact_client "$address" get old --print-value-only) == kept ]] || die "the key is lost after ${*:3}"
}

# The hosts that are off remain to be dealt with, so the exit status is that of a cluster with a problem.
contact_repair_part() { contact_repair || true; }

# contact_row WHAT MEMBER DAMAGE FUNCTION_BY_HAND [FUNCTION]
contact_row() {
    local theirs ours cost
    theirs=$(contact_timed "$2" "$3" "$4")
    ours=$(contact_timed "$2" "$3" "${5:-contact_repair}")
    cost=$(tail -n 1 "$work/peak" | cat "$work/downloaded" - | paste -s |
        awk '{ printf "%.1f MB downloaded until then, %.1f MB in all; %.0f MB of memory", $1 / 1e6, $2 / 1e6, $3 * 0.001024 }')
    row "first contact to a write $1 ($cost)" "$theirs" "$ours" 1
}

# A fourth host is the bastion. The operator's packets to the members are dropped, as by a firewall.
contact_bastion_row() {
    local name contact_hosts=4
    cp "$work/sharing/ssh_config" "$work/direct"
    for name in $(hosts_names 3); do
        printf 'Host %s %s\n    ProxyJump etcd4\n' "$name" "$(hosts_address "$name")" >>"$work/sharing/ssh_config"
        ip -n "$distant_name" neighbour replace "$(hosts_address "$name")" lladdr 02:00:00:00:00:01 dev "$distant_name-end"
    done
    contact_row "through a wiped member, behind a bastion" etcd2 contact_wipe contact_member_by_hand
    ip -n "$distant_name" neighbour flush dev "$distant_name-end" nud permanent
    mv "$work/direct" "$work/sharing/ssh_config"
}

distant_contact_rows() {
    local each contact_hosts=3
    for each in ${BENCH_CONTACT:-wiped quorum off bastion}; do
        case $each in
            wiped) contact_row "through a wiped member" etcd2 contact_wipe contact_member_by_hand ;;
            quorum) contact_row "after two members were wiped" etcd1 contact_wipe_two contact_quorum_by_hand ;;
            off) contact_row "with two hosts off" etcd1 contact_power_off contact_quorum_by_hand contact_repair_part ;;
            bastion) contact_bastion_row ;;
            *) die "BENCH_CONTACT has the unknown row $each: choose from wiped quorum off bastion" ;;
        esac
    done
    "$root/scripts/dev/testhosts" fresh 3 >/dev/null
}
