#!/bin/sh
# Prints three lines about the process $1: its limit of open files, the number of its sockets, and "COUNT ADDRESS" for the
# address from which it has most connections. Prints nothing if the process has ended. The last line needs ss.
[ -d "/proc/$1" ] || exit 0
# It also fails if some files are closed while they are listed.
files=$(ls -l "/proc/$1/fd") || case $files in *' -> '*) ;; *) exit 1 ;; esac
awk '/^Max open files/ { print $4 }' "/proc/$1/limits"
printf '%s\n' "$files" | awk '/socket:/ { count++ } END { print count + 0 }'
ss -Htnp 2>/dev/null | awk -v own="pid=$1," '
    index($0, own) { sub(/:[0-9]+$/, "", $5); if (++count[$5] > most) { most = count[$5]; address = $5 } }
    END { if (most) print most, address }'
