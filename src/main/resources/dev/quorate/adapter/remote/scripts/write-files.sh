#!/bin/sh
# For each file: $1 temporary path, $2 path, $3 mode, $4 owner or nothing, $5 SHA-256, $6 number of bytes on standard input,
# or "present" if the temporary file has been written.
# Prints an empty line for each file written. Exits with 70 where the checksum differs.
umask 077
trap 'rm -f -- "$new"' EXIT
# OpenSSL takes longer to start, but uses the SHA instructions of the processor.
checksum() {
    if { [ "$1" = present ] || [ "$1" -gt 10000000 ]; } && command -v openssl >/dev/null; then openssl dgst -sha256 -r; else sha256sum; fi
}
while [ $# -gt 0 ]; do
    new=$1
    if [ "$6" != present ]; then
        rm -rf -- "$new"
        # The head of busybox reads more than it prints, and would take the beginning of the next file.
        if [ $# -gt 6 ]; then dd bs=65536 count="$6" iflag=count_bytes,fullblock status=none; else head -c "$6"; fi >"$new" || exit
    fi
    [ "$(checksum "$6" <"$new" | cut -d" " -f1)" = "$5" ] || exit 70
    [ -z "$4" ] || chown -- "$4" "$new" || exit
    chmod -- "$3" "$new" && sync -d -- "$new" && mv -fT -- "$new" "$2" || exit
    echo
    shift 6
done
