#!/bin/sh
# $1 is a directory that may be missing. Prints the time and the free space, in KiB, where it is or would be.
export LC_ALL=C
folder=$1
while [ ! -d "$folder" ]; do folder=$(dirname "$folder"); done
date +%s
df -Pk "$folder" | awk 'NR == 2 { print $4 }'
