#!/bin/sh
# Prints the names of programs on this host that use etcd, one per line: those connected to its port $1, and the usual ones.
# It fails after printing the usual ones if the connections cannot be listed.
connections=$(ss -Htnp state established "( dport = :$1 )")
status=$?
{
    printf '%s\n' "$connections" | sed -n 's/.*(("\([^"]*\)",pid=\([0-9]*\).*/\2 \1/p' |
        while read -r pid name; do
            if [ "$name" = java ] && tr '\0' '\n' 2>/dev/null <"/proc/$pid/cmdline" | grep -qxE 'dev[.]quorate[.](QuorateApplication|BackgroundProcessMain)'; then
                name=quorate
            fi
            # The backup agent notices a recovery by itself, and a tunnel of a console needs no restart.
            grep -qs quorate-follow- "/proc/$pid/cgroup" || grep -qs QUORATE_RELAY=1 "/proc/$pid/environ" || echo "$name"
        done
    for name in kube-apiserver patroni calico-node cilium-operator vault flanneld; do
        [ -z "$(processes_named "$name")" ] || echo "$name"
    done
    [ ! -f /etc/kubernetes/manifests/kube-apiserver.yaml ] || echo kube-apiserver
} | grep -vx -e etcd -e etcdctl -e 'sshd.*' | tr -cd 'A-Za-z0-9_.:\n-' | sort -u
exit $status
