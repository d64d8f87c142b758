#!/bin/sh
# sample-load PID LOG_DIRECTORY SECONDS PORT...: compares two readings of the host of a member, and prints what happened in between:
#   seconds HUNDREDTHS                           the time between the readings
#   waited NANOSECONDS                           how long etcd's threads waited for a CPU
#   rival HUNDREDTHS PID PROGRAM                 the other processes that used most CPU time
#   throttled PERIODS ALL_PERIODS LIMIT CGROUP   for each cgroup of etcd that has a limit, in thousandths of a CPU
#   client CONNECTIONS BYTES ADDRESS [PROGRAM]   for each client of the PORTs; "clients" if they could be listed at all
#   device MILLISECONDS NAME                     the device of the write-ahead log, and how long it was busy
#   writer BYTES PID PROGRAM<tab>[FILE]          the processes that wrote most, each with a file that it has open on that device
export LC_ALL=C
given=$1 log=$2 seconds=$3
shift 3
ports=" $* "

etcd=$(etcd_writing "$log" "$given")
device=$(stat -c %d -- "$log") || exit 1
statistics=/sys/dev/block/$(((device >> 8) & 4095)):$(((device & 255) | ((device >> 12) & 1048320)))/stat

# A limit on a parent, such as that of a pod, throttles too.
cgroups() {
    while IFS=: read -r _ controllers group; do
        case ,$controllers, in ,,) root=/sys/fs/cgroup ;; *,cpu,*) root=/sys/fs/cgroup/cpu ;; *) continue ;; esac
        while :; do
            grep -s '^nr_\(periods\|throttled\) ' "$root$group/cpu.stat" | while read -r line; do printf '%s %s\n' "$line" "${group:-/}"; done
            cat "$root$group/cpu.max" "$root$group/cpu.cfs_quota_us" "$root$group/cpu.cfs_period_us" 2>/dev/null | tr '\n' ' ' |
                group=${group:-/} awk '$1 + 0 > 0 && $2 > 0 { printf "limit %d %s\n", $1 * 1000 / $2, ENVIRON["group"] }'
            [ -n "${group#/}" ] || break
            group=${group%/*}
        done
    done <"/proc/$etcd/cgroup"
}

reading() {
    echo "reading $(cut -d ' ' -f 1 /proc/uptime)"
    grep -s '^write_bytes: [1-9]' /proc/[0-9]*/io /dev/null | sed 's|^/proc/\([0-9]*\)/io:write_bytes:|wrote \1|'
    [ ! -r "$statistics" ] || awk '{ print "busy", $10 }' "$statistics"
    [ -n "$etcd" ] || return 0
    cpu_times "$etcd" | sed 's/.* /waited /'
    cat /proc/[0-9]*/stat 2>/dev/null | awk '{ process = $1; sub(/.*\) /, ""); print "ran", process, $12 + $13 }'
    cgroups
    ! sockets_beside "$etcd" -i 2>/dev/null || echo clients
}

# ss prints two lines for each connection.
compare() {
    awk -v own="pid=$etcd," -v ports="$ports" '
        function count(key, value) { rise[key] += sign * value; if (sign > 0) seen[key] = 1 }
        $1 == "reading" { sign = sign ? 1 : -1; count("seconds", $2 * 100); next }
        $1 == "wrote" || $1 == "ran" { count($1 " " $2, $3); next }
        $1 == "busy" || $1 == "waited" { count($1, $2); next }
        $1 ~ /^nr_/ { count($1 " " $3, $2); next }
        $1 == "limit" { limit[$3] = $2; next }
        $1 == "clients" { if (sign > 0) print; next }
        /^[0-9]/ {
            gsub(/\[::ffff:|\[|\]/, ""); peer = ""; port = $3; sub(/.*:/, "", port)
            if (index($0, own) && index(ports, " " port " ")) { peer = $4; count("peer " peer, 0) }
            else if (index($0, own)) program[$3] = "/"
            else if (split($0, quoted, "\"") > 2) program[$3] = quoted[2]
            if (program[$3] ~ /^sshd/) { sub(/:[0-9]+$/, "", $4); login[$4 " "] = 1 }
            next
        }
        peer != "" { for (i = 1; i <= NF; i++) if (sub(/^bytes_(acked|received):/, "", $i)) count("peer " peer, $i) }
        END {
            for (key in seen) {
                split(key, word, " "); value = rise[key] < 0 ? 0 : rise[key]
                if (word[1] == "nr_periods") {
                    if (value) printf "throttled %.0f %.0f %d %s\n", rise["nr_throttled " word[2]], value, limit[word[2]], word[2]
                }
                else if (word[1] == "peer") {
                    if (program[word[2]] == "/") continue
                    client = word[2]; sub(/:[0-9]+$/, "", client); client = client " " program[word[2]]
                    connections[client]++; bytes[client] += value
                }
                else if (word[1] != "nr_throttled") printf "%s %.0f %s\n", word[1], value, word[2]
            }
            for (client in connections) {
                probe = client in login && connections[client] < 5 && bytes[client] < 50000 ? "probably Quorate itself" : ""
                printf "client %d %.0f %s\n", connections[client], bytes[client], client probe
            }
        }'
}

found=$({ reading && sleep "$seconds" && reading; } | compare)
printf '%s\n' "$found" | grep -v '^wrote \|^ran \|^busy '
top() { printf '%s\n' "$found" | awk -v what="$1" -v own="$etcd" '$1 == what && $2 > 0 && $3 != own' | sort -k 2 -n -r | head -n 5; }
top ran | while read -r _ time process; do
    program=$(tr -d '\n' <"/proc/$process/comm") && printf 'rival %s %s %s\n' "$time" "$process" "$program"
done 2>/dev/null
busy=$(printf '%s\n' "$found" | awk '$1 == "busy" { print $2 }')
echo "device ${busy:--1} $(df -P -- "$log" | awk 'NR == 2 { print $1 }')"
top wrote |
    while read -r _ bytes process; do
        program=$(tr -d '\t\n' <"/proc/$process/comm") || continue
        descriptor=$(find "/proc/$process/fd" -type l -perm -200 -exec stat -L -c '%d %s %n' {} + | awk -v device="$device" '$1 == device' |
            sort -k 2 -n -r | awk 'NR == 1 { print $3 }')
        printf 'writer %s %s %s\t%s\n' "$bytes" "$process" "$program" "$([ -z "$descriptor" ] || readlink "$descriptor" | tr -d '\n')"
    done 2>/dev/null
exit 0
