#!/bin/sh
# $1 is the unit, the others are journalctl's arguments.
unit=$1
shift
state=ABSENT
for folder in /run/log/journal/* /var/log/journal/*; do
    [ -d "$folder" ] || continue
    if [ -r "$folder/system.journal" ]; then
        state=READABLE
        break
    fi
    state=UNREADABLE
done
if [ $state = ABSENT ]; then
    for folder in /run/log/journal /var/log/journal; do
        [ ! -d "$folder" ] || [ -x "$folder" ] || state=UNREADABLE
    done
fi
load=$(systemctl show -p LoadState --value -- "$unit" 2>/dev/null)
# A static pod of that name writes to files that only root can read.
if [ "$load" = not-found ]; then
    for pod in "/etc/kubernetes/manifests/$unit.yaml" "/etc/kubernetes/$unit.yaml.stopped" /var/log/pods/kube-system_"$unit"-*; do
        if [ -e "$pod" ]; then state=POD; fi
    done
fi
echo "journal $state $(id -un) $load" >&2
[ $state = READABLE ] || exit 1
TZ=UTC LC_ALL=C exec journalctl "$@"
