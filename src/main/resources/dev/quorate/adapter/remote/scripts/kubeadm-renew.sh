#!/bin/sh
# kubeadm-renew FOLDER BACKUP NAME...: lets kubeadm renew these certificates of FOLDER, after copying all it may replace to BACKUP.
set -eu
folder=$1 backup=$2
shift 2
if [ ! -d "$backup" ]; then
    (
        umask 077
        mkdir -p "$backup.part"
        cd "$folder/.."
        find . -maxdepth 3 -path ./tmp -prune -o -type f \( -name '*.crt' -o -name '*.key' -o -name '*.conf' \) \
            ! -name '*ca.key' ! -name sa.key -exec cp -p --parents -t "$backup.part" {} +
        mv "$backup.part" "$backup"
    )
fi
# kubeadm asks the API server for its settings, such as the validity. Without etcd that call can hang; then its defaults count.
config=/etc/kubernetes/admin.conf
for name; do
    began=$(date +%s)
    if ! timeout 15 kubeadm certs renew "$name" --cert-dir "$folder" --kubeconfig "$config" >/dev/null 2>&1; then
        config=/dev/null
        kubeadm certs renew "$name" --cert-dir "$folder" --kubeconfig "$config" >/dev/null
    fi
    # kubeadm gives up on such an API server after 10 s, and would wait as long for each certificate.
    [ $(($(date +%s) - began)) -lt 10 ] || config=/dev/null
done
sync -f "$folder"
