#!/bin/sh
# Prints the checksums that receive-program.sh has written to the list $2 for the build of the program $1.
[ -f "$2" ] || exit 0
build=$(head -c 4096 "$1" | sha256sum)
sed -n "s/^${build%% *} //p" "$2"
