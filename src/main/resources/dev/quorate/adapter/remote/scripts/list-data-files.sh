#!/bin/sh
# Prints the size in KiB and the relative path of each file in the data directory $1. A directory may be missing.
export LC_ALL=C
[ -d "$1" ] || exit 0
if ! find "$1/" -maxdepth 0 -printf '' 2>/dev/null; then # busybox
    cd "$1" || exit
    # shellcheck disable=SC2016 # for the inner shell
    timeout 5 find . -xdev -name lost+found -prune -o -type f \
        -exec sh -c 'for file; do printf "%s %s\0" "$(du -k "$file" | cut -f 1)" "${file#./}"; done' sh {} +
    exit
fi
timeout 5 find "$1/" -xdev -ignore_readdir_race -name lost+found -prune -o -type f -printf '%k %P\0'
