#!/bin/sh
user=$(id -u "$1") group=$(id -g "$1"); shift
for place in /etc "$@"; do
    for each in "$place" "$place".parked-*; do
        if [ -e "$each" ]; then
            find "$each" -xdev -uid "$user" -exec chown -h root:root {} + || exit 1
            find "$each" -xdev -gid "$group" -exec chgrp -h root {} + || exit 1
        fi
    done
done
