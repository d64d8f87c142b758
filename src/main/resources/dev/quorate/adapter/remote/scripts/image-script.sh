#!/bin/sh
# image-script VERB DATA [ARGUMENT...]: protects the data directory DATA from the scripts of Bitnami's image.
set -eu
verb=$1 data=$2
shift 2
removal=${data%/*}/member_removal.log id=$data/member_id

# Whether the directory $1 has links to the files that the member uses now.
is_in_use() {
    for file in "$1"/member/snap/db "$1"/member/wal/*.wal; do
        # shellcheck disable=SC3013 # dash and busybox have -ef
        if [ "$file" -ef "$data/${file#"$1"/}" ]; then return 0; fi
    done
    return 1
}

# release PREFIX: deletes the links to data that still exists, and prints the other directories.
release() {
    for kept in "$1"*; do
        [ -d "$kept" ] || continue
        if is_in_use "$kept"; then rm -rf -- "$kept"; else echo "$kept"; fi
    done
}

# keep PREFIX NAME...: hard links take no time and no space, and survive when the script deletes the data.
keep() {
    release "$1" >/dev/null
    kept=$(mktemp -d "$1$(date -u +%Y%m%dT%H%M%SZ)-XXXXXX")
    shift
    trap 'rm -rf -- "$kept"' EXIT
    for name; do
        cp -al -- "$data/$name" "$kept/" 2>/dev/null || { rm -rf -- "${kept:?}/$name" && cp -a -- "$data/$name" "$kept/"; }
    done
    trap - EXIT
    echo "$kept"
}

case $verb in
keep | release) "$verb" "$@" ;;
# After a removal was recorded, the script deletes whatever data the member has.
# With the file member_id, it exits unless that ID is right and there is a quorum within seconds.
# A directory of that name is left by a console that was killed while it had disabled the preStop hook.
set-aside)
    [ ! -d "$removal" ] || rmdir -- "$removal"
    for file in "$removal" "$id"; do [ ! -f "$file" ] || mv -f -- "$file" "$file.old"; done
    ;;
store-id) echo "$1" >"$id" && rm -f -- "$id.old" ;;
esac
