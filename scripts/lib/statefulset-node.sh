# Makes etcd1 a whole Kubernetes of one node, which runs StatefulSets. To be sourced by testhosts, whose functions it uses.
# shellcheck shell=bash

# Raised when the layer that is made here changes, so that an older one is not used.
readonly workloads_edition=1
readonly workloads_layer=${kubernetes_cache:?}/workloads-$workloads_edition kubernetes_clients=$kubernetes_cache/clients
readonly pod_network=10.244.0 spare_volumes=60

runs_workloads() { [[ -d ${set:?}/$1/workloads ]]; }

able_for_statefulsets() {
    [[ -e $workloads_layer ]] || command -v micromamba >/dev/null ||
        die "a node for StatefulSets needs micromamba, which gets Kubernetes, CoreDNS and Helm from conda-forge: install it"
}

statefulsets() {
    able_for_statefulsets
    make_ready 1
    prepare_for_nodes
    need_workloads_layer
    offer_clients
    make_node_disk etcd1 workloads
    exec 9>&-
    register_kubelet "$set/etcd1/system"
    start etcd1
    start_control_plane >"$set/etcd1/kubeadm.log" 2>&1 &
    wait $! || die "could not start the control plane: $(tail -n 3 "$set/etcd1/kubeadm.log")"
    load_image etcd1 busybox
    eventually "the API server is not ready" api_server_ready etcd1
    run_on etcd1 systemctl start coredns kube-proxy
    install -m 600 "$set/etcd1/system/etc/kubernetes/super-admin.conf" "$set/kubeconfig"
    add_volumes
    eventually "the node is not ready" node_takes_pods
    list
}

node_kubectl() { "$kubernetes_clients/kubectl" --kubeconfig "$set/kubeconfig" --cache-dir "$set/kubectl-cache" "$@"; }

node_takes_pods() {
    [[ $(node_kubectl get node etcd1 -o 'jsonpath={.spec.taints}{.status.conditions[?(@.type=="Ready")].status}') == True ]] &&
        node_kubectl get serviceaccount default
}

offer_clients() {
    mkdir -p "$kubernetes_clients"
    ln -sf "${kubernetes_layer:?}/usr/bin/kubectl" "$workloads_layer/usr/bin/helm" "$kubernetes_clients/"
}

need_workloads_layer() {
    local log=$kubernetes_cache/workloads.log
    [[ ! -e $workloads_layer ]] || return 0
    say "Getting CoreDNS, kube-proxy, Helm and the network plugins, once (about half a minute)"
    make_workloads_layer "$kubernetes_cache/making" >"$log" 2>&1 &
    if ! wait $!; then
        tail -n 5 "$log" >&2
        die "could not get the programs of a node for StatefulSets: see $log"
    fi
}

make_workloads_layer() {
    local work=$1 layer=$1/layer lists
    rm -rf "$work"
    mkdir -p "$layer"/{usr/bin,opt/cni/bin}
    micromamba create -q -y -p "$work/conda" --no-deps --override-channels -c conda-forge \
        kubernetes-node="${kubernetes_version:?}" coredns kubernetes-helm
    cp "$work"/conda/bin/{kube-proxy,coredns,helm} "$layer/usr/bin/"
    # shellcheck source=scripts/lib/packages.sh
    . "${root:?}/scripts/lib/packages.sh"
    lists=$(package_lists "${debian_release:?}" containernetworking-plugins)
    unpack_packages "$lists" "$work/debian" containernetworking-plugins
    cp "$work"/debian/usr/lib/cni/{bridge,host-local,loopback} "$layer/opt/cni/bin/"
    configure_pod_network "$layer"
    mv "$layer" "$workloads_layer"
    rm -rf "$work"
}

# DNS and kube-proxy are services of the host. They wait for the file with which they log in.
configure_pod_network() {
    local login=/etc/kubernetes/super-admin.conf
    install -D -m 644 /dev/stdin "$1/etc/cni/net.d/10-pods.conflist" <<END
{"cniVersion": "1.0.0", "name": "pods", "plugins": [{"type": "bridge", "bridge": "pods0", "isDefaultGateway": true, "hairpinMode": true,
  "ipam": {"type": "host-local", "subnet": "$pod_network.0/24", "dataDir": "/run/pod-addresses"}}]}
END
    install -D -m 644 /dev/stdin "$1/etc/Corefile" <<END
cluster.local in-addr.arpa {
    kubernetes {
        kubeconfig $login kubernetes-super-admin@kubernetes
    }
}
. {
    template ANY ANY {
        rcode NXDOMAIN
    }
}
END
    add_pod_service "$1" coredns "$login" "-conf /etc/Corefile"
    add_pod_service "$1" kube-proxy "$login" "--kubeconfig $login --proxy-mode nftables --masquerade-all --oom-score-adj 0 \
        --conntrack-max-per-core 0 --conntrack-tcp-timeout-established 0 --conntrack-tcp-timeout-close-wait 0"
}

# add_pod_service LAYER PROGRAM FILE_IT_NEEDS ARGUMENTS
add_pod_service() {
    add_unit "$1" "$2" <<END
[Unit]
ConditionPathExists=$3
StartLimitIntervalSec=0
[Service]
ExecStart=/usr/bin/$2 $4
Restart=always
RestartSec=1
END
}

register_kubelet() {
    sed -i -e '/^address:/d' -e 's|^authentication: {|&x509: {clientCAFile: /etc/kubernetes/pki/ca.crt}, |' "$1/var/lib/kubelet/config.yaml"
    printf 'clusterDNS: [%s.1]\nclusterDomain: cluster.local\n' "$pod_network" >>"$1/var/lib/kubelet/config.yaml"
    install -D -m 644 /dev/stdin "$1/etc/systemd/system/kubelet.service.d/register.conf" <<END
[Unit]
ConditionPathExists=/etc/kubernetes/kubelet.conf
[Service]
ExecStart=
ExecStart=/usr/bin/kubelet --config=/var/lib/kubelet/config.yaml --kubeconfig=/etc/kubernetes/kubelet.conf
END
}

# There are no elections and no probes: they cost CPU time, and on a busy machine they would restart the control plane.
start_control_plane() {
    local home=$set/etcd1/system${node_home:?} program probe
    mkdir -p "$home/patches"
    for program in etcd "${control_plane[@]:?}"; do
        for probe in liveness readiness startup; do
            echo "- {op: add, path: /spec/containers/0/${probe}Probe, value: null}"
        done >"$home/patches/$program+json.yaml"
    done
    cat >"$home/kubeadm.yaml" <<END
apiVersion: kubeadm.k8s.io/v1beta4
kind: InitConfiguration
nodeRegistration: {name: etcd1, criSocket: "unix:///run/containerd/containerd.sock"}
localAPIEndpoint: {advertiseAddress: $(address etcd1)}
patches: {directory: $node_home/patches}
---
apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
kubernetesVersion: v$kubernetes_version
imageRepository: localhost
encryptionAlgorithm: ECDSA-P256
controllerManager:
  extraArgs: [{name: leader-elect, value: "false"}, {name: node-monitor-grace-period, value: 1h}]
scheduler:
  extraArgs: [{name: leader-elect, value: "false"}]
etcd:
  local: {imageTag: ${kubernetes_etcd:?}-0}
END
    phase etcd1 certs all
    phase etcd1 kubeconfig all
    phase etcd1 etcd local
    phase etcd1 control-plane all
    run_on etcd1 systemctl start kubelet
}

# Nothing makes volumes on demand, so a claim gets one of these. The volume of a deleted claim keeps its data until its namespace is cleared.
add_volumes() {
    local index
    {
        cat <<END
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: local, annotations: {storageclass.kubernetes.io/is-default-class: "true"}}
provisioner: kubernetes.io/no-provisioner
volumeBindingMode: WaitForFirstConsumer
END
        for ((index = 1; index <= spare_volumes; index++)); do
            mkdir -p "$set/etcd1/system/var/lib/volumes/volume-$index"
            cat <<END
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: volume-$index}
spec:
  storageClassName: local
  capacity: {storage: 8Gi}
  accessModes: [ReadWriteOnce]
  local: {path: /var/lib/volumes/volume-$index}
  nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [etcd1]}]}]}}
END
        done
    } | node_kubectl create --validate=false -f - >/dev/null
}

clear_namespace() {
    local pod volume
    node_kubectl -n "$1" delete statefulsets --all --wait=false
    for pod in $(node_kubectl -n "$1" get pods -o 'jsonpath={.items[?(@.metadata.finalizers)].metadata.name}'); do
        node_kubectl -n "$1" patch pod "$pod" -p '{"metadata": {"finalizers": null}}'
    done
    node_kubectl -n "$1" delete pods --all --grace-period=1 --timeout=2m
    node_kubectl -n "$1" delete persistentvolumeclaims,services --all --timeout=2m
    node_kubectl delete namespace "$1" --wait=false --ignore-not-found
    for volume in $(node_kubectl get persistentvolumes -o "jsonpath={.items[?(@.spec.claimRef.namespace=='$1')].metadata.name}"); do
        run_on etcd1 rm -rf "/var/lib/volumes/$volume"
        run_on etcd1 mkdir "/var/lib/volumes/$volume"
        node_kubectl patch persistentvolume "$volume" -p '{"spec": {"claimRef": null}}'
    done
}
