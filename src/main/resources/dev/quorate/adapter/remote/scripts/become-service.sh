#!/bin/sh
# Puts itself on record, then becomes the service: the process id and its start stay the same through exec.
record=$1; shift
echo "$$ $(cut -d ' ' -f 22 /proc/$$/stat) $(cat /proc/sys/kernel/random/boot_id)" >"$record.new" &&
mv "$record.new" "$record" &&
exec "$@"
