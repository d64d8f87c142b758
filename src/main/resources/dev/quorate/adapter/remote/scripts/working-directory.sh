#!/bin/sh
# Prints the working directory of the etcd that the unit $1 runs or would run. Prints nothing if there is no such unit.
shown=$(systemctl show -p LoadState,WorkingDirectory,User,StateDirectory -- "$1") || exit
property() { printf '%s\n' "$shown" | sed -n "s/^$1=//p"; }
[ "$(property LoadState)" = loaded ] || exit 0
directory=$(property WorkingDirectory)
directory=${directory#[-!]}
if [ "$directory" = "~" ]; then
    user=$(property User)
    directory=$(getent passwd "${user:-root}" | cut -d: -f6)
fi
# systemd uses / if an optional directory is missing, unless it creates that directory itself.
case $(property WorkingDirectory) in [-!]*) [ -d "$directory" ] || [ -n "$(property StateDirectory)" ] || directory=/ ;; esac
directory=${directory:-/}
# A script may have changed the directory. If it has not, the unit's spelling is kept, because it may be a link.
for process in /proc/[0-9]*; do
    { read -r name <"$process/comm"; } 2>/dev/null || continue
    [ "$name" = etcd ] || continue
    [ "$(sed -n 's|.*/\([^/]*\.service\)$|\1|p' "$process/cgroup" | head -n 1)" = "$1" ] || continue
    [ "$(stat -L -c %d:%i "$process/cwd")" = "$(stat -L -c %d:%i "$directory")" ] || directory=$(readlink "$process/cwd") || exit
    break
done
echo "$directory"
