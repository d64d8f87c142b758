#!/bin/sh
# move-data FROM TO KEPT: moves a directory. On another file system it is copied, and FROM is renamed to KEPT.
set -eu
if [ "$(stat -L -c %d "$1")" = "$(stat -L -c %d "$(dirname "$2")")" ]; then
    mv -T "$1" "$2"
    exit
fi
# A copy that was interrupted has another name, so it is never taken for the whole.
rm -rf "$2.copy"
cp -a "$1" "$2.copy"
sync -f "$2.copy"
mv -T "$2.copy" "$2"
mv -T "$1" "$3"
