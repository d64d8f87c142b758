#!/bin/sh
# Prints "no" if the database or snapshot $1 certainly has no Patroni cluster, and "maybe" otherwise.
# In each entry, the name of the key is followed by the tag of the next field, which is the byte 16.
tag=$(printf '\020')
export LC_ALL=C
grep -q -a -F -e "/initialize$tag" -e "/leader$tag" -- "$1" && grep -q -a -F -e "/config$tag" -- "$1"
if [ $? -eq 1 ]; then echo no; else echo maybe; fi
