#!/bin/sh
# Reads or changes this host's copy of the lock for changes. Prints the result: own, free or held, and then who holds it, or
# from whom it was taken over. The file has one line: end of the lease, run, console, kind, holder. The end is in seconds since
# this host has booted, so no two clocks are compared.
#   $1 look, take, renew or release    $2 the file    $3 seconds of the lease
#   $4 this run    $5 this console    $6 kind of this run    $7 holder    $8 kinds that it takes over from
set -eu
action=$1 file=$2 lease=$3 run=$4 console=$5 kind=$6 holder=$7 weaker=$8
umask 077

if [ "$action" != take ] && [ ! -e "$file" ]; then
    echo free
    exit
fi
[ "$action" != take ] || mkdir -p -- "${file%/*}"
# flock makes reading and writing one step. The file may have been deleted while it waited. Some builds of busybox lack flock:
# of two consoles that then take the lock at the same moment, one finds out when it renews the lock before its first change.
while [ "$action" != look ] && command -v flock >/dev/null; do
    exec 9>>"$file"
    flock 9
    # shellcheck disable=SC3013
    if [ "$file" -ef /proc/self/fd/9 ]; then break; fi
done

IFS=. read -r now _ </proc/uptime
end='' its_run='' its_console='' its_kind='' its_holder=''
read -r end its_run its_console its_kind its_holder <"$file" || true
case $end in '' | *[!0-9]* | ?????????????*) end=0 its_run='' ;; esac

# A console runs one change of a cluster at a time, so another run of the same console has ended.
is_live() { [ "$end" -gt "$now" ] && [ "$end" -le $((now + lease)) ] && [ "$its_console" != "$console" ]; }
is_weaker() { case " $weaker " in *" $its_kind "*) ;; *) false ;; esac; }
write() { printf '%s %s %s %s %s\n' $((now + lease)) "$run" "$console" "$kind" "$holder" >"$file"; }

case $action in
look | take)
    if is_live && ! is_weaker; then
        printf 'held %s\n' "$its_holder"
    elif [ "$action" = look ]; then
        echo free
    else
        write
        is_live || its_holder=''
        printf 'own %s\n' "$its_holder"
    fi
    ;;
renew | release)
    if [ -n "$its_run" ] && [ "$its_run" != "$run" ]; then
        printf 'held %s\n' "$its_holder"
    elif [ -n "$its_run" ] && [ "$action" = renew ]; then
        write
        echo own
    else
        rm -f "$file"
        echo free
    fi
    ;;
esac
