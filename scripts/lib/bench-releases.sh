# shellcheck shell=bash disable=SC2154 # scripts/bench assigns what is used here
# One range from two releases of etcd: 3.7 streams it, 3.5 is asked page by page. A sandbox of each, read in turns.
# Sourced by scripts/bench, whose functions and variables it uses: root, quorate, work, keys, runs, say, once, middle, fill, row.

readonly releases_old=3.5.30 releases_new=3.7.5

bench_releases() {
    local version
    if ! "$root/scripts/fetch-etcd" "$releases_old" "$releases_new" >/dev/null; then
        say "Not measured without etcd $releases_new: what its streams bring"
        return
    fi
    say "writing as many keys to etcd $releases_old and $releases_new"
    for version in "$releases_old" "$releases_new"; do
        sandbox "$version" sandbox_up --members 1 --etcd-version "$version"
        sandbox "$version" fill bench 0 "$keys"
        sandbox "$version" once "$quorate" get bench/ --prefix >/dev/null || true
    done
    for _ in $(seq "$runs"); do
        for version in "$releases_old" "$releases_new"; do
            sandbox "$version" once "$quorate" get bench/ --prefix >>"$work/range-$version" || true
        done
    done
    row "range from etcd $releases_new (etcdctl: Quorate with etcd $releases_old)" \
        "$(middle <"$work/range-$releases_old")" "$(middle <"$work/range-$releases_new")"
    sandboxes_end
}
