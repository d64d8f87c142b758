#!/bin/sh
# Prints the path of each entry of the directory $1, or nothing if there is no such directory.
if [ -d "$1" ]; then
    find -H "$1" -mindepth 1 -maxdepth 1 -print0
# That test is also false without permission, and after an error of the disk.
elif ! error=$(LC_ALL=C stat -L -- "$1" 2>&1); then
    case $error in *'No such file or directory'* | *'Not a directory'*) exit 0 ;; esac
    printf '%s\n' "$error" >&2
    exit 1
fi
