#!/bin/sh
# Links $1 to the directory of etcd's programs in the other container of a helper pod. If that container runs as another user,
# this one may not read its files; then the output is that user's ID and group ID.
for process in /proc/[0-9]*; do
    case $(tr '\0' ' ' <"$process/cmdline" 2>/dev/null) in *'etcd gateway start ') ;; *) continue ;; esac
    if program=$(readlink "$process/exe" 2>/dev/null); then
        exec ln -sfn -- "$process/root${program%/*}" "$1"
    fi
    awk '$1 == "Uid:" || $1 == "Gid:" { print $3 }' "$process/status"
    exit
done
echo "etcd is not running in the other container" >&2
exit 1
