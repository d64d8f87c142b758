#!/bin/sh
# The static pods of a Kubernetes control plane, except etcd. $1 is show, stop, start, restart, stop-controllers, start-controllers,
# restart-kubelet, or ready or status with the API server's URL.
# A pod is stopped while its manifest is in the folder $stopped. That folder exists until all are started again.
set -eu
base=/etc/kubernetes
manifests=$base/manifests
stopped=$base/quorate-stopped
programs='kube-scheduler kube-controller-manager kube-apiserver'

# The manifests in folder $2 that run program $1. The kubelet reads every file there, whatever its name ends with.
files() {
    grep -lsE "(^[[:space:]]*(- +)?|command\"?: *\[ *)[\"']?(/[^ ]*/)?$1[\"']? *(,.*|\].*)?\$" "$2"/* || true
}

# The processes of program $1. Those with a network of their own belong to other pods.
processes() {
    processes_named "$1" | while read -r pid; do
        folder=/proc/$pid
        [ "$(readlink "$folder/ns/net")" = "$(readlink /proc/self/ns/net)" ] || continue
        case $(tr '\0' '\n' 2>/dev/null <"$folder/cmdline" | head -n 1) in "$1" | */"$1") echo "$pid" ;; esac
    done
}

# The processes of the programs that have a manifest in folder $1.
processes_of() {
    for program in $programs; do
        [ -z "$(files "$program" "$1")" ] || processes "$program"
    done
}

# Ends the processes $2..., and kills those that are left after $1 seconds: an API server waits a minute for its watches.
end() {
    tenths=$(($1 * 10))
    shift
    [ $# -eq 0 ] || kill "$@" 2>/dev/null || true
    for process; do
        while [ "$tenths" -gt -100 ] && is_alive "$process"; do
            [ "$tenths" -gt 0 ] || kill -9 "$process" 2>/dev/null || true
            tenths=$((tenths - 1))
            sleep 0.1
        done
    done
}

# The kubelet waits up to five minutes before it starts a pod that has crashed, as these do without etcd. A restart makes it
# forget that, and leaves running pods alone. $1 is restart-kubelet, or keep-kubelet if the kubelet would not start again.
restart_kubelet() {
    if [ "$1" = restart-kubelet ] && systemctl cat kubelet >/dev/null 2>&1; then systemctl restart kubelet; fi
}

keep_old() { mv "$1" "$base/${1##*/}.$(date -u +%Y%m%dT%H%M%SZ)"; }

show() {
    [ -d "$base" ] || return 0
    [ ! -d "$stopped" ] || echo "interrupted yes"
    echo "hostname $(uname -n)"
    [ -z "$(processes kubelet)" ] || echo "process kubelet"
    for program in $programs; do
        [ -z "$(files "$program" "$manifests")" ] || echo "manifest $program"
        [ -z "$(files "$program" "$stopped")" ] || echo "stopped $program"
        [ -z "$(processes "$program")" ] || echo "process $program"
    done
    { files kube-apiserver "$stopped" && files kube-apiserver "$manifests"; } | while read -r file; do
        grep -v '^[[:space:]]*#' "$file" |
            grep -oE -- "--(etcd-servers|etcd-servers-overrides|etcd-prefix|advertise-address|bind-address|secure-port)=[^\"' ]*" | sed 's/^--//; s/=/ /'
    done
}

stop() {
    [ -d "$stopped" ] || mkdir -m 700 "$stopped"
    for program in $programs; do
        files "$program" "$manifests" | while read -r file; do
            [ ! -e "$stopped/${file##*/}" ] || keep_old "$stopped/${file##*/}"
            mv "$file" "$stopped/"
        done
    done
    # Without etcd they crash, so the kubelet may be starting one just now.
    quiet=0 ended=0
    while [ $quiet -lt 8 ]; do
        sleep 0.25
        quiet=$((quiet + 1)) running=$(processes_of "$stopped")
        [ -n "$running" ] || continue
        [ $ended -lt 10 ] || { echo "the pods keep running, although their manifests were moved to $stopped" >&2 && exit 1; }
        # shellcheck disable=SC2086 # numbers
        end 2 $running
        quiet=0 ended=$((ended + 1))
    done
}

# A manifest that was written in the meantime, as by kubeadm, stays.
start() {
    restart_kubelet "$1"
    for file in "$stopped"/*; do
        [ -e "$file" ] || continue
        if [ -e "$manifests/${file##*/}" ]; then keep_old "$file"; else mv "$file" "$manifests/"; fi
    done
    rmdir "$stopped"
}

# A recovery that has stopped the API server in the meantime starts all pods itself.
start_controllers() {
    if [ -d "$stopped" ] && [ -z "$(files kube-apiserver "$stopped")" ]; then start keep-kubelet; fi
}

restart() {
    old=$(processes_of "$manifests")
    restart_kubelet "$1"
    # shellcheck disable=SC2086 # numbers
    end 5 $old
}

# Prints the HTTP status of /readyz at $1. Without curl, it prints that of a refused login.
status() {
    if command -v curl >/dev/null; then
        curl -gsk --noproxy '*' -m 5 -o /dev/null -w '%{http_code}' "$1/readyz" || true
    else
        echo 401
    fi
}

# Prints why the API server at $1 is not ready. kubectl is for hosts without curl, and API servers without anonymous access.
ready() {
    status=$(status "$1")
    case $status in
    200) ;;
    000) echo "$1 does not answer" ;;
    401 | 403)
        kubectl --kubeconfig "$base/admin.conf" --server "$1" --tls-server-name kubernetes --request-timeout 5s get --raw /readyz \
            >/dev/null 2>&1 || echo "kubectl with $base/admin.conf cannot get $1/readyz"
        ;;
    *) echo "$1/readyz answers $status" ;;
    esac
}

case $1 in
show) show ;;
stop) stop ;;
start) start "$2" ;;
restart) restart "$2" ;;
stop-controllers)
    programs=kube-controller-manager
    stop
    ;;
start-controllers) start_controllers ;;
restart-kubelet) restart_kubelet "$2" ;;
ready) ready "$2" ;;
status) status "$2" ;;
esac
