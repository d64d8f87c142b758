#!/bin/sh
# static-pod FILE VERB [ARGUMENT...]: works on the static pod whose manifest is FILE in the kubelet's folder. Its container and
# its program have the name of that file without .yaml, as those of kubeadm do.
export LC_ALL=C
name=${1%.yaml} verb=$2
shift 2
folder=/etc/kubernetes/manifests
manifest=$folder/$name.yaml
stopped=/etc/kubernetes/$name.yaml.stopped

fail() { echo "$*" >&2 && exit 1; }

defines() {
    [ -f "$1" ] && grep -q -s -E '^kind: *Pod' "$1" && grep -q -E "^(  |metadata:.*[{ ])name: *\"?$name\"?([,}[:space:]]|\$)" "$1"
}

# The kubelet reads every file in its folder, whatever its name, except those that begin with a dot.
twins() {
    for file in "$folder"/*; do
        if [ "$file" != "$manifest" ] && defines "$file"; then echo "$file"; fi
    done
}

# The manifest, else the one moved last to where operators put it. It will run as root, so only root may have written it.
locate() {
    for file in "$manifest" "$stopped"; do
        if [ -f "$file" ]; then echo "$file" && return; fi
    done
    find /etc/kubernetes /root /home /tmp /var/tmp -maxdepth 2 -type f -user root -links 1 ! -perm /022 -size -64k \
        -name "*$name*" ! -name '*.next-*' ! -name '*.before-quorate-*' ! -path "$folder/[!.]*" -printf '%C@ %p\0' 2>/dev/null |
        sort -z -r -n | tr '\n\0' '?\n' | while read -r _ file; do
        if defines "$file"; then echo "$file" && break; fi
    done
}

# Where an edited copy of the manifest $1 waits for the next start. It no longer counts once somebody has changed $1.
next_of() { echo "/etc/kubernetes/$name.yaml.next-$(sha256sum <"$1" | cut -c 1-12)"; }

# Whether the process $1 has the data directory of another pod in the folder, such as an etcd for events.
is_of_another() {
    data=$(tr '\0' '\n' <"/proc/$1/cmdline" | grep -e '^--data-dir=') || return 1
    for file in "$folder"/*; do
        if ! defines "$file" && sed 's/$/ /' "$file" 2>/dev/null | grep -q -F -e "$data "; then return 0; fi
    done
    return 1
}

# The kubelet mounts a file from .../containers/NAME/ into each container. Workloads have networks of their own.
process() {
    for pid in $(processes_named "$name"); do
        grep -q -s "/containers/$name/" "/proc/$pid/mountinfo" || continue
        [ "$(readlink "/proc/$pid/ns/net")" = "$(readlink /proc/self/ns/net)" ] || continue
        is_of_another "$pid" 2>/dev/null || { echo "$pid" && return; }
    done
}

logs() { find /var/log/pods/kube-system_"$name"-*/"$name" -name '*.log' "$@" 2>/dev/null; }

# A kubelet that is stopped, or has not reached an API server since its start, ends no pod. So the process is ended from here.
end() {
    kill -s TERM "$1" 2>/dev/null
    kill -s CONT "$1" 2>/dev/null
    limit=$(($(date +%s) + 30))
    while is_alive "$1"; do
        [ "$(date +%s)" -lt "$limit" ] || kill -s KILL "$1" 2>/dev/null
        [ "$(date +%s)" -lt $((limit + 30)) ] || fail "its process $1 does not end, not even killed"
        sleep 0.2
    done
}

# A process that is exiting has no mounts any more, so it cannot be recognized, but it may still have its files and ports.
exiting() {
    for pid in $(processes_named "$name"); do
        if ! grep -q -s . "/proc/$pid/mountinfo" && is_alive "$pid"; then echo "$pid"; fi
    done
}

await_exits() { for each in $(exiting); do end "$each"; done; }

stop() {
    [ -z "$(twins)" ] || fail "the kubelet would also run the pod from $(twins | head -n 1); move that file out of $folder"
    if [ -e "$manifest" ]; then
        mv -f -T -- "$manifest" "$stopped" && sync -d -- "$folder" "${stopped%/*}" || exit
    elif [ -z "$(process)" ]; then
        await_exits
        return
    fi
    # The kubelet may be starting a container just now.
    quiet=0 ended=0
    while [ $quiet -lt 8 ]; do
        sleep 0.25
        quiet=$((quiet + 1)) running=$(process)
        [ -n "$running" ] || continue
        [ $ended -lt 3 ] || fail "the kubelet keeps restarting the pod, although $manifest has been moved away"
        end "$running"
        quiet=0 ended=$((ended + 1))
    done
    await_exits
}

# Puts the manifest into the folder, with the edit that waits for it. A file that the operator has put elsewhere is copied.
place() {
    found=$(locate)
    [ -n "$found" ] || fail "$manifest is missing; restore it, or regenerate it with kubeadm"
    next=$(next_of "$found")
    if [ "$found" != "$manifest" ] && [ "$found" != "$stopped" ]; then
        cp -P -p -- "$found" "$stopped" || exit
        [ -n "$(find "$stopped" -type f -user root)" ] || { rm -f -- "$stopped" && fail "$found is no longer a file owned by root"; }
        found=$stopped
    fi
    [ ! -f "$next" ] || mv -f -T -- "$next" "$found" || exit
    [ "$found" = "$manifest" ] || mv -T -- "$found" "$manifest" || exit
    rm -f -- "/etc/kubernetes/$name.yaml.next-"*
    sync -d -- "$folder" "${stopped%/*}"
}

# Whether a process runs within $1 seconds, or has written to its log since $began and ended.
appears() {
    limit=$(($(date +%s) + $1))
    until [ -n "$(process)" ] || [ -n "$(logs -size +0 -newermt "@$began")" ]; do
        [ "$(date +%s)" -lt "$limit" ] || return 1
        sleep 0.25
    done
}

# The last error of the kubelet: the one that it exited with, else the last about this pod.
kubelet_error() {
    pattern="^E.*$name"
    systemctl is-active --quiet kubelet && [ -n "$(processes_named kubelet)" ] || pattern='^[EF][0-9]|rror'
    journalctl -q -o cat -n 200 -u kubelet | grep -E "$pattern|command failed" | tail -n 1
}

# After crashes the kubelet waits for up to five minutes, and forgets that only when it is restarted. Its containers run on.
# $1 is restart-kubelet, or keep-kubelet if the kubelet would not start again.
await() {
    began=$(date +%s.%N)
    if systemctl is-active --quiet kubelet && appears 15; then return; fi
    seconds=300
    if [ "$1" = restart-kubelet ]; then
        systemctl restart kubelet || exit
        seconds=90
    fi
    appears $seconds || fail "the kubelet did not start the pod: $(kubelet_error)"
}

# Copies the program $2 out of the image $1 to $3.
extract() {
    running=$(process)
    if [ -n "$running" ] && cp -- "/proc/$running/root$2" "$3" 2>/dev/null; then return; fi
    if command -v ctr >/dev/null && view=$(mktemp -d /run/quorate-image.XXXXXX); then
        trap 'ctr -n k8s.io images unmount --rm "$view" >/dev/null 2>&1; rmdir "$view"' EXIT
        trap 'exit 1' HUP INT TERM PIPE
        if ctr -n k8s.io images mount "$1" "$view" >/dev/null && cp -- "$view$2" "$3"; then return; fi
    fi
    command -v podman >/dev/null || fail "the image cannot be opened with ctr, and podman is not installed"
    mounted=$(podman image mount "$1") || exit
    cp -- "$mounted$2" "$3" && podman image unmount "$1" >/dev/null
}

case $verb in
status)
    running=$(process)
    if [ -e "$manifest" ]; then echo Placed=yes; else running=${running:-$(exiting | head -n 1)}; fi
    [ -z "$running" ] || state_and_age "$running" | while read -r stat age; do
        printf '%s\n' "MainPID=$running" "Stat=$stat" "Age=$age"
    done
    echo "Now=$(date +%s)"
    ;;
files)
    found=$(locate)
    [ -z "$found" ] || [ -r "$found" ] || fail "$(id -un) has no permission to read $found"
    [ -z "$found" ] || printf '%s\n' "$found" "$(next_of "$found")" "$(twins)"
    ;;
changed)
    running=$(process)
    age=$([ -z "$running" ] || state_and_age "$running" | cut -d ' ' -f 2)
    [ -n "$age" ] || exit 0
    now=$(date +%s)
    [ ! -f "$manifest" ] || [ ! -f "$(next_of "$manifest")" ] || echo "$manifest"
    for file; do
        changed=$(stat -L -c %Y -- "$file" 2>/dev/null) || continue
        [ "$changed" -le $((now - age)) ] || [ "$changed" -gt "$now" ] || echo "$file"
    done
    ;;
start)
    [ -z "$(process)" ] || [ ! -e "$manifest" ] || exit 0
    place
    await "$1"
    ;;
stop) stop ;;
restart)
    running=$(process)
    place
    [ -z "$running" ] || { sleep 0.5 && end "$running" && sleep 0.2; }
    await "$1"
    ;;
signal)
    running=$(process)
    [ -z "$running" ] || kill -s "$1" "$running" || [ -z "$(process)" ]
    ;;
root)
    running=$(process)
    [ -z "$running" ] || echo "/proc/$running/root"
    ;;
log) logs -printf '%T@ %p\n' | sort -n | cut -d ' ' -f 2- | tr '\n' '\0' | xargs -0 -r tail -q -n "$1" | tail -n "$1" ;;
extract) extract "$@" ;;
esac
