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

# Builds a cluster with one key, and deletes the data of these members.
contact_cluster() {
    local name
    hosts_bare
    (once hosts_loop 3) >/dev/null # it changes the directory
    contact_client "$(hosts_address etcd1)" put old kept >/dev/null
    for name; do hosts_ssh "$name" 'systemctl stop etcd && rm -rf /var/lib/etcd/member'; done
    rm -rf "$work/operator"
    install -D -m 600 "$hosts_folder/ssh_config" "$work/operator/.ssh/config"
    sleep 6 # see distant_settled
}

# Runs Quorate on a terminal, and agrees to all that it asks.
contact_quorate() {
    local console screen keyboard character line='' name="Type the name '([^']+)' to continue: \$"
    coproc TERMINAL {
        HOME=$work/operator QUORATE_HOME=$work/operator/.quorate TERM=dumb \
            timeout --foreground 10m script -qefc "$(printf '%q ' "$root/scripts/quorate" "$@")" /dev/null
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

# What recover advises without --repair, up to the repair WORD.... The diagnosis of a broken cluster exits with an error.
contact_commands() {
    contact_quorate recover --hosts "$(hosts_address etcd1)" || true
    contact_quorate cluster adopt etcd --hosts "$(hosts_address etcd1)" --copy-certificate
    contact_quorate recover || true
    contact_quorate "$@"
}

contact_look() { hosts_ssh "$1" 'systemctl status etcd; journalctl -n 30 -u etcd; cat /etc/default/etcd; ls /var/lib/etcd'; }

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
    for name in $(hosts_names 3); do contact_look "$name"; done
    hosts_ssh etcd1 'systemctl stop etcd && cp -a /var/lib/etcd /var/lib/etcd.old &&
        echo ETCD_FORCE_NEW_CLUSTER=true >>/etc/default/etcd && systemctl start etcd'
}

# Prints the microseconds until MEMBER accepts a write. The rest runs without the delay: contact_timed MEMBER "WIPED..." COMMAND...
contact_timed() {
    local address start repair ended='' wiped
    address=$(hosts_address "$1")
    read -ra wiped <<<"$2"
    contact_cluster "${wiped[@]}"
    distant_link 200 50 0
    start=$(now)
    once far "${@:3}" >/dev/null &
    repair=$!
    until contact_client "$address" --dial-timeout 1s --command-timeout 1s put first write >/dev/null 2>&1; do
        kill -0 "$repair" 2>/dev/null || [[ $((SECONDS - ${ended:=$SECONDS})) -lt 10 ]] || die "no write after ${*:3}: $(tail -n 3 "$work/errors")"
        sleep 0.2
    done
    echo $(($(now) - start))
    distant_link 0 10000 0
    wait "$repair"
    [[ $(contact_client "$address" get old --print-value-only) == kept ]] || die "the key is lost after ${*:3}"
}

# contact_rows WHAT MEMBER "WIPED..." FUNCTION_BY_HAND WORD...
contact_rows() {
    local theirs ours
    theirs=$(contact_timed "$2" "$3" "$4")
    ours=$(contact_timed "$2" "$3" contact_repair)
    row "$1: \`recover --repair\`" "$theirs" "$ours" 1
    ours=$(contact_timed "$2" "$3" contact_commands "${@:5}")
    row "the same with \`recover\`, \`cluster adopt\`, \`recover\` and \`$5 $6\`" "$theirs" "$ours" 1
}

distant_contact_rows() {
    contact_rows "first contact to a write through a member that was wiped" etcd2 etcd2 contact_member_by_hand member replace etcd2
    contact_rows "first contact to a write after the quorum was lost" etcd1 "etcd2 etcd3" contact_quorum_by_hand recover force-new-cluster
}
