#!/bin/sh
# Prints a line for each file named, which begins with its SHA-256. OpenSSL uses the SHA instructions of the processor.
for file; do
    openssl dgst -sha256 -r 2>/dev/null <"$file" || sha256sum <"$file" || exit
done
