#!/bin/sh
# old-data DATABASE LOG DIRECTORY...: describes directories with old data, of a member that now has DATABASE and the directory LOG.
# Prints "kilobytes N" and "changed SECONDS" for each, "file PATH" for each regular file in them, and "other PATH" for whatever else is
# not a directory. Prints "used PATH" for a database that is locked, a mount point, and a link of the member that leads into them.
export LC_ALL=C
database=$(readlink -f -- "$1") log=$(readlink -f -- "$2")
shift 2
for directory; do
    size=$(du -sk -- "$directory") && real=$(readlink -f -- "$directory") || exit
    echo "kilobytes ${size%%[!0-9]*}"
    stat -c 'changed %Z' -- "$directory" || exit
    files=$(find "$directory" -type f) && others=$(find "$directory" ! -type f ! -type d) || exit
    [ -z "$files" ] || printf '%s\n' "$files" | sed 's/^/file /'
    [ -z "$others" ] || printf '%s\n' "$others" | sed 's/^/other /'
    for path in "$database" "$log"; do
        case $path/ in "$real"/*) printf 'used %s\n' "$path" ;; esac
    done
    while read -r _ point _; do
        # The kernel writes a space as \040.
        case $point in *\\*) point=$(printf '%b' "$point") ;; esac
        case $point/ in "$real"/*) printf 'used %s\n' "$point" ;; esac
    done </proc/mounts || exit
    old=$directory/member/snap/db
    [ -f "$old" ] || continue
    # etcd locks its database, also from a container.
    if command -v flock >/dev/null; then
        flock -n -s 9 9<"$old" || printf 'used %s\n' "$old"
    else
        grep -q "FLOCK.*:$(stat -c %i -- "$old") " /proc/locks
        [ $? = 1 ] || printf 'used %s\n' "$old"
    fi
done
