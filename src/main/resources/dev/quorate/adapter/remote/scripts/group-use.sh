#!/bin/sh
# Says nothing where there is no such group. Keys of another cluster would be among the files.
entry=$(getent group "$1") || exit $(($? != 2))
number=$(echo "$entry" | cut -d: -f3)
echo "mark $(getent gshadow "$1" | cut -d: -f2)"
echo "members $(echo "$entry" | cut -d: -f4)"
echo "primary $(getent passwd | awk -F: -v gid="$number" '$4 == gid { print $1 }' | head -n 1)"
file=$(find /etc -xdev -ignore_readdir_race -group "$number" -print -quit) || exit
echo "file $file"
