#!/bin/sh
# firewalld-zone PROGRAM ADDRESS: prints the zone of the interface that has ADDRESS, unless that is the default zone.
# Behind NAT, no interface has the address, and that of the default route counts.
export LC_ALL=C
interface=
for address in $(getent ahosts "$2" | awk '$2 == "STREAM" { print $1 }'); do
    interface=${interface:-$(ip -o address show to "$address" | awk '$2 != "lo" { print $2; exit }')}
done
interface=${interface:-$(ip route show default | sed -n '1s/.* dev \([^ ]*\).*/\1/p')}
[ -n "$interface" ] || exit 0
# The status is 2 for an interface that is in no zone.
zone=$("$1" --get-zone-of-interface="$interface") || exit $(($? != 2))
[ "$zone" = "$("$1" --get-default-zone)" ] || echo "$zone"
