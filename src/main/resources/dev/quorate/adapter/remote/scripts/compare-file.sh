#!/bin/sh
# Compares parts of the file $1 with their copies. $2 ends each field of the reply, and $3 is the filter for the reply: cat or gzip.
# Each further argument is a part, as START:COUNT:SHA256 in blocks of 64 KiB. The first field is the size of the file. Each part then
# has one: "=" if it is unchanged; "+" and its content if it has changed and is small; otherwise nothing.
file=$1 mark=$2 filter=$3
shift 3
[ -f "$file" ] && [ -r "$file" ] || exit
command -v "$filter" >/dev/null || filter='cat'
content() { dd "if=$file" bs=65536 "skip=$start" "count=$count" 2>/dev/null; }
# OpenSSL takes longer to start, but uses the SHA instructions of the processor.
checksum() { { [ "$count" -gt 16 ] && openssl dgst -sha256 -r; } || sha256sum; } 2>/dev/null
{
    printf %s%s "$(stat -L -c %s -- "$file")" "$mark"
    for part; do
        start=${part%%:*} count=${part#*:} known=${part##*:}
        count=${count%:*}
        if [ -n "$known" ] && found=$(content | checksum) && [ "${found%% *}" = "$known" ]; then
            printf '='
        elif [ "$count" -le 2 ] && [ $((sent = ${sent:-0} + 1)) -le 32 ]; then
            printf +
            content
        fi
        printf %s "$mark"
    done
} | "$filter"
