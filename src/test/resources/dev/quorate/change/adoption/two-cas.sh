#!/usr/bin/env bash
# Builds a cluster by hand on three test hosts, with one CA for clients and another for peers.
#
#   two-cas.sh BINARIES HOSTS WORK ADDRESS...
#
# HOSTS is the folder of the test hosts. WORK gets the client CA, ca.crt, and a client's c.crt and c.key; WORK/peer the peer CA.
set -euo pipefail
readonly binaries=$1 folder=/etc/etcd/tls
readonly options=(-q -i "$2/key" -o "UserKnownHostsFile=$2/known_hosts")
mkdir -p "$3/peer"
cd "$3"
shift 3

authority() {
    openssl req -x509 -newkey rsa:2048 -nodes -keyout ca.key -out ca.crt -days 3650 -subj "/CN=$1" \
        -addext keyUsage=critical,keyCertSign,cRLSign 2>/dev/null
}
leaf() { # file, common name, alternative names
    openssl req -newkey rsa:2048 -nodes -keyout "$1.key" -subj "/CN=$2" 2>/dev/null |
        openssl x509 -req -CA ca.crt -CAkey ca.key -days 365 -out "$1.crt" \
            -extfile <(printf '%s\n' "subjectAltName=$3" extendedKeyUsage=serverAuth,clientAuth) 2>/dev/null
}
on() { ssh "${options[@]}" -l root -- "$1" "$2"; }

authority client-ca
leaf c app DNS:app
(cd peer && authority peer-ca && cp ca.crt peer-ca.crt)
members=infra1=https://$1:2380,infra2=https://$2:2380,infra3=https://$3:2380
number=0
for address; do
    name=infra$((++number))
    leaf server "$name" "DNS:localhost,IP:127.0.0.1,IP:$address"
    (cd peer && leaf peer "$name" "IP:$address")
    on "$address" "mkdir -p /var/lib/etcd $folder && cat >/etc/systemd/system/etcd.service" <<UNIT
[Service]
Type=notify
ExecStart=/usr/local/bin/etcd --name $name --data-dir /var/lib/etcd --initial-cluster $members \\
 --listen-peer-urls https://$address:2380 --initial-advertise-peer-urls https://$address:2380 \\
 --listen-client-urls https://127.0.0.1:2379,https://$address:2379 --advertise-client-urls https://$address:2379 \\
 --client-cert-auth --trusted-ca-file $folder/ca.crt --cert-file $folder/server.crt --key-file $folder/server.key \\
 --peer-client-cert-auth --peer-trusted-ca-file $folder/peer-ca.crt --peer-cert-file $folder/peer.crt --peer-key-file $folder/peer.key

[Install]
WantedBy=multi-user.target
UNIT
    scp "${options[@]}" ca.crt server.{crt,key} peer/peer{-ca.crt,.crt,.key} "root@$address:$folder/"
    scp "${options[@]}" "$binaries"/{etcd,etcdctl} "root@$address:/usr/local/bin/"
done
for address; do on "$address" 'systemctl daemon-reload && systemctl enable -q --now etcd' & done
wait
