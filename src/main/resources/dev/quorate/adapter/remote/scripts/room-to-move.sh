#!/bin/sh
# room-to-move FROM TO: says how much space is missing if the directory FROM does not fit on the file system of TO.
export LC_ALL=C
folder=$(dirname "$2")
while [ ! -d "$folder" ]; do folder=$(dirname "$folder"); done
from=$(stat -L -c %d "$1") && to=$(stat -L -c %d "$folder") || exit
[ "$from" != "$to" ] || exit 0
size=$(du -sm "$1" | cut -f1)
free=$(df -Pk "$folder" | awk 'NR == 2 { printf "%d", $4 / 1024 }')
[ -n "$size" ] && [ -n "$free" ] || exit 1
# The copy of an interrupted attempt is deleted first.
copied=$(du -sm "$2.copy" 2>/dev/null | cut -f1)
free=$((free + ${copied:-0}))
[ "$size" -lt "$free" ] || echo "it takes $size MB, and $free MB are free"
