#!/bin/bash
# Decides what the member is before etcd starts. IMITATED_CHART, 10 or 12, is a variable of the image.
# shellcheck source=scripts/dev/charts/bitnami/image/common.sh
. /opt/bitnami/scripts/etcd/common.sh

readonly members=${ETCD_INITIAL_CLUSTER:-} peer_url=${ETCD_INITIAL_ADVERTISE_PEER_URLS:-} log=/tmp/etcd.log
background=

start_etcd() {
    [[ -z $background ]] || return 0
    : >"$log"
    etcd >"$log" 2>&1 &
    background=$!
}

stop_etcd() {
    [[ -n $background ]] || return 0
    kill "$background" 2>/dev/null || true
    wait "$background" || true
    background=
}

for_a_minute() {
    local end=$((SECONDS + 60))
    until "$@" >/dev/null 2>&1; do
        [[ $SECONDS -lt $end ]] || return 1
        sleep 2
    done
}

has_data() { [[ -n $(find "$data" -mindepth 1 -maxdepth 1 ! -name lost+found 2>/dev/null) ]]; }
several_members() { [[ $members == *,* ]]; }
all_pods_have_addresses() { ! on_kubernetes || [[ $(pods | wc -l) -eq $(tr , '\n' <<<"$members" | wc -l) ]]; }
id_with_url() { { ask_cluster member list | grep -F "$1" | cut -d, -f1; } || true; }

# With three pods, both others must be healthy.
others_are_healthy() {
    local pod healthy=0
    for pod in $(other_pods); do
        if as_root --endpoints "$pod" endpoint health >/dev/null 2>&1; then healthy=$((healthy + 1)); fi
    done
    [[ $healthy -ge $((($(pods | wc -l) + 1) / 2)) ]]
}

add_self() {
    say "adding this member to the cluster"
    mkdir -p "$data"
    ask_cluster member add "${ETCD_NAME:?}" --peer-urls "$peer_url" | sed -n 's/^ETCD_/export &/p' >"$data/new_member_envs"
}

join_when_healthy() {
    until others_are_healthy; do say "waiting for a healthy cluster" && sleep 10; done
    until add_self; do sleep 10; done
    # shellcheck source=/dev/null
    . "$data/new_member_envs"
}

store_member_id() {
    local id=
    start_etcd
    if for_a_minute ask_cluster member list; then
        until [[ -n $id ]]; do sleep 1 && id=$(id_with_url "$own_url"); done
        mkdir -p "$data"
        echo "$id" >"$data/member_id"
    fi
    stop_etcd
}

was_removed() {
    grep -qs '^Member .* removed from cluster' "$removal_log" || [[ ! -d $data/member/snap && ! -s $data/member_id ]]
}

empty_in_chart_10() {
    if several_members; then
        if [[ ${ETCD_INITIAL_CLUSTER_STATE:-} == new ]]; then for_a_minute all_pods_have_addresses; else join_when_healthy; fi
    fi
    store_member_id
}

healthy_in_chart_10() {
    if was_removed; then
        say "deleting the data"
        rm -rf "${data:?}"/* "$removal_log"
        add_self
        export ETCD_INITIAL_CLUSTER_STATE=existing
        store_member_id
        return
    fi
    rm -f "$removal_log" || true
    [[ -s $data/member_id ]] || return 0
    on_kubernetes || { start_etcd && sleep 3; }
    ask_cluster member update "$(<"$data/member_id")" --peer-urls "$peer_url"
    stop_etcd
}

remove_old_self() {
    local id
    id=$(id_with_url "$peer_url")
    if [[ -n $id ]]; then ask_cluster member remove "$id"; fi
}

empty_in_chart_12() {
    several_members || return 0
    if ask_cluster endpoint status --cluster >/dev/null 2>&1; then
        remove_old_self
        join_when_healthy
    else
        for_a_minute all_pods_have_addresses
    fi
}

# A trial start that neither finds a peer nor says why, as after a panic, waits for ever.
healthy_in_chart_12() {
    local rejected='permanently removed|ID mismatch|"level":"fatal"'
    start_etcd
    until grep -qE "$rejected|established TCP streaming" "$log"; do sleep 0.5; done
    stop_etcd
    grep -qE "$rejected" "$log" || return 0
    say "deleting the data"
    rm -rf "$data"
    remove_old_self
    add_self
}

# DNS may not know any pod yet, so each attempt asks again.
answers_without_login() { etcdctl --endpoints "$(endpoints)" member list; }

enable_authentication() {
    start_etcd
    for_a_minute answers_without_login || return 0
    for_a_minute ask_cluster auth status || return 0
    [[ $(ask_cluster auth status) == *false* ]] || return 0
    ask_cluster user add "root:$password"
    ask_cluster user grant-role root root
    ask_cluster auth enable
}

trap stop_etcd EXIT
[[ -n $password || ${ALLOW_NONE_AUTHENTICATION:-} == yes ]] || { say "set ETCD_ROOT_PASSWORD or ALLOW_NONE_AUTHENTICATION" && exit 1; }
if ! has_data; then
    say "no data"
    "empty_in_chart_${IMITATED_CHART:?}"
elif several_members && others_are_healthy; then
    "healthy_in_chart_$IMITATED_CHART"
fi
if [[ -n $password ]] && { ! several_members || [[ ${members%%,*} == *"$peer_url" ]]; }; then enable_authentication; fi
