#!/bin/sh
# Prints each etcd that a systemd service runs, directly or as the child of a shell: its unit, program, arguments and variables.
for process in /proc/[0-9]*; do
    { read -r name <"$process/comm"; } 2>/dev/null || continue
    [ "$name" = etcd ] || continue
    unit=$(sed -n 's|.*/\([^/]*\.service\)$|\1|p' "$process/cgroup" | head -n 1)
    [ -n "$unit" ] || continue
    main=$(systemctl show -p MainPID -- "$unit") || exit
    main=${main#MainPID=}
    if [ "$process" != "/proc/$main" ]; then
        grep -q "^PPid:[[:space:]]*$main\$" "$process/status" || continue
        case $(readlink "/proc/$main/exe") in *sh | */busybox) ;; *) continue ;; esac
    fi
    program=$(readlink "$process/exe") || continue
    echo "unit ${unit%.service}"
    echo "program ${program% (deleted)}"
    tr '\n\0' ' \n' <"$process/cmdline" | sed '1d; s/^/argument /'
    tr '\n\0' ' \n' <"$process/environ" | sed -n '/^ETCD_[A-Z_]*PASSWORD=/d; s/^ETCD_/variable &/p'
done
exit 0
