#!/bin/sh
# Lists what may be an etcd in a container of root on this host. It starts no daemon.
#
#   container ENGINE NAME    a container whose image or command mentions etcd
#   unlisted ENGINE          the engine fails to list its containers, and files of containers mention etcd
#   unit UNIT WORD...        a unit that starts a container, with the words of the unit and of its script
#   native UNIT              a unit of etcd that starts no container, and is enabled or active
export LC_ALL=C
engines=
if command -v docker >/dev/null && { ! systemctl -q is-active docker.socket || systemctl -q is-active docker.service; } 2>/dev/null; then
    engines=docker
fi
if command -v podman >/dev/null && [ -d /var/lib/containers/storage ]; then engines="$engines podman"; fi
[ -n "$engines" ] || exit 0

for engine in $engines; do
    if ! listed=$("$engine" ps -a --no-trunc --format '{{.Names}} {{.Image}} {{.Command}}' 2>/dev/null); then
        ! grep -q -s etcd /var/lib/docker/containers/*/config.v2.json /var/lib/containers/storage/overlay-containers/containers.json ||
            echo "unlisted $engine"
    fi
    printf '%s\n' "$listed" | grep etcd |
        grep -v -e '^k8s_' -e '^[^ ]*-quorate-join ' | sed "s/ .*//; s/^/container $engine /"
done

units() {
    grep -l -s -E 'docker|podman|etcd' /etc/systemd/system/*.service /run/systemd/generator/*.service | sed 's|.*/||'
    systemctl list-units --type=service --all --plain --no-legend --no-pager '*etcd*' | awk '{ print $1 }'
}

units | sort -u | while read -r unit; do
    text=$(systemctl cat -- "$unit" 2>/dev/null | grep -v -E '^ *[#;]' | sed -e :a -e '/\\$/{N;s/\\\n/ /;ba' -e '}' | grep '^ExecStart=')
    script=$(printf '%s\n' "$text" | sed -n -E '$s/^ExecStart=[-+!]*([^ ]+).*/\1/p')
    [ "$(head -c 2 -- "$script" 2>/dev/null)" != '#!' ] || text="$text $(grep -v '^ *#' -- "$script")"
    text=$(printf '%s' "$text" | tr "\n\t\"'=" '     ')
    if printf '%s\n' "$text" | grep -q -E '(docker|podman) +([^ ]+ +)*(run|start) '; then
        echo "unit $unit $text"
    elif printf '%s\n' "$unit $text" | grep -q -E '^etcd.*/etcd( |$)'; then
        ! { systemctl -q is-enabled -- "$unit" || systemctl -q is-active -- "$unit"; } 2>/dev/null || echo "native $unit"
    fi
done
[ ! -e /etc/kubernetes/manifests/etcd.yaml ] || echo "native kubelet.service"
