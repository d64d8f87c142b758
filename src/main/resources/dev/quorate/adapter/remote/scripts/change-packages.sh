#!/bin/sh
# change-packages downloaded|download|install VERSION PACKAGE...: another version of etcd's packages, newer or older.
# "downloaded" changes nothing, and succeeds if the packages can be installed without the network.
set -eu
action=$1 version=$2
shift 2
# Scripts of packages must not restart the member: it does not have its new configuration yet, and may be the leader.
export LC_ALL=C DEBIAN_FRONTEND=noninteractive SYSTEMD_OFFLINE=1 NEEDRESTART_SUSPEND=1

if ! command -v apt-get >/dev/null; then
    for package; do
        set -- "$@" "$package-$version"
        shift
    done
    case $action in
        downloaded) exec dnf -q -y --cacheonly --downloadonly install "$@" ;;
        download) exec dnf -q -y --refresh --downloadonly install "$@" ;;
        *) exec dnf -q -y install "$@" ;;
    esac
fi

# A source that fails may not be the one that has etcd.
updated=
[ "$action" != download ] || updated=$(apt-get -q update 2>&1) || updated="Failed to fetch"
for package; do
    offered=$(apt-cache madison "$package" | awk '$NF == "Packages" { print $3 }' | uniq)
    chosen=$(printf '%s\n' "$offered" | grep -E -m 1 "^([0-9]+:)?$version([-+]|\$)") || {
        case $updated in *"Failed to fetch"*)
            echo "apt-get update failed, and the old package lists do not have $package $version" >&2
            exit 1
        esac
        echo "the package repositories do not have $package $version; available versions: $(printf '%s\n' "${offered:-none}" | paste -s -d ' ')" >&2
        exit 1
    }
    set -- "$@" "$package=$chosen"
    shift
done
set -- -qq --allow-downgrades --no-remove -o DPkg::Lock::Timeout=60 -o DPkg::Options::=--force-confold install "$@"
case $action in
    downloaded)
        missing=$(apt-get --print-uris "$@")
        ! printf '%s\n' "$missing" | grep "^'" | grep -q -v "^'file:"
        ;;
    download) apt-get --download-only "$@" ;;
    *) dpkg --force-confold --configure -a && apt-get "$@" ;;
esac
