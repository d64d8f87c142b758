#!/bin/sh
# check-start OWNER ISOLATED PID DATA WAL FILE...: prints a line "PROBLEM DETAIL" for all that keeps etcd from using its files.
# OWNER runs etcd, and is empty for the caller. If ISOLATED is true, etcd does not pass through the directories of the host.
# PID is the member's own process, or 0. Each FILE must be readable. A test that cannot be made reports nothing.
export LC_ALL=C
owner=$1 isolated=$2 own=$3 data=$4 wal=$5
shift 5
db=$data/member/snap/db

# denied TEST PATH: chroot has other statuses than 1 for its own failures.
denied() {
    if [ -z "$owner" ]; then test "$1" "$2"; else chroot --skip-chdir --userspec="$owner" / test "$1" "$2" 2>/dev/null; fi
    [ $? -eq 1 ]
}

# The outermost directory on the way to $1 that cannot be entered.
closed() {
    [ "$isolated" = false ] || return 1
    found=
    parent=$1
    while [ "$parent" != / ] && [ "$parent" != . ]; do
        parent=$(dirname -- "$parent")
        if [ -d "$parent" ] && denied -x "$parent"; then found=$parent; fi
    done
    [ -n "$found" ] && echo "closed $found"
}

is_own() {
    pid=$1
    while [ "${pid:-0}" -gt 1 ]; do
        [ "$pid" != "$own" ] || return 0
        pid=$(sed -n 's/^PPid:[[:space:]]*//p' "/proc/$pid/status" 2>/dev/null)
    done
    return 1
}

closed "$data"
case $wal in "$data"/*) ;; *) closed "$wal" ;; esac
user=${owner%%:*}
case ${user:-$(id -u)} in
root | 0) ;;
*)
    if [ -d "$data" ] && [ -n "$user" ] && [ -n "$(find "$data/" -maxdepth 0 ! -user "$user" 2>/dev/null)" ] &&
        (cd "$data" && { denied -x . || denied -r . || denied -w .; }); then
        echo "top $data"
    fi
    if [ -n "$user" ] && [ -n "$(find "$data/member" "$wal" ! -user "$user" ! -name lost+found -print -quit 2>/dev/null)" ]; then
        echo "owner $data"
    fi
    {
        find "$data/" -maxdepth 0 ! -perm -u+rwx
        find "$data/member" "$wal" '(' -type d ! -name lost+found ! -perm -u+rwx -o \
            -type f '(' -name db -o -name '*.wal' ')' ! -perm -u+rw ')' -print
    } 2>/dev/null | sort -u | sed 's/^/mode /; 20q'
    ;;
esac

for file; do
    if [ ! -e "$file" ]; then
        echo "missing $file"
    elif [ ! -s "$file" ]; then
        echo "empty $file"
    elif ! closed "$file" && (cd "$(dirname -- "$file")" && denied -r "./$(basename -- "$file")"); then
        echo "unreadable $file"
    fi
done

# The temporary container in which a member joins holds the lock rightly, and is not a child of the member.
if [ "$isolated" = false ] && inode=$(stat -L -c %i -- "$db" 2>/dev/null); then
    awk -v end=":$inode\$" '$2 == "FLOCK" && $4 == "WRITE" && $6 ~ end { print $5 }' /proc/locks | while read -r holder; do
        if ! is_own "$holder" && [ -n "$(find -L "/proc/$holder/fd" -maxdepth 1 -samefile "$db" 2>/dev/null)" ]; then
            echo "locked $holder"
        fi
    done
fi
exit 0
