#!/bin/sh
# systemd does not notice by itself that the first addition was made, so what is on the disk is told as well; and what
# it has read and is there no longer.
limits=LimitNOFILE,LimitNPROC,LimitMEMLOCK
shown=$(systemctl show -p "LoadState,UnitFileState,NeedDaemonReload,FragmentPath,DropInPaths,MainPID,$limits" -- "$1") || exit
value() { printf '%s\n' "$shown" | sed -n "s/^$1=//p"; }
printf '%s\n' "$shown"
for file in "$2"/*.conf; do if [ -e "$file" ]; then echo "OnDisk=$file"; fi; done
for file in $(value DropInPaths | tr ' ' '\n' | grep -F "/$1.d/"); do
    if ! [ -e "$file" ]; then echo "Gone=$file"; fi
done
pid=$(value MainPID)
[ "${pid:-0}" = 0 ] || for pair in "NOFILE Max open files" "NPROC Max processes" "MEMLOCK Max locked memory"; do
    wanted=$(value "Limit${pair%% *}")
    found=$(sed -n "s/^${pair#* }  *[^ ]*  *\([^ ]*\).*/\1/p" "/proc/$pid/limits")
    case $found in "" | unlimited | "$wanted") ;; *) echo "Limit=Limit${pair%% *}=$wanted:$found" ;; esac
done
