#!/bin/sh
# The main process of a helper pod. It ends the pod unless the console creates the file $1 again every $2 seconds.
trap 'kill -s KILL -1; exit 0' TERM EXIT
: >"$1"
while :; do
    sleep "$2" &
    wait $!
    rm -- "$1" 2>/dev/null || exit 0
done
