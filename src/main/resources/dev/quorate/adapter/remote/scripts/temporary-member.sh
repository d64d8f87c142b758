#!/bin/sh
# Runs the command after $1 until it ends or standard input is closed, then deletes the directory $1. The kernel closes
# standard input when the console ends, so even a killed console leaves neither the process nor a copy of the data.
directory=$1
shift
trap '' INT HUP PIPE
env -i "$@" >"$directory/log" 2>&1 &
member=$!
exec 3<&0
{
    read -r _ <&3
    kill -9 "$member"
} >/dev/null 2>&1 &
watcher=$!
wait "$member" 2>/dev/null
kill "$watcher" 2>/dev/null
tail -c 16000 "$directory/log"
rm -rf -- "$directory"
