#!/bin/sh
# Says for each socket, by the number of its inode, who holds it, as far as the asking user may see that.
for inode; do
    held=$(find /proc/[0-9]*/fd -lname "socket:\[$inode\]" 2>/dev/null | head -n 1)
    [ -n "$held" ] || continue
    pid=${held#/proc/}
    pid=${pid%%/*}
    unit=$(grep -os '[^/]*\.service$' "/proc/$pid/cgroup" | tail -n 1)
    name=$(cat "/proc/$pid/comm" 2>/dev/null)
    # A process that has ended meanwhile may already have lost its unit and its name.
    if [ -L "$held" ]; then echo "$pid ${unit:-.} $name"; fi
done
