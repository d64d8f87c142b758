#!/bin/sh
# Things moved aside, one a line, of which anything is still the user's.
user=$1; shift
{
    find /etc -xdev -path '*.parked-*' -prune -print
    for place; do for each in "$place".parked-*; do if [ -e "$each" ]; then echo "$each"; fi; done; done
} | sort -u | while read -r each; do
    if [ -n "$(find "$each" -xdev -user "$user" -print -quit)" ]; then echo "$each"; fi
done
