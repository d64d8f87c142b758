#!/bin/bash
# Imitates what k3s or RKE2, whichever it is called as, does with etcd: the first start, a join, a reset and 'kubectl delete node'.
# It has their files, names, ports and refusals, and no Kubernetes. The server token is the word "token".
set -euo pipefail
# shellcheck source=/dev/null
. /opt/rancher/host
readonly system=${system:?} address=${address:?}
readonly settings=/etc/rancher/$system/config.yaml node=$HOSTNAME

fatal() { echo "time=\"$(date -Is)\" level=fatal msg=\"$*\"" >&2 && exit 1; }
setting() { cat "$settings" "$settings.d"/*.yaml 2>/dev/null | sed -n "s/^$1: *//p" | tail -n 1 || true; }

data=$(setting data-dir)
readonly server=${data:-/var/lib/rancher/$system}/server
readonly etcd=$server/db/etcd tls=$server/tls/etcd peer=https://$address:2380

ask() {
    /opt/rancher/etcdctl --endpoints "https://$1:2379" --cacert "$tls/server-ca.crt" --cert "$tls/client.crt" --key "$tls/client.key" \
        --dial-timeout 8s --command-timeout 15s "${@:2}"
}

new_name() { printf '%s-%s' "$node" "$(head -c 8 /proc/sys/kernel/random/uuid)"; }

# configure CLUSTER STATE
configure() {
    cat >"$etcd/config" <<END
advertise-client-urls: https://$address:2379
client-transport-security:
  cert-file: $tls/server-client.crt
  client-cert-auth: true
  key-file: $tls/server-client.key
  trusted-ca-file: $tls/server-ca.crt
data-dir: $etcd
election-timeout: 5000
experimental-initial-corrupt-check: true
experimental-watch-progress-notify-interval: 5000000000
heartbeat-interval: 500
initial-advertise-peer-urls: $peer
initial-cluster: $1
initial-cluster-state: $2
listen-client-http-urls: https://127.0.0.1:2382
listen-client-urls: https://127.0.0.1:2379,https://$address:2379
listen-metrics-urls: http://127.0.0.1:2381
listen-peer-urls: https://127.0.0.1:2380,$peer
log-outputs:
- stderr
logger: zap
name: $(<"$etcd/name")
peer-transport-security:
  cert-file: $tls/peer-server-client.crt
  client-cert-auth: true
  key-file: $tls/peer-server-client.key
  trusted-ca-file: $tls/peer-ca.crt
quota-backend-bytes: 16777216
snapshot-count: 10000
socket-options:
  reuse-address: true
  reuse-port: true
END
}

join() {
    local name host members
    name=$(<"$etcd/name") host=$(setting server | sed -E 's,https://([^:]*).*,\1,')
    [[ $(setting token) == token ]] || fatal "--token is required"
    members=$(ask "$host" member list | awk -F ', ' '{ print $3 "=" $4 }') || fatal "failed to get CA certs"
    if ! grep -q "=$peer\$" <<<"$members"; then
        ask "$host" member add "$name" --peer-urls "$peer" >/dev/null || fatal "etcd cluster join failed"
        members+=$'\n'"=$peer"
    elif ! grep -q -E "^($name)?=$peer\$" <<<"$members"; then
        fatal "etcd cluster join failed: duplicate node name found, please use a unique name for this node"
    fi
    configure "$(paste -sd, <<<"${members/$'\n'=$peer/$'\n'$name=$peer}" | sed "s,^=$peer,$name=$peer,")" existing
}

end_pod() { systemctl kill --signal KILL etcd-pod.scope 2>/dev/null || true; }

reset() {
    local name
    [[ -z $(setting server) ]] || fatal "cannot perform cluster-reset while server URL is set - remove server from configuration before resetting"
    [[ ! -e $server/db/reset-flag ]] || fatal "cluster-reset was successfully performed, please remove the cluster-reset flag and start $system normally"
    end_pod
    name=$(new_name)
    [[ ! -e $etcd ]] || mv "$etcd" "$etcd-old-$(date +%s)"
    /opt/rancher/etcdutl snapshot restore "$1" --data-dir "$etcd" --name "$name" --initial-cluster "$name=$peer" \
        --initial-advertise-peer-urls "$peer" --initial-cluster-token '' 2>/dev/null
    printf %s "$name" >"$etcd/name"
    configure "$name=$peer" new
    touch "$server/db/reset-flag"
    echo "Managed etcd cluster membership has been reset, restart without --cluster-reset flag now."
}

# The etcd of RKE2 is a static pod: outside the unit, with a file of the kubelet mounted, and a log in the kubelet's format.
pod() {
    local logs=/var/log/pods/kube-system_etcd-${node}_1/etcd own=/var/lib/kubelet/pods/1/containers/etcd/1
    mkdir -p "$logs" "${own%/*}" && touch "$own" /dev/termination-log
    mount --bind "$own" /dev/termination-log
    /opt/rancher/etcd --config-file="$etcd/config" 2>&1 | while read -r line; do
        printf '%(%FT%T)T.000000000Z stderr F %s\n' -1 "$line"
    done >>"$logs/0.log"
}

start() {
    rm -f "$server/db/reset-flag"
    mkdir -p "$etcd"
    [[ -s $etcd/name ]] || new_name >"$etcd/name"
    if [[ ! -d $etcd/member/wal ]]; then
        end_pod
        if [[ -n $(setting server) ]]; then join; else configure "$(<"$etcd/name")=$peer" new; fi
    fi
    [[ $system == rke2 ]] || ETCD_CONFIG_FILE=$etcd/config exec -a "/usr/local/bin/k3s server" /opt/rancher/k3s-server
    while true; do
        systemctl is-active --quiet etcd-pod.scope || systemd-run --quiet --collect --scope --unit etcd-pod unshare --mount "$0" pod &
        sleep 3
    done
}

case $* in
'delete node '*) ask 127.0.0.1 member remove "$(ask 127.0.0.1 member list | awk -F ', ' -v node="$3" '$3 ~ "^" node "-" { print $1 }')" ;;
etcd\ *) ask 127.0.0.1 "${@:2}" ;;
pod) pod ;;
*--cluster-reset-restore-path=*) reset "$(printf '%s\n' "$@" | sed -n 's/^--cluster-reset-restore-path=//p')" ;;
*) start ;;
esac
