#!/bin/sh
# Prints the files that set force-new-cluster as a flag, a variable or in YAML. It searches the files after $1 and, unless $1
# is empty, the drop-ins and environment files of the unit $1.
unit=$1
shift
{
    printf '%s\n' "$@"
    if [ -n "$unit" ]; then
        printf '%s\n' "/etc/systemd/system/$unit.d"/*.conf
        systemctl show -p DropInPaths,EnvironmentFiles --value -- "$unit" | tr ' ' '\n'
    fi
} | sort -u | while read -r file; do
    [ -f "$file" ] || continue
    if sed 's/#.*//; /^ *;/d' "$file" | tr -d "\"'" |
        grep -qiE -e '-force-new-cluster([[:space:]\\]|$)|force[-_]new[-_]cluster *[=:] *(true|t|1|yes|on)\b'; then
        printf '%s\n' "$file"
    fi
done
