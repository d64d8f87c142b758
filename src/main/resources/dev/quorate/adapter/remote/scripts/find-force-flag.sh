#!/bin/sh
# Prints the files that set force-new-cluster as a flag, a variable or in YAML. It searches the files after $1 and, unless $1
# is empty, the drop-ins and environment files of the unit $1.
unit=$1
shift
[ -z "$unit" ] || shown=$(systemctl show -p DropInPaths,EnvironmentFiles --value -- "$unit") || exit
{
    printf '%s\n' "$@"
    if [ -n "$unit" ]; then
        printf '%s\n' "/etc/systemd/system/$unit.d"/*.conf
        printf '%s\n' "$shown" | tr ' ' '\n'
    fi
} | sort -u | while read -r file; do
    [ -f "$file" ] || continue
    settings=$(sed 's/#.*//; /^ *;/d' "$file") || exit
    if printf '%s\n' "$settings" | tr -d "\"'" |
        grep -qiE -e '-force-new-cluster([[:space:]\\]|$)|force[-_]new[-_]cluster *[=:] *(true|t|1|yes|on)\b'; then
        printf '%s\n' "$file"
    fi
done
