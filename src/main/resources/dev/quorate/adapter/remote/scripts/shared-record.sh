#!/bin/sh
# Reads or replaces this host's copy of the shared record. Next to it are the checksums that the member's files had at the end of
# the last recorded change.
#   read FILE LIMIT         prints "changed TIME PATH" for each of those files that differs now, then "record" and the record
#   write FILE MODE PATH... stores the record from standard input, with the checksums of the paths; prints written, skipped or other
#   end FILE                stores the last version of a removed cluster beside the record's directory, which is gone by then;
#                           "read" prints that first, with "removed" before each line
# A record replaces only one of its ancestors, unless MODE is "force". With "replace", a missing record is not created.
set -eu
action=$1 file=$2
removed=${file%/*}.removed
umask 077

# A program is too large to be read each time, so its size stands for it.
fingerprint() {
    size=$(stat -L -c %s -- "$1" 2>/dev/null) || size=missing
    if [ -f "$1" ] && [ -r "$1" ] && [ "$size" -lt 1000000 ]; then
        sum=$(cksum <"$1" 2>/dev/null) || sum=$size
        echo "${sum%% *}"
    else
        echo "$size"
    fi
}

if [ "$action" = end ]; then
    cat >"$removed"
    exit
fi

if [ "$action" = read ]; then
    if [ -f "$removed" ]; then
        head -c 20000 -- "$removed" | while IFS= read -r line; do printf 'removed %s\n' "$line"; done
    fi
    [ -f "$file" ] || exit 0
    if [ -f "$file.files" ]; then
        head -n 50 "$file.files" | cut -c 1-1000 | while read -r before path; do
            [ "$(fingerprint "$path")" = "$before" ] ||
                printf 'changed %s %s\n' "$(stat -L -c %Z -- "$path" 2>/dev/null || date +%s)" "$path"
        done
    fi
    echo record
    exec head -c "$3" -- "$file"
fi

mode=$3
shift 3
if [ "$mode" = replace ] && [ ! -e "$file" ]; then
    cat >/dev/null
    echo skipped
    exit
fi
[ -d "${file%/*}" ] || { (umask 022 && mkdir -p -- "${file%/*/*}") && mkdir -p -- "${file%/*}"; }
new=$file.$$
trap 'rm -f -- "$new"' EXIT
cat >"$new"
# The input ends early if the console is killed.
tail -n 1 "$new" | grep -q '^sha256 .\{64\}$'
if [ "$mode" != force ] && [ -f "$file" ]; then
    present=''
    { read -r _ && read -r _ present; } <"$file" || true
    { read -r _ && read -r id && read -r ancestors; } <"$new"
    case "$id $ancestors " in *" $present "*) ;; *) echo other && exit ;; esac
fi
sync -d "$new" 2>/dev/null || true
mv -f -- "$new" "$file"
for path; do
    if [ -f "$path" ]; then printf '%s %s\n' "$(fingerprint "$path")" "$path"; fi
done >"$file.files"
echo written
