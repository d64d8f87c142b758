#!/bin/sh
# Prints a line for each path: "absent", or its kind, size, mode, user, group and, for a regular file, its SHA-256.
export LC_ALL=C
for file; do
    if ! facts=$(stat -c '%F|%s|%a|%U|%G' -- "$file" 2>&1); then
        case $facts in *'No such file or directory' | *'Not a directory' | *'(os error 2)' | *'(os error 20)') echo absent && continue ;; esac
        printf '%s\n' "$facts" >&2
        exit 1
    fi
    sum=
    case $facts in regular*) sum=$(openssl dgst -sha256 -r 2>/dev/null <"$file" || sha256sum <"$file") || exit ;; esac
    printf '%s|%s\n' "$facts" "${sum%% *}"
done
