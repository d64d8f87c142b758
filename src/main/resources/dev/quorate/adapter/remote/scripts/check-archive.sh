#!/bin/sh
# Says what the list of checksums says of the archive.
cd "$(dirname "$1")" || exit
[ -r "$1" ] || { echo missing; exit; }
[ -r SHA256SUMS ] || { echo none; exit; }
line=$(grep "[ *]$(basename "$1")\$" SHA256SUMS) || { echo unlisted; exit; }
echo "$line" | sha256sum -c --status && echo right || echo wrong
