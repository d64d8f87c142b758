#!/bin/sh
# Prints the IP addresses of this host, and the word "any" if a process may also listen at an address that the host lacks.
if assigned=$(ip -o address 2>/dev/null); then
    printf '%s\n' "$assigned" | awk '{ sub("/.*", "", $4); print $4 }'
else
    hostname -I 2>/dev/null
fi
if grep -q -s 1 /proc/sys/net/ipv4/ip_nonlocal_bind /proc/sys/net/ipv6/ip_nonlocal_bind; then echo any; fi
