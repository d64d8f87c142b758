#!/bin/sh
# measure-sync DIRECTORY WRITES SECONDS: appends blocks of the size of a typical entry to a file in DIRECTORY, each followed by
# fdatasync, and prints the seconds that each took. It ends after WRITES or SECONDS. The file loses its name before the first write,
# so the kernel frees it however this script ends. etcd ignores names that end in .tmp.
export LC_ALL=C
if [ "$(df -Pk -- "$1" | awk 'NR == 2 { print ($4 < 131072) }')" = 1 ]; then
    echo "less than 128 MiB are free in $1, and etcd needs them" >&2
    exit 1
fi
file=$1/quorate-$$.tmp
trap '' HUP INT TERM
set -C
exec 3>"$file"
rm -f -- "$file"
trap - HUP INT TERM
end=$(($(date +%s) + $3)) left=$2
while [ "$left" -gt 0 ] && [ "$(date +%s)" -lt "$end" ]; do
    report=$(dd if=/dev/zero bs=2300 count=1 conv=fdatasync 2>&1 >&3) || { printf '%s\n' "$report" | grep -v -e " records " -e " copied, " | head -n 1 >&2 && exit 1; }
    report=${report##*copied, }
    echo "${report%% s*}"
    left=$((left - 1))
done
