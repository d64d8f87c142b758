#!/bin/sh
# list-clients PID LOG_DIRECTORY PORTS: prints "client ADDRESS PORT [PROGRAM]" for each connection to one of the PORTS of a member.
# The program is known only if it runs on this host. The exit status is 3 if etcd's process is not found, and 4 if ss fails.
export LC_ALL=C
etcd=$(etcd_writing "$2" "$1")
# A member whose data is about to be moved still writes to its former directory.
[ -n "$etcd" ] || etcd=$(processes_named etcd | grep -xF "$1") || exit 3
sockets=$(sockets_beside "$etcd") || exit 4

# is_tunnel PID PROGRAM: whether it is sshd or a relay of Quorate, which only carry connections, or has exited meanwhile.
is_tunnel() {
    case $2 in
        sshd*) ;;
        *) [ ! -d "/proc/$1" ] || tr '\0' '\n' 2>/dev/null <"/proc/$1/environ" | grep -qx QUORATE_RELAY=1 ;;
    esac
}

# etcd's JSON gateway connects to etcd itself. Only both ends identify a connection, because others may have the same local port.
printf '%s\n' "$sockets" | awk -v own="pid=$etcd," -v ports=" $3 " '
    {
        users = $0; gsub(/\[::ffff:|\[|\]/, ""); port = $3; sub(/.*:/, "", port)
        if (index(users, own) && index(ports, " " port " ")) accepted[$4, $3] = $4
        else if (index(users, own)) gateway[$3, $4] = 1
        else if (split(users, quoted, "\"") > 2 && match(users, /pid=[0-9]+/)) owner[$3, $4] = substr(users, RSTART + 4, RLENGTH - 4) " " quoted[2]
    }
    END {
        for (ends in accepted) if (!(ends in gateway)) {
            peer = accepted[ends]
            match(peer, /:[0-9]+$/)
            print substr(peer, 1, RSTART - 1), substr(peer, RSTART + 1), owner[ends]
        }
    }' |
    while read -r address port process program; do
        if [ -n "$process" ] && is_tunnel "$process" "$program"; then continue; fi
        if [ "$program" = java ] && tr '\0' '\n' 2>/dev/null <"/proc/$process/cmdline" | grep -qxE 'dev[.]quorate[.](QuorateApplication|BackgroundProcessMain)'; then
            program=quorate
        fi
        # The backup agent is Quorate's own, and follows changes by itself.
        if [ -z "$process" ] || ! grep -qs quorate-follow- "/proc/$process/cgroup"; then
            printf 'client %s %s %s\n' "$address" "$port" "$program"
        fi
    done
