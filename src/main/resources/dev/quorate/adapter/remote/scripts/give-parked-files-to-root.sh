#!/bin/sh
user=$(id -u "$1") group=$(id -g "$1"); shift
for place in /etc "$@"; do
    real=$(readlink -f -- "$place") || real=$place
    for each in "$real" "$real".parked-* "$place".parked-*; do
        if [ -e "$each" ]; then
            find "$each" -xdev -uid "$user" -exec chown -h root:root {} + || exit 1
            find "$each" -xdev -gid "$group" -exec chgrp -h root {} + || exit 1
        fi
    done
    # The user may have been given the directory in which etcd creates its write-ahead log.
    parent=$(dirname -- "$place")
    [ ! -d "$parent" ] || find "$parent/." -maxdepth 0 -uid "$user" -exec chown root:root {} + || exit 1
done
