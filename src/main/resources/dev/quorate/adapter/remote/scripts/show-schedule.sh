#!/bin/sh
# Prints the state of the snapshot schedule as NAME=VALUE lines, or nothing if there is none. $1 is the file with its settings,
# $2 the file with the last result, $3 the timer. The age is in seconds by the clock of this host.
# shellcheck disable=SC2154,SC1090 # the variables are in the settings
[ -e "$1" ] || exit 0
. "$1"
count=0
for file in "$directory/$cluster-$member"-????????T??????Z.db*; do
    case $file in *.db | *.db.gz) ;; *) continue ;; esac
    [ -f "$file" ] || continue
    count=$((count + 1))
    newest=$file
done
[ "$count" = 0 ] || echo "age=$(($(date +%s) - $(stat -c %Y "$newest")))"
printf '%s\n' "every=$every" "directory=$directory" "upload=$upload" "count=$count" "every_member=${every_member:-}" \
    "timer=$(systemctl is-active -- "$3") $(systemctl is-enabled -- "$3")" "result=$(head -n 1 "$2" 2>/dev/null)"
