#!/bin/sh
# A time of change that is yet to come tells of a clock that was wrong, and would ask for restarts until then.
shown=$(LC_ALL=C TZ=UTC systemctl show -p MainPID,ExecMainStartTimestamp,DropInPaths -- "$1") || exit
value() { printf '%s\n' "$shown" | sed -n "s/^$1=//p"; }
pid=$(value MainPID)
[ "${pid:-0}" != 0 ] || exit 0
since=$(value ExecMainStartTimestamp)
[ -n "$since" ] || exit 0
start=$(date -d "$since" +%s) || exit
now=$(date +%s)
# shellcheck disable=SC3013 # dash, bash and busybox know -ef
if readlink "/proc/$pid/exe" >/dev/null && ! [ "/proc/$pid/exe" -ef "$2" ]; then echo "$2"; fi
sed -n "s/^$pid //p" "/run/quorate-$1/removed-drop-ins" 2>/dev/null
additions=$(value DropInPaths | tr ' ' '\n' | grep -F -e "/$1.d/" -e "$(readlink -m -- "/etc/systemd/system/$1.d")/")
shift 2
for file in "$@" $additions; do
    changed=$(stat -L -c %Y -- "$file" 2>/dev/null) || continue
    [ "$changed" -le "$start" ] || [ "$changed" -gt "$now" ] || echo "$file"
done
