#!/bin/sh
# last-served UNIT [FILE...]: finds the last run of UNIT in which etcd served clients and kept running, or else the last in which it
# served at all. Prints its arguments and variables, and each FILE that was changed after it began. Prints nothing if the journal has
# no such run, or if there are FILEs and the unit has not been started since.
unit=$1
shift
journal() { timeout 3 journalctl --no-pager --quiet "$@" 2>/dev/null; }
field() { printf '%s\n' "$entry" | sed -n "s/^$1=//p"; }

ready='ready to serve client requests'
entry=$(journal -u "$unit" -r -n 1 -g "$ready" -o export)
run=$(field _SYSTEMD_INVOCATION_ID)
[ -n "$run" ] || exit 0
# etcd says that it is ready just before some of its crashes. A run that exits with an error within a minute has not kept running.
crash='Main process exited, code=(exited|dumped)'
if [ $# -gt 0 ] && [ -n "$(journal "INVOCATION_ID=$run" -g "$crash")" ]; then
    steady=$(journal -u "$unit" -r -g "$ready|$crash" -o export | awk -F= '
        $1 == "__REALTIME_TIMESTAMP" { time = $2 }
        $1 == "INVOCATION_ID" { crashed[$2] = time }
        $1 == "_SYSTEMD_INVOCATION_ID" { runs[++count] = $2; served[$2] = time }
        END { for (i = 1; i <= count; i++) if (!(runs[i] in crashed) || crashed[runs[i]] - served[runs[i]] > 6e7) { print runs[i]; exit } }')
    run=${steady:-$run}
    entry=$(journal "_SYSTEMD_INVOCATION_ID=$run" -r -n 1 -g "$ready" -o export)
fi
# The command line may have only the bare name of the program.
[ $# -gt 0 ] || echo "program $(field _EXE)"
[ $# -eq 0 ] || case $(systemctl show -p InvocationID -- "$unit") in '' | *= | *="$run") exit 0 ;; esac
field _CMDLINE | tr -d '"' | tr ' ' '\n' | sed '1s/^/program /; 1!s/^/argument /'
journal -o cat "_SYSTEMD_INVOCATION_ID=$run" | sed -nE '/PASSWORD/d; 300q
    s/.*"variable-name":"(ETCD_[A-Z0-9_]*)","variable-value":"([^"]*)".*/variable \1=\2/p
    s/.*recognized and used environment variable (ETCD_)/variable \1/p'
[ $# -gt 0 ] || exit 0
began=$(journal -o short-unix "_SYSTEMD_INVOCATION_ID=$run" | sed 's/ .*//; q')
find -L "$@" -maxdepth 0 -newerct "@$began" 2>/dev/null | sed 's/^/changed /'
