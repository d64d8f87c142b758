#!/bin/sh
# Overwrites each text $2 in the file $1 with $3, which has the same length.
LC_ALL=C grep -boaF -e "$2" -- "$1" | cut -d: -f1 | while read -r offset; do
    printf %s "$3" | dd of="$1" bs=1 seek="$offset" conv=notrunc,fsync || exit
done
