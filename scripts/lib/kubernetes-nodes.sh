# Makes etcd1 to etcd3 the control-plane nodes of a kubeadm cluster. To be sourced by testhosts, whose functions it uses.
# The cluster is formed once for each network, because its certificates hold addresses; later nodes start from a copy of its files.
# shellcheck shell=bash

# shellcheck source=scripts/lib/kubernetes-layer.sh
. "${root:?}/scripts/lib/kubernetes-layer.sh"

readonly nodes=(etcd1 etcd2 etcd3) node_patience=240 node_home=/root image_store=$kubernetes_cache/containerd

# The store of images is a folder of its own, since containerd cannot mount an overlay on the host's overlay.
is_node() { [[ -d ${set:?}/$1/containerd ]]; }

formed() { echo "$kubernetes_cache/cluster-$(network)"; }

# kubernetes N: the first N nodes run API server, controller manager and scheduler; all run etcd.
kubernetes() {
    local servers=${1:-3} name
    [[ $servers =~ ^[0-3]$ ]] || die "the number of API servers is one from 0 to 3"
    able_for_kubernetes
    make_ready "${#nodes[@]}"
    prepare_for_nodes
    # Its certificates last a year, and tests count on most of it.
    [[ -n $(find "$(formed)" -maxdepth 0 -mtime -30 2>/dev/null) ]] || form_cluster
    for name in "${nodes[@]}"; do
        make_node_disk "$name"
        cp -a --sparse=always "$(formed)/$name"/{etc,var,root} "$set/$name/system/"
    done
    exec 9>&-
    for name in "${nodes[@]:servers}"; do rm "$set/$name"/system/etc/kubernetes/manifests/kube-*.yaml; done
    start "${nodes[@]}"
    for name in "${nodes[@]}"; do eventually "etcd of $name is not ready" etcd_ready "$name"; done
    for name in "${nodes[@]:0:servers}"; do eventually "the API server of $name is not ready" api_server_ready "$name"; done
    list
}

# Powers all hosts off and makes what every node needs. The caller releases the lock, descriptor 9.
prepare_for_nodes() {
    local name
    mkdir -p "$kubernetes_cache"
    # Plain hosts of other sets do not wait for this lock.
    exec 9>"$kubernetes_cache/lock"
    flock 9
    for name in $(names); do power_off "$name"; done
    need_kubernetes_layer
    [[ -e $image_store ]] || import_images
}

blank_node() {
    [[ $1 == etcd[1-9] ]] || die "name a host from etcd1 to etcd9"
    [[ -e $set/number && -e $image_store ]] || die "there is no cluster to join: run testhosts kubernetes first"
    power_off "$1"
    make_node_disk "$1"
    start "$1"
    list
}

# make_node_disk NAME [workloads]
make_node_disk() {
    local disk=$set/$1 database
    forget_disk "$1"
    mkdir -p "$disk/containerd" "$disk/${2:-}"
    if [[ -e $image_store ]]; then
        # Layers never change, so all nodes share them. The databases do.
        cp -al "$image_store/." "$disk/containerd/" 2>/dev/null || cp -a --remove-destination "$image_store/." "$disk/containerd/"
        for database in "$image_store"/*/*.db; do cp --remove-destination "$database" "$disk/containerd/${database#"$image_store/"}"; done
    fi
    make_disk "$1"
    mkdir -p "$disk"/system/{etc/kubernetes/manifests,var/lib/containerd}
    # Kubernetes finds its address by the default route. Nothing has the address of this gateway.
    echo "Gateway=$(network).254" >>"$disk/system/etc/systemd/network/10-host0.network"
}

# eventually MESSAGE COMMAND...
eventually() {
    local end=$((SECONDS + node_patience)) said
    until said=$("${@:2}" 2>&1); do
        [[ $SECONDS -lt $end ]] || die "$1: $said"
        sleep 0.5
    done
}

etcd_ready() { run_on "$1" curl -fsS -m 3 http://127.0.0.1:2381/readyz; }
api_server_ready() { run_on "$1" curl -fsSk -m 3 https://127.0.0.1:6443/readyz; }

import_images() {
    local image
    say "Importing the images, once"
    make_node_disk etcd1
    start etcd1
    run_on etcd1 systemctl start containerd
    run_on etcd1 systemctl stop kubelet
    for image in "$kubernetes_layer"/opt/images/*.tar; do
        run_on etcd1 ctr -n k8s.io images import "${image#"$kubernetes_layer"}" >/dev/null
    done
    run_on etcd1 systemctl stop containerd
    power_off etcd1
    rm -rf "$image_store.new"
    mv "$set/etcd1/containerd" "$image_store.new"
    mv "$image_store.new" "$image_store"
}

form_cluster() {
    local name log=$kubernetes_cache/cluster.log
    say "Forming a Kubernetes cluster in $(network).0/24, once (about a minute)"
    for name in "${nodes[@]}"; do make_node_disk "$name"; done
    start "${nodes[@]}"
    init_and_join >"$log" 2>&1 &
    if ! wait $!; then
        tail -n 5 "$log" >&2
        die "could not form the cluster: see $log"
    fi
    for name in "${nodes[@]}"; do power_off "$name"; done
    rm -rf "$(formed)" "$(formed).new"
    for name in "${nodes[@]}"; do
        mkdir -p "$(formed).new/$name"
        (cd "$set/$name/system" && cp -a --parents --sparse=always etc/kubernetes var/lib/etcd root/.kube/config root/kubeadm.yaml "$(formed).new/$name/")
    done
    mv "$(formed).new" "$(formed)"
}

# The phases of "kubeadm init" and "kubeadm join --control-plane" that need no registered node.
init_and_join() {
    local name members
    members=$(peer etcd1)
    write_encryption_config
    prepare_node etcd1 ""
    phase etcd1 etcd local
    phase etcd1 control-plane all
    for name in "${nodes[@]:1}"; do
        members+=,$(peer "$name")
        (cd "$set/etcd1/system" && cp -a --parents etc/kubernetes/pki/{{,etcd/,front-proxy-}ca.*,sa.*,encryption.yaml} "$set/$name/system/")
        prepare_node "$name" "[{name: initial-cluster, value: \"$members\"}, {name: initial-cluster-state, value: existing}]"
    done
    eventually "the API server is not ready" api_server_ready etcd1
    # This also gives admin.conf its rights.
    phase etcd1 upload-config kubeadm
    for name in "${nodes[@]:1}"; do join_etcd "$name"; done
    for name in "${nodes[@]:1}"; do
        run_on "$name" systemctl stop kubelet
        phase "$name" control-plane all
    done
}

peer() { echo "$1=https://$(address "$1"):2380"; }
phase() { run_on "$1" kubeadm init phase "${@:2}" --config "$node_home/kubeadm.yaml"; }

write_encryption_config() {
    install -D -m 600 /dev/stdin "$set/etcd1/system/etc/kubernetes/pki/encryption.yaml" <<END
apiVersion: apiserver.config.k8s.io/v1
kind: EncryptionConfiguration
resources:
  - resources: [secrets]
    providers: [{aescbc: {keys: [{name: key1, secret: "$(head -c 32 /dev/urandom | base64)"}]}}]
END
}

# prepare_node NAME ETCD_FLAGS
prepare_node() {
    cat >"$set/$1/system$node_home/kubeadm.yaml" <<END
apiVersion: kubeadm.k8s.io/v1beta4
kind: InitConfiguration
nodeRegistration: {name: $1, criSocket: "unix:///run/containerd/containerd.sock"}
localAPIEndpoint: {advertiseAddress: $(address "$1")}
---
apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
kubernetesVersion: v$kubernetes_version
imageRepository: localhost
apiServer:
  extraArgs: [{name: encryption-provider-config, value: /etc/kubernetes/pki/encryption.yaml}]
etcd:
  local: {imageTag: $kubernetes_etcd-0, extraArgs: ${2:-[]}}
END
    phase "$1" certs all
    phase "$1" kubeconfig all
    run_on "$1" mkdir -p "$node_home/.kube"
    run_on "$1" ln -s /etc/kubernetes/admin.conf "$node_home/.kube/config"
}

join_etcd() {
    local id
    eventually "$1 cannot be added" first_etcdctl member add "$1" --learner --peer-urls "https://$(address "$1"):2380"
    id=$(first_etcdctl member list | awk -F', ' '$6 == "true" { print $1 }')
    phase "$1" etcd local
    eventually "$1 cannot be promoted" first_etcdctl member promote "$id"
}

first_etcdctl() {
    local pki=$set/etcd1/system/etc/kubernetes/pki/etcd
    env -i "$cache/../etcd/$kubernetes_etcd/etcdctl" --endpoints "https://$(address etcd1):2379" \
        --cacert "$pki/ca.crt" --cert "$pki/healthcheck-client.crt" --key "$pki/healthcheck-client.key" "$@"
}
