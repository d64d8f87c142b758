#!/bin/sh
# process-settings PID [FILE]: finds the etcd that is the process PID or a descendant. Prints its arguments, and the variables that etcd
# or Go read, without passwords, and a line for each fault of the process that the class ProcessFaults knows.
# With FILE, prints whether that file was changed after etcd started, then its text as etcd sees it.
etcd=$(etcd_below "$1")
[ -n "$etcd" ] || exit 0
if [ $# -gt 1 ]; then
    case $2 in /*) file=/proc/$etcd/root$2 ;; *) file=/proc/$etcd/cwd/$2 ;; esac
    changed=$(stat -L -c %Y -- "$file") || exit
    age=$(state_and_age "$etcd")
    now=$(date +%s)
    if [ "$changed" -gt $((now - ${age#* } + 1)) ] && [ "$changed" -le "$now" ]; then echo changed; else echo unchanged; fi
    exec head -c 1000000 -- "$file"
fi
# A process that exits loses its arguments and variables together. Without them, it would seem to run with the defaults.
words() { tr '\n\0' ' \n' <"/proc/$etcd/$1"; }
variables=$(words environ)
status=$?
arguments=$(words cmdline 2>/dev/null | sed 's/^/argument /')
[ -n "$arguments" ] || exit 0
[ "$status" = 0 ] || exit "$status"
echo process
scheduled=$(cpu_times "$etcd")
# Only the log is written with blocking calls. A thread that merely logs a lot is switched in between.
waiting() {
    grep -lsE 'pipe_w|sock_alloc_send|unix_wait_for_peer' "/proc/$etcd/task/"*/wchan |
        while read -r thread; do grep -s ctxt_switches "${thread%/*}/status"; done
}
grep -qs '[a-z]' "/proc/$etcd/task/"*/wchan || echo 'threads hidden'
before=$(waiting)
if [ -n "$before" ] && sleep 2 && [ "$before" = "$(waiting)" ]; then echo "blocked $(readlink "/proc/$etcd/fd/2")"; fi
# systemd ignores a child that reports that it is ready.
unit=$(sed -n 's|.*/\([^/]*\.service\)$|\1|p' "/proc/$etcd/cgroup" | head -n 1)
if [ "$etcd" != "$1" ] && [ -n "$unit" ] && [ "$(systemctl show -p MainPID,Type,NotifyAccess,SubState -- "$unit" 2>/dev/null |
    grep -cxE "MainPID=$1|Type=notify|NotifyAccess=main|SubState=start")" = 4 ]; then echo "unnoticed $unit"; fi
# People and deployments restart etcd at irregular times. The ID is that of systemd's message "Stopping".
age=$(state_and_age "$etcd")
if [ -n "$unit" ] && [ "${age#* }" -lt 900 ]; then
    timeout 2 journalctl -q -o short-unix -n 4 "UNIT=$unit" MESSAGE_ID=de5b426a63be47a7b6ac3eaac82e2f6f 2>/dev/null | awk -v now="$(date +%s)" '
        { time[NR] = $1 }
        END {
            gap = (time[4] - time[1]) / 3
            for (i = 1; i < 4; i++) if ((time[i + 1] - time[i] - gap) ^ 2 > (gap / 5) ^ 2) exit
            if (NR == 4 && gap >= 5 && now - time[4] < 1.2 * gap) printf "restarted %d\n", gap
        }'
fi
awk '/^Max file size +[0-9]/ && $4 < 64000000 { print "file-size", $4 }' "/proc/$etcd/limits"
# Prints "DESCRIPTOR PATH" for the database and the WAL. The status of ls says nothing, because connections close meanwhile.
data_files() {
    # shellcheck disable=SC2012 # one process for any number of descriptors
    QUOTING_STYLE=literal ls -l "/proc/$etcd/fd" 2>/dev/null | sed -nE 's,.* ([0-9]+) -> (/.*(/snap/db|\.wal)( \(deleted\))?)$,\1 \2,p'
}
named() { printf '%s\n' "$files" | grep -m 1 -- "$1"; }
files=$(data_files)
database=$(named '/snap/db$' || named '/snap/db (deleted)$') || echo 'files hidden'
# etcd itself keeps a replaced database or a purged WAL file open for a moment, but then it has a newer one too.
for name in /member/snap/db '\.wal'; do
    if gone=$(named "$name (deleted)\$") && sleep 1 && ! data_files | grep -q "$name\$" && [ -n "$database" ]; then
        gone=${gone#* }
        echo "deleted /proc/$etcd/fd/${database%% *} ${gone% (deleted)}"
        break
    fi
done
log=$(named '\.wal$') && log=${log#* } && find "/proc/$etcd/root${log%/*}/" -maxdepth 1 -name '*.wal' 2>/dev/null | awk 'END { if (NR >= 8) print "logs", NR }'
case ${database#* } in /tmp/* | /var/tmp/*)
    [ -z "$unit" ] || [ "$(systemctl show -p MainPID -- "$unit" 2>/dev/null)" != "MainPID=$1" ] || echo "temporary ${database#* }"
    ;;
/*db)
    for file in "${database#* }" "$log"; do
        [ -n "$file" ] || continue
        case $(stat -f -c %T "/proc/$etcd/root${file%/*}" "${file%/*}" 2>/dev/null | head -n 1) in
        tmpfs | ramfs) echo "volatile ${file%/*}" && break ;;
        '') echo 'files hidden' ;;
        esac
    done
    mount=$(sed -n 's/^mnt_id:[[:space:]]*//p' "/proc/$etcd/fdinfo/${database%% *}" 2>/dev/null)
    ! grep -qs "^$mount .*/kubernetes.io~empty-dir/" "/proc/$etcd/mountinfo" || echo "empty-dir ${database#* }"
    ;;
esac
# etcd goes on writing to open files, whatever becomes of their directories. The user is empty if it has CAP_DAC_OVERRIDE.
# An access control list shows in the bits of the group.
user=$(awk '$1 == "Uid:" { user = $3 } $1 == "CapEff:" && $2 ~ /[014589cd]$/ { print user }' "/proc/$etcd/status")
for file in "$database" "$(named '\.wal$')"; do
    file=${file#* }
    case $user,$file in ,* | *, | *')') continue ;; esac
    case $(stat -L -c '%u %A' "/proc/$etcd/root${file%/*}" "${file%/*}" 2>/dev/null | head -n 1) in
    '') echo 'files hidden' ;;
    "$user d"?w* | *' d'????w* | *' d'???????w*) ;;
    *) echo "unwritable ${file%/*}" && break ;;
    esac
done
{
    printf '%s\n' "$arguments" | sed 1d
    printf '%s\n' "$variables" | grep -E '^(ETCD_|GO|GRPC_|(HTTPS?|NO)_PROXY=|(https?|no)_proxy=)' |
        grep -v -E '^[^=]*(PASS|SECRET)' | sed 's/^/variable /'
} | sed -E 's#^(variable [A-Za-z]*_(PROXY|proxy)=([a-z0-9]*://)?).*@#\1***@#'
sleep 0.3
echo "$scheduled $(cpu_times "$etcd")" | awk 'NF == 4 && $4 - $2 > 1e8 && $4 - $2 > 20 * ($3 - $1) { print "starved" }'
