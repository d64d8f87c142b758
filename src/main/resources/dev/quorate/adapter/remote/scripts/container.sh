#!/bin/sh
# container ENGINE NAME UNIT VERB [ARGUMENT...]: works on the container NAME of docker or podman. UNIT is the systemd unit that
# starts it, or empty. The temporary container NAME-quorate-join uses the same data, so it counts as a part of the service.
export LC_ALL=C
engine=$1 name=$2 unit=$3 verb=$4
shift 4
joiner=$name-quorate-join

fail() { echo "$*" >&2 && exit 1; }

# A request to Docker's socket would start the daemon, and with it other containers.
command -v "$engine" >/dev/null || fail "$engine is not installed"
if [ "$engine" = docker ] && systemctl -q is-active docker.socket 2>/dev/null && ! systemctl -q is-active docker.service; then
    fail "the Docker daemon is not running"
fi

# Prints the format $1 for each of the other arguments that exists. Fails if the engine does not answer.
inspect() {
    format=$1
    shift
    { errors=$("$engine" container inspect --format "$format" -- "$@" 2>&1 >&3); } 3>&1 && return
    printf '%s\n' "$errors" | grep -q -i 'no such ' || fail "$errors"
}

process() { inspect '{{if .State.Running}}{{.State.Pid}}{{end}}' "$name" | grep -v -x -e 0 -e ''; }

remove_joiner() {
    [ -z "$(inspect . "$joiner")" ] || { "$engine" stop -t 30 "$joiner" && "$engine" rm -f "$joiner"; } >/dev/null || exit
}

status() {
    found=$(inspect '{{.Name}} {{.State.Status}} {{.State.Pid}} {{.State.ExitCode}}' "$name" "$joiner") || exit
    printf '%s\n' "$found" | while read -r which state pid code; do
        [ "${which#/}" != "$joiner" ] || echo "Joiner=$state"
        [ "${which#/}" = "$name" ] || continue
        printf '%s\n' "Status=$state" "ExitCode=$code"
        case $state in running | paused | stopping) ;; *) continue ;; esac
        began=$(sed 's/.*) //' "/proc/$pid/stat" 2>/dev/null | cut -d ' ' -f 1,20)
        [ -n "$began" ] || continue
        [ "$state" != paused ] || began="T ${began#* }"
        echo "MainPID=$pid"
        echo "Stat=${began% *}"
        echo "Age=$((($(cut -d ' ' -f 1 /proc/uptime | tr -d .) - ${began#* }) / 100))"
    done
    [ -z "$unit" ] || systemctl show -p ActiveState -p SubState -- "$unit" || exit
    echo "Now=$(date +%s)"
}

# Waits until the unit has a container that runs, or has given up on this attempt.
await_unit() {
    limit=$(($(date +%s) + 120))
    until [ -n "$(process)" ]; do
        case $(systemctl show -p SubState -p Job -- "$unit" | paste -sd ' ' -) in
        *Job=[1-9]*) ;;
        *=failed* | *=dead* | *=auto-restart*) return 0 ;;
        esac
        [ "$(date +%s)" -lt "$limit" ] || fail "$unit did not start the container $name"
        sleep 0.2
    done
}

start() {
    remove_joiner
    if [ -z "$unit" ]; then
        # Docker ignores a start while the restart policy delays the next attempt, which can take a minute.
        [ "$(inspect '{{.State.Status}}' "$name")" != restarting ] || "$engine" stop -t 30 "$name" >/dev/null || exit
        "$engine" start "$name" >/dev/null
    elif [ -z "$(process)" ]; then
        systemctl reset-failed -- "$unit" 2>/dev/null
        systemctl restart --no-block -- "$unit" && await_unit
    fi
}

# The engine also stops a container that its restart policy is about to start again.
stop() {
    remove_joiner
    [ -z "$unit" ] || systemctl stop -- "$unit" || exit
    state=$(inspect '{{.State.Status}}' "$name") || exit
    [ "$state" != paused ] || "$engine" unpause "$name" >/dev/null
    # As the first process of a container, Bitnami's start-up script ignores the signal.
    grace=30
    ! grep -qas 'bash./opt/bitnami/scripts/etcd/entrypoint' "/proc/$(process)/cmdline" || grace=3
    case $state in '' | exited | created) ;; *) "$engine" stop -t "$grace" "$name" >/dev/null ;; esac
}

restart() {
    if [ -z "$unit" ]; then
        "$engine" restart -t 30 "$name" >/dev/null
        return
    fi
    before=$(process)
    systemctl restart --no-block -- "$unit" || exit
    limit=$(($(date +%s) + 120))
    while [ -n "$before" ] && [ "$(process)" = "$before" ]; do
        [ "$(date +%s)" -lt "$limit" ] || fail "$unit did not stop the container $name"
        sleep 0.2
    done
    await_unit
}

# The directories in which images keep etcd's programs.
directories='/usr/local/bin /usr/bin /opt/bitnami/etcd/bin /bin /'

# extract IMAGE PROGRAM TARGET: copies a program out of an image, through a container that is never started.
extract() {
    copy=$("$engine" create --network none --entrypoint "$2" "$1") || exit
    trap '"$engine" rm -v "$copy" >/dev/null' EXIT
    trap 'exit 1' HUP INT TERM PIPE
    for directory in $directories; do
        if "$engine" cp "$copy:${directory%/}/$2" "$3" 2>/dev/null && [ -f "$3" ] && [ ! -L "$3" ]; then return; fi
        rm -rf -- "$3"
    done
    fail "the image has no $2 in $directories"
}

# join NETWORKS OPTION...: runs the temporary container until its etcd serves clients. Each line of NETWORKS has the arguments of
# "network connect" for a further network. The container of an interrupted attempt continues with the data that it has.
join() {
    networks=$1
    shift
    if [ -z "$(inspect . "$joiner")" ]; then
        "$engine" create --name "$joiner" "$@" >/dev/null || exit
        printf '%s\n' "$networks" | while read -r network; do
            # shellcheck disable=SC2086 # several words
            [ -z "$network" ] || "$engine" network connect $network "$joiner" || exit
        done || { "$engine" rm "$joiner" >/dev/null; exit 1; }
    fi
    "$engine" start "$joiner" >/dev/null || { "$engine" rm "$joiner" >/dev/null; exit 1; }
    until "$engine" logs "$joiner" 2>&1 | grep -q 'ready to serve client requests'; do
        if [ "$(inspect '{{.State.Running}}' "$joiner")" != true ]; then
            "$engine" logs --tail 30 "$joiner" 2>&1
            remove_joiner
            exit 3
        fi
        sleep 0.3
    done
    remove_joiner
}

case $verb in
status | start | stop | restart | extract | join) "$verb" "$@" ;;
inspect) inspect "$1" "$name" ;;
run) "$engine" exec "$name" "$@" ;;
signal)
    running=$(process)
    [ "$1" != CONT ] || [ "$(inspect '{{.State.Status}}' "$name")" != paused ] || "$engine" unpause "$name" >/dev/null
    [ -z "$running" ] || kill -s "$1" "$running"
    ;;
programs)
    running=$(process)
    for directory in $directories; do
        if [ -n "$running" ] && [ -f "/proc/$running/root$directory/etcdctl" ]; then
            echo "/proc/$running/root$directory" && break
        fi
    done
    ;;
log)
    if [ -n "$unit" ] && [ -z "$(inspect . "$name")" ]; then
        TZ=UTC journalctl --no-pager -q -o short-iso-precise -n "$1" -u "$unit" | sed -E 's/^([^ ]*)\+00:?00 [^ ]* [^ ]* /\1Z /'
    else
        "$engine" logs --timestamps --tail "$1" "$name" 2>&1
    fi
    ;;
esac
