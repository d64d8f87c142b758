#!/bin/sh
# Says what the list of checksums says of the archive.
cd "$(dirname "$1")" || exit
[ -r "$1" ] || { echo missing; exit; }
[ -r SHA256SUMS ] || { echo none; exit; }
line=$(grep "[ *]$(basename "$1")\$" SHA256SUMS) || { echo unlisted; exit; }
sum=$(sha256sum <"$(basename "$1")") || exit
case $(echo "$line" | tr A-F a-f) in "${sum%% *} "*) echo right ;; *) echo wrong ;; esac
