# What the scripts of our imitation of Bitnami's etcd image share. Only the behaviour is Bitnami's, including its faults.
# shellcheck shell=bash
set -euo pipefail

export ETCD_DATA_DIR=/bitnami/etcd/data
export ETCD_LISTEN_CLIENT_URLS=${ETCD_LISTEN_CLIENT_URLS:-http://0.0.0.0:2379}
export ETCD_ADVERTISE_CLIENT_URLS=${ETCD_ADVERTISE_CLIENT_URLS:-http://127.0.0.1:2379}
# shellcheck disable=SC2034 # the scripts use them
readonly data=$ETCD_DATA_DIR removal_log=/bitnami/etcd/member_removal.log own_url=${ETCD_ADVERTISE_CLIENT_URLS%%,*}
password=${ETCD_ROOT_PASSWORD:-}
if [[ -n ${ETCD_ROOT_PASSWORD_FILE:-} ]]; then password=$(<"$ETCD_ROOT_PASSWORD_FILE"); fi
unset ETCD_ROOT_PASSWORD ETCD_ROOT_PASSWORD_FILE

say() { echo "etcd $(date +%T) INFO  ==> $*" >&2; }
on_kubernetes() { [[ ${ETCD_ON_K8S:-} == yes ]]; }
as_root() { etcdctl ${password:+--user "root:$password"} "$@"; }

# As many pods as the headless Service has addresses, counted from 0. Outside Kubernetes there are none.
pods() {
    local index count
    on_kubernetes || return 0
    count=$(nslookup -type=a "${ETCD_CLUSTER_DOMAIN:?}" | grep -c '^Address: ' || true)
    for ((index = 0; index < count; index++)); do echo "${MY_STS_NAME:?}-$index.$ETCD_CLUSTER_DOMAIN:2379"; done
}

other_pods() { pods | grep -v "^${MY_POD_NAME:-}\." || true; }

endpoints() { if on_kubernetes; then pods | paste -sd,; else echo 127.0.0.1:2379; fi; }

ask_cluster() { as_root --endpoints "$(endpoints)" "$@"; }
