#!/bin/sh
# Copies the file $1 to $2, then writes standard input to $3 and $1. Owner and mode stay.
set -e
cp -p -- "$1" "$2"
cp -p -- "$1" "$3"
cat >"$3"
cat -- "$3" >"$1"
