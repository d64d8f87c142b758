# Gives test hosts an imitation of k3s or RKE2. To be sourced by testhosts, whose functions it uses.
# shellcheck shell=bash

# rancher_certificate DIRECTORY NAME CA USES [ADDRESS]
rancher_certificate() {
    openssl req -x509 -CA "$1/$3.crt" -CAkey "$1/$3.key" -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout "$1/$2.key" -out "$1/$2.crt" \
        -subj "/CN=etcd-$2" -days 365 -addext basicConstraints=CA:FALSE -addext "extendedKeyUsage=$4" \
        ${5:+-addext "subjectAltName=IP:$5,IP:127.0.0.1,DNS:localhost"} 2>/dev/null
}

# rancher SYSTEM [DATA_DIR]
rancher() {
    local system=${1:-} data=${2:-/var/lib/rancher/${1:-}} unit=k3s port=6443 etcd name disk tls side
    [[ $system == k3s || $system == rke2 ]] || die "the system is k3s or rke2"
    [[ $system == k3s ]] || unit=rke2-server port=9345
    etcd=$("${root:?}/scripts/fetch-etcd" "${containers_etcd:?}")
    fresh 3
    for name in etcd1 etcd2 etcd3; do
        disk=${set:?}/$name/system tls=$set/$name/system$data/server/tls/etcd
        mkdir -p "$tls" "$disk$data/server/db/snapshots" "$disk/opt/rancher" "$disk/etc/rancher/$system/config.yaml.d"
        cp -L "$etcd"/{etcd,etcdctl,etcdutl} "$disk/opt/rancher"
        ln "$disk/opt/rancher/etcd" "$disk/opt/rancher/k3s-server"
        install "$root/scripts/lib/rancher-imitation.sh" "$disk/usr/local/bin/$system"
        ln -s "$system" "$disk/usr/local/bin/kubectl"
        printf '%s\n' "system=$system" "address=$(address "$name")" >"$disk/opt/rancher/host"
        printf '%s\n' '[Service]' 'Restart=always' 'RestartSec=2s' "ExecStart=/usr/local/bin/$system \\" "    server \\" "    '--node-ip' '$(address "$name")'" \
            '[Install]' 'WantedBy=multi-user.target' >"$disk/etc/systemd/system/$unit.service"
        echo token >"$disk$data/server/token"
        echo "${2:+data-dir: $2}" >"$disk/etc/rancher/$system/config.yaml"
        if [[ $name == etcd1 ]]; then
            for side in server peer; do
                openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout "$tls/$side-ca.key" -out "$tls/$side-ca.crt" \
                    -subj "/CN=etcd-$side-ca" -days 3650 2>/dev/null
            done
        else
            cp "$set/etcd1/system$data/server/tls/etcd"/*-ca.* "$tls"
            printf '%s\n' "server: https://$(address etcd1):$port" 'token: token' >"$disk/etc/rancher/$system/config.yaml.d/join.yaml"
        fi
        rancher_certificate "$tls" client server-ca clientAuth
        rancher_certificate "$tls" server-client server-ca serverAuth,clientAuth "$(address "$name")"
        rancher_certificate "$tls" peer-server-client peer-ca serverAuth,clientAuth "$(address "$name")"
        run_on "$name" systemctl enable -q --now "$unit"
        timeout 120 "$0" run "$name" sh -c "until $system etcd endpoint health >/dev/null 2>&1; do sleep 1; done" || die "$system did not start on $name"
    done
}
