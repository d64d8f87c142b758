#!/bin/sh
# Says what the list of checksums says of the archive.
cd "$(dirname "$1")" || exit
[ -r "$1" ] || { echo missing; exit; }
[ -r SHA256SUMS ] || { echo none; exit; }
line=$(grep "[ *]$(basename "$1")\$" SHA256SUMS) || { echo unlisted; exit; }
# macOS may have only shasum.
command -v sha256sum >/dev/null || sha256sum() { shasum -a 256; }
sum=$(sha256sum <"$(basename "$1")") || exit
case $(echo "$line" | tr A-F a-f) in "${sum%% *} "*) echo right ;; *) echo wrong ;; esac
