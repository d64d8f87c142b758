#!/bin/sh
# offered-package VERSION PACKAGE: ends with status 3, and prints the versions on offer, if the package sources lack VERSION.
# The host's package lists may be old or missing, so current ones are fetched into a temporary folder before that is said.
# If that fails, it ends with status 4, and prints the versions that are known.
set -u
export LC_ALL=C
version=$1 package=$2
has_it() { printf '%s\n' "$offered" | grep -q -E "^([0-9]+:)?$version([-+]|\$)"; }
by_apt() { apt-cache "$@" madison "$package" 2>/dev/null | awk '$NF == "Packages" { print $3 }' | uniq; }

if command -v apt-get >/dev/null; then
    offered=$(by_apt -o Dir::Cache::pkgcache= -o Dir::Cache::srcpkgcache=)
    ! has_it || exit 0
fi
folder=$(mktemp -d) || exit
trap 'rm -rf "$folder"' EXIT
if command -v apt-get >/dev/null; then
    chmod 0755 "$folder"
    mkdir -p "$folder/lists/partial"
    set -- -o "Dir::State::Lists=$folder/lists" -o "Dir::Cache=$folder"
    # The host's hooks would record an update that its own lists did not get.
    printf '#clear APT::Update::%s;\n' Pre-Invoke Post-Invoke Post-Invoke-Success >"$folder/apt.conf"
    # apt-get only warns of a repository that it cannot reach.
    apt-get -qq -c "$folder/apt.conf" "$@" update >"$folder/errors" 2>&1 || echo "Failed to fetch" >>"$folder/errors"
    known=$offered
    offered=$(by_apt "$@")
    if ! has_it && grep -q "Failed to fetch" "$folder/errors"; then
        printf '%s\n' "${offered:-$known}" | grep . | paste -s -d ' '
        exit 4
    fi
else
    offered=$(dnf -q --setopt="cachedir=$folder" repoquery --queryformat '%{version}\n' "$package") || exit 1
fi
! has_it || exit 0
printf '%s\n' "$offered" | grep . | paste -s -d ' '
exit 3
