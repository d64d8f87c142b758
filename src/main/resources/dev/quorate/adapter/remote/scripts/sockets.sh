#!/bin/sh
# Functions for other scripts that look at the connections of a member. They need those of processes.sh.

# The ID of the process that has the write-ahead log in the directory $1 open, which may be the process $2; nothing if there is none.
# A unit or a container may run a script that starts etcd, and the ID of a pod is not that of a process.
etcd_writing() {
    for process in "$2" $(processes_named etcd); do
        for file in "$1"/*.wal; do
            # The numbers have no spaces.
            # shellcheck disable=SC2044
            for descriptor in $(find "/proc/$process/fd" -type l -lname "*/${file##*/}" 2>/dev/null); do
                # shellcheck disable=SC3013 # dash, bash and busybox know -ef
                if [ "$descriptor" -ef "$file" ]; then echo "$process" && return; fi
            done
        done
    done
}

# Lists the established connections in the network namespace of the process $1. Further arguments are options of ss.
sockets_beside() {
    process=$1
    shift
    if [ "$(readlink "/proc/$process/ns/net")" = "$(readlink /proc/self/ns/net)" ]; then
        ss -Htnp "$@" state established
    else
        nsenter -t "$process" -n ss -Htnp "$@" state established
    fi
}
