# shellcheck shell=bash disable=SC2154 # scripts/bench assigns what is used here
# One range from two releases of etcd: 3.7 streams it, 3.5 is asked page by page. A practice cluster of each, read in turns.
# Sourced by scripts/bench, whose functions and variables it uses: root, quorate, work, keys, runs, say, once, middle, load, row.

readonly releases_old=3.5.30 releases_new=3.7.3

# With the practice cluster of a release: release VERSION COMMAND...
release() {
    local -x QUORATE_HOME=$work/etcd-$1
    local pki=$QUORATE_HOME/clusters/sandbox/pki
    local -x ETCDCTL_CACERT=$pki/ca.crt ETCDCTL_CERT=$pki/client.crt ETCDCTL_KEY=$pki/client.key ETCDCTL_ENDPOINTS=
    if [[ -e $QUORATE_HOME/endpoint ]]; then ETCDCTL_ENDPOINTS=$(<"$QUORATE_HOME/endpoint"); fi
    shift
    "$@"
}

release_up() {
    "$quorate" sandbox up --members 1 --etcd-version "$1" >/dev/null
    "$quorate" member list -w simple | awk -F', ' '{ print $5 }' >"$QUORATE_HOME/endpoint"
}

bench_releases() {
    local version
    if ! "$root/scripts/fetch-etcd" "$releases_old" "$releases_new" >/dev/null; then
        say "Not measured without etcd $releases_new: what its streams bring"
        return
    fi
    say "writing as many keys to etcd $releases_old and $releases_new"
    for version in "$releases_old" "$releases_new"; do
        release "$version" release_up "$version"
        release "$version" load fill bench 0 "$keys"
        release "$version" once "$quorate" get bench/ --prefix >/dev/null || true
    done
    for _ in $(seq "$runs"); do
        for version in "$releases_old" "$releases_new"; do
            release "$version" once "$quorate" get bench/ --prefix >>"$work/range-$version" || true
        done
    done
    row "range from etcd $releases_new (etcdctl: Quorate with etcd $releases_old)" \
        "$(middle <"$work/range-$releases_old")" "$(middle <"$work/range-$releases_new")"
    releases_end
}

releases_end() {
    local version
    for version in "$releases_old" "$releases_new"; do
        if [[ -e $work/etcd-$version ]]; then
            release "$version" "$quorate" sandbox down --purge --yes >/dev/null 2>&1 || true
        fi
    done
}
