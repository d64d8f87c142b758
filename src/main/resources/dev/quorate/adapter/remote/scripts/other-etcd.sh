#!/bin/sh
# other-etcd UNIT PROGRAM: reports each etcd that something else runs on this host, running or not.
#
#   found KIND sure|likely FILE    begins one; "likely" if FILE may be left from one that is gone
#   path PATH, port PORT           what it uses
#   unit                           systemd knows UNIT
#   same                           it is started by UNIT or PROGRAM
#
# Only files are read: a question to a container daemon would start it, and its containers.
export LC_ALL=C

found() { echo "found $*"; }
paths() { sed 's/^/path /'; }
ports() { sed 's/^/port /'; }
usual_ports() { printf 'port %s\n' 2379 2380; }

listening() {
    for side in client:2379 peer:2380; do
        cat "$@" 2>/dev/null | grep -v '^ *#' | grep -o -i -E "listen.${side%:*}.urls[=\" ,']+[a-z]+://[^\"' ]*" |
            grep -o -E ':[0-9]+(,|$)' | tr -d ':,' | grep . || echo "${side#*:}"
    done | ports
}

is_pod() {
    [ -f "$1" ] && grep -q -E '^kind: *Pod' "$1" && grep -q -E -e '^ *- *"?([^ ]*/)?etcd"? *$' -e 'image:.*etcd' "$1"
}

pod() {
    found kubeadm "$@"
    grep -o -E -e ' path: *"?/[^" ]+' -e '--(data|wal)-dir=[^" ]+' "$2" | sed 's|^[^/]*||' | paths
    listening "$2"
}

kubeadm() {
    # The kubelet reads every file in this folder, whatever its name, except those that begin with a dot.
    seen=
    for file in /etc/kubernetes/manifests/*; do
        if is_pod "$file"; then pod sure "$file" && seen=yes; fi
    done
    [ -z "$seen" ] || return 0
    for file in /etc/kubernetes/*etcd* /etc/kubernetes/*/*etcd* /etc/kubernetes/manifests/.*etcd* ~/etcd.yaml*; do
        if is_pod "$file"; then pod likely "$file" && seen=yes; fi
    done
    [ -z "$seen" ] && [ -e /etc/kubernetes/kubelet.conf ] || return 0
    for file in /var/log/pods/kube-system_etcd-* /etc/kubernetes/pki/etcd/healthcheck-client.crt; do
        [ -e "$file" ] || continue
        found kubeadm likely "$file"
        printf 'path %s\n' /var/lib/etcd /etc/kubernetes/pki/etcd
        usual_ports
        return 0
    done
}

openshift() {
    for file in /etc/kubernetes/manifests/etcd-pod.yaml /etc/kubernetes/static-pod-resources/etcd-certs; do
        [ -e "$file" ] || continue
        found openshift sure "$file"
        printf 'path %s\n' /var/lib/etcd /etc/kubernetes/static-pod-resources/etcd-certs
        usual_ports
        return 0
    done
    return 1
}

# A server with another datastore has the folder db/etcd too, but none of these.
rancher() {
    root=/var/lib/rancher/$1
    for file in "$root/server/db/etcd/config" "$root/server/db/etcd/member" "$root/agent/pod-manifests/etcd.yaml"; do
        [ -e "$file" ] || continue
        found "$1" sure "$file"
        printf 'path %s\n' "$root/server/db/etcd" "$root/server/tls/etcd"
        usual_ports
        return 0
    done
}

docker_containers() {
    root=$(sed -n 's/.*"data-root" *: *"\([^"]*\)".*/\1/p' /etc/docker/daemon.json 2>/dev/null)
    for file in "${root:-/var/lib/docker}"/containers/*/config.v2.json; do
        grep -q -s -E '"Image":"[^"]*etcd|"Path":"([^"]*/)?etcd"' "$file" || continue
        found container sure "$file"
        grep -o -E '"Source":"/[^"]+' "$file" | cut -d '"' -f 4 | paths
        settings=${file%/*}/hostconfig.json
        if grep -q -s '"NetworkMode":"host"' "$settings"; then listening "$file"; fi
        grep -o -s -E '"HostPort":"[0-9]+' "$settings" | cut -d '"' -f 4 | ports
    done
}

podman_containers() {
    for file in /var/lib/containers/storage/overlay-containers/*/userdata/config.json; do
        grep -q -s -E '"args":\["([^"]*/)?etcd"' "$file" || continue
        found container sure "$file"
        grep -o -E '"source":"/[^"]+' "$file" | cut -d '"' -f 4 | paths
        grep -q '"type":"network"' "$file" || listening "$file"
    done
}

starts_container() { grep -v '^ *[#;]' | grep -q -E '(docker|podman|nerdctl)(-compose)? +(.* )?(run|start|up)( |$)'; }

# A container that is removed when it stops is known only from its unit.
container_units() {
    grep -l -s -E 'docker|podman|nerdctl|^Image=' /etc/systemd/system/*.service /etc/containers/systemd/*.container | while read -r file; do
        grep -q -E '(^Image=|[ /])etcd(:v?[0-9l]|@sha256)|/etcd( |$)' "$file" || continue
        grep -q '^Image=' "$file" || starts_container <"$file" || continue
        found container sure "$file"
        grep -o -E '( -v +|--volume[= ]|^Volume=)/[^:]+' "$file" | sed 's|^[^/]*||' | paths
        if grep -q -i -E '(--net|network)[= ]host' "$file"; then
            variables=$(sed -n -E 's/.*(--env-file[= ]|^EnvironmentFile=-?)([^ ]+).*/\2/p' "$file" | head -n 1)
            listening "$file" "${variables:-/dev/null}"
        fi
        grep -o -E '( -p +|--publish[= ]|^PublishPort=)[0-9.:]+' "$file" | sed -E 's/:[0-9]+$//; s/.*[^0-9]//' | ports
    done
}

if own=$(systemctl cat -- "$1" 2>/dev/null); then
    echo unit
    if printf '%s\n' "$own" | grep -v -E '^Exec(StartPre|StartPost|Stop|StopPost)=' | starts_container; then found container sure "$1" && echo same; fi
fi
if [ "$(head -c 2 -- "$2" 2>/dev/null)" = '#!' ] && starts_container <"$2"; then found container sure "$2" && echo same; fi
openshift || kubeadm
rancher k3s
rancher rke2
docker_containers
podman_containers
container_units
exit 0
