#!/bin/sh
# For each directory its path, mode, and owner or nothing.
umask 022
while [ $# -gt 0 ]; do
    mkdir -p -- "$1" || exit
    [ -z "$3" ] || chown -h -- "$3" "$1" || exit
    chmod -- "$2" "$1" || exit
    shift 3
done
