#!/bin/sh
# Prints the size in KiB and the relative path of each file in the data directory $1. A directory may be missing.
export LC_ALL=C
[ -d "$1" ] || exit 0
timeout 5 find "$1/" -xdev -ignore_readdir_race -name lost+found -prune -o -type f -printf '%k %P\0'
