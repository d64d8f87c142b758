#!/bin/sh
# Makes systemd reload its units; $1 is the unit of the member. Afterwards, nothing would show that its process was started with a drop-in
# that no longer exists. So such drop-ins are noted first, for changed-since-start.sh. The start guard does not affect a running process.
reload_units() {
    member_pid=$(systemctl show -p MainPID -- "$1" 2>/dev/null | sed -n 's/^MainPID=//p')
    [ "${member_pid:-0}" = 0 ] || for loaded in $(systemctl show -p DropInPaths -- "$1" | sed 's/^DropInPaths=//' | tr ' ' '\n' |
        grep -F -e "/$1.d/" -e "$(readlink -m -- "/etc/systemd/system/$1.d")/"); do
        if [ ! -e "$loaded" ] && [ "${loaded##*/}" != quorate-data.conf ]; then
            (umask 077 && mkdir -p -- "/run/quorate-$1" && printf '%s %s\n' "$member_pid" "$loaded" >>"/run/quorate-$1/removed-drop-ins")
        fi
    done
    systemctl daemon-reload
}
