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
echo "journal $state $(id -un) $(systemctl show -p LoadState --value -- "$unit" 2>/dev/null)" >&2
[ $state = READABLE ] || exit 1
TZ=UTC LC_ALL=C exec journalctl "$@"
