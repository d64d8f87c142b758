# Makes what a Kubernetes node has on top of the base system: programs, units and images. To be sourced by testhosts.
# shellcheck shell=bash

readonly kubernetes_version=1.34.3 kubernetes_etcd=3.6.16 kubernetes_pause=3.10.1
# Raised when what is made here or in kubernetes-nodes.sh changes, so that an older one is not taken for it.
readonly kubernetes_edition=1
readonly kubernetes_cache=${cache:?}/kubernetes-$kubernetes_edition-$kubernetes_version
readonly kubernetes_layer=$kubernetes_cache/layer
readonly control_plane=(kube-apiserver kube-controller-manager kube-scheduler)

able_for_kubernetes() {
    [[ -e $kubernetes_layer ]] || command -v micromamba >/dev/null ||
        die "Kubernetes nodes need micromamba, which gets Kubernetes from conda-forge: install it"
}

need_kubernetes_layer() {
    local log=$kubernetes_cache/layer.log
    [[ ! -e $kubernetes_layer ]] || return 0
    say "Getting Kubernetes $kubernetes_version and containerd, once (about half a minute)"
    make_kubernetes_layer "$kubernetes_cache/making" >"$log" 2>&1 &
    if ! wait $!; then
        tail -n 5 "$log" >&2
        die "could not get the programs of a Kubernetes node: see $log"
    fi
}

make_kubernetes_layer() {
    local work=$1 layer=$1/layer lists
    rm -rf "$work"
    mkdir -p "$layer"/{usr/bin,opt/images}
    micromamba create -q -y -p "$work/conda" --override-channels -c conda-forge kubernetes-{server,node,client}="$kubernetes_version"
    cp "$work"/conda/bin/{kubelet,kubeadm,kubectl} "$layer/usr/bin/"
    # shellcheck source=scripts/lib/packages.sh
    . "${root:?}/scripts/lib/packages.sh"
    lists=$(package_lists "${debian_release:?}" containerd)
    unpack_packages "$lists" "$work/debian" containerd runc
    cp "$work"/debian/usr/bin/{containerd,containerd-shim-runc-v2,ctr} "$work/debian/usr/sbin/runc" "$layer/usr/bin/"
    make_images "$work" "$layer/opt/images"
    configure_containerd "$layer"
    configure_kubelet "$layer"
    mv "$layer" "$kubernetes_layer"
    rm -rf "$work"
}

# As the real ones, the images have no shell.
make_images() {
    local work=$1 images=$2 program etcd
    etcd=$("$root/scripts/fetch-etcd" "$kubernetes_etcd")
    make_image "$images" "etcd:$kubernetes_etcd-0" '["etcd"]' "$etcd"/{etcd,etcdctl,etcdutl}
    make_image "$images" "pause:$kubernetes_pause" '["sleep","infinity"]' "$(debian_base "$cache")/usr/bin/sleep"
    for program in "${control_plane[@]}"; do
        make_image "$images" "$program:v$kubernetes_version" "[\"$program\"]" "$work/conda/bin/$program"
    done
}

# make_image FOLDER NAME:TAG COMMAND PROGRAM...: an archive as "docker save" writes it, with the programs and the C library.
make_image() {
    local parts=$1/parts
    mkdir -p "$parts/files/usr/local/bin"
    cp -L "${@:4}" "$parts/files/usr/local/bin/"
    add_c_library "$parts/files"
    pack_image "$parts" "$1/${2%%:*}.tar" "$2" "{\"Env\":[\"PATH=/usr/local/bin\"],\"Cmd\":$3}"
}

add_c_library() {
    mkdir -p "$1"/{lib,lib64}
    cp -L "$(debian_base "$cache")"/usr/lib/*-linux-gnu/{ld-linux*,libc.so.6,libdl.so.2,libpthread.so.0,libresolv.so.2} "$1/lib/"
    cp -l "$1"/lib/ld-linux* "$1/lib64/"
}

# pack_image PARTS ARCHIVE NAME:TAG CONFIG: packs PARTS/files, and removes PARTS.
pack_image() {
    local parts=$1 archive=$2 sum
    tar -C "$parts/files" --owner=0 --group=0 -cf "$parts/layer.tar" .
    sum=$(openssl dgst -sha256 -r "$parts/layer.tar" | cut -d' ' -f1)
    printf '{"architecture":"%s","os":"linux","config":%s,"rootfs":{"type":"layers","diff_ids":["sha256:%s"]}}\n' \
        "$(chroot "$(debian_base "$cache")" dpkg --print-architecture)" "$4" "$sum" >"$parts/config.json"
    printf '[{"Config":"config.json","RepoTags":["localhost/%s"],"Layers":["layer.tar"]}]\n' "$3" >"$parts/manifest.json"
    tar -C "$parts" -cf "$archive" manifest.json config.json layer.tar
    rm -rf "$parts"
}

# add_unit LAYER NAME: an enabled service with the settings on standard input.
add_unit() {
    mkdir -p "$1"/{usr/lib/systemd/system,etc/systemd/system/multi-user.target.wants}
    { cat && printf '[Install]\nWantedBy=multi-user.target\n'; } >"$1/usr/lib/systemd/system/$2.service"
    ln -s "/usr/lib/systemd/system/$2.service" "$1/etc/systemd/system/multi-user.target.wants/"
}

# A host has no control group controllers, no kernel keyring, and may not lower the OOM score.
configure_containerd() {
    install -D -m 644 /dev/stdin "$1/etc/containerd/config.toml" <<END
version = 2
[plugins."io.containerd.grpc.v1.cri"]
  sandbox_image = "localhost/pause:$kubernetes_pause"
  restrict_oom_score_adj = true
  disable_apparmor = true
  disable_cgroup = true
[plugins."io.containerd.grpc.v1.cri".containerd.runtimes.runc]
  runtime_type = "io.containerd.runc.v2"
  options = {NoNewKeyring = true}
END
    add_unit "$1" containerd <<END
[Service]
Type=notify
ExecStart=/usr/bin/containerd
Delegate=yes
KillMode=process
Restart=always
END
}

# The kubelet runs static pods only: it does not register with the API server, and there is no pod network.
configure_kubelet() {
    install -D -m 644 /dev/stdin "$1/var/lib/kubelet/config.yaml" <<END
apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
staticPodPath: /etc/kubernetes/manifests
containerRuntimeEndpoint: unix:///run/containerd/containerd.sock
authentication: {anonymous: {enabled: false}, webhook: {enabled: false}}
authorization: {mode: AlwaysAllow}
address: 127.0.0.1
cgroupDriver: cgroupfs
cgroupsPerQOS: false
enforceNodeAllocatable: []
failSwapOn: false
resolvConf: ""
makeIPTablesUtilChains: false
imageGCHighThresholdPercent: 100
evictionHard: {nodefs.available: "0%", imagefs.available: "0%", nodefs.inodesFree: "0%"}
END
    install -D -m 755 /dev/stdin "$1/usr/lib/kubelet-prepare" <<'END'
#!/bin/sh
# The kubelet ends unless these settings have its values. They belong to the whole machine, so it is shown plain files instead.
set -e
[ -e /dev/kmsg ] || ln -s /dev/null /dev/kmsg
for setting in vm/overcommit_memory=1 vm/panic_on_oom=0 kernel/panic=10 kernel/panic_on_oops=1 \
    kernel/keys/root_maxkeys=1000000 kernel/keys/root_maxbytes=25000000; do
    file=/run/sysctl-$(basename "${setting%=*}")
    [ -e "$file" ] || { echo "${setting#*=}" >"$file" && mount --bind "$file" "/proc/sys/${setting%=*}"; }
done
END
    add_unit "$1" kubelet <<END
[Unit]
After=containerd.service
StartLimitIntervalSec=0
[Service]
ExecStartPre=/usr/lib/kubelet-prepare
ExecStart=/usr/bin/kubelet --config=/var/lib/kubelet/config.yaml
Restart=always
RestartSec=1
END
}
