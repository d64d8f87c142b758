#!/bin/sh
# Prints five fields, each ended by NUL, for every file in the directory $1 that has the length of a snapshot or the name
# of an archive: name, size, time of the last change, the last 32 bytes in hexadecimal, and the manifest.
cd -- "$1" && ls >/dev/null || exit
for file in *; do
    [ -f "./$file" ] || continue
    size=$(stat -Lc %s "./$file") || continue
    case $file in *.gz | *.zst | *.zip | *.tgz | *.tar) ;; *) [ $((size % 512)) = 32 ] || continue ;; esac
    changed=$(stat -Lc %Y "./$file") || continue
    printf '%s\0' "$file" "$size" "$changed" "$(tail -c 32 "./$file" | od -An -vtx1 | tr -d ' \n')"
    [ ! -f "./$file.json" ] || head -c 65536 "./$file.json" | tr -d '\0'
    printf '\0'
done
