#!/bin/sh
# check-start OWNER ISOLATED PID DATA WAL QUERY...: prints a line "PROBLEM DETAIL" for all that keeps etcd from starting.
# OWNER runs etcd, and is empty for the caller. If ISOLATED is true, etcd does not pass through the directories of the host.
# PID is the member's own process, or 0. DATA is empty if only the queries count. A test that cannot be made prints "unchecked WHAT".
# A QUERY is one of: program FILE, settings FILE, certificate FILE, key FILE (that of the certificate before it), address IP,
# working-directory UNIT, unit NAME (whose processes may hold the lock on the database), credential FILE (which systemd reads
# for etcd), hidden FILE (a certificate or key that cannot be read), file FILE (which etcd reads if it exists), loadable UNIT, job UNIT.
export LC_ALL=C
owner=$1 isolated=$2 own=$3 data=$4 wal=$5
shift 5
db=$data/member/snap/db
user=${owner%%:*} unit=none credential=

as_owner() {
    if [ -z "$owner" ] || [ "$user" = "$caller" ]; then "$@"; else chroot --skip-chdir --userspec="$owner" / "$@" 2>/dev/null; fi
}

# denied TEST PATH: chroot has other statuses than 1 for its own failures. The shell's own test asks the kernel; the program of
# uutils looks only at the mode, the user and the primary group.
denied() {
    as_owner sh -c 'test "$@"' sh "$1" "$2"
    [ $? -eq 1 ]
}

# The same, without passing through the directories on the way.
denied_there() { (cd "$(dirname -- "$2")" 2>/dev/null && denied "$1" "./$(basename -- "$2")"); }

# The outermost directory on the way to $1 that cannot be entered.
closed() {
    [ "$isolated" = false ] && denied -e "$1" || return 1
    found=
    parent=$1
    while [ "$parent" != / ] && [ "$parent" != . ]; do
        parent=$(dirname -- "$parent")
        if [ -d "$parent" ] && denied -x "$parent"; then found=$parent; fi
    done
    [ -n "$found" ] && echo "closed $found"
}

is_own() {
    # A unit that fails at every start can have another process by now.
    ! grep -q -s "/$unit\$" "/proc/$1/cgroup" || return 0
    pid=$1
    while [ "${pid:-0}" -gt 1 ]; do
        [ "$pid" != "$own" ] || return 0
        pid=$(sed -n 's/^PPid:[[:space:]]*//p' "/proc/$pid/status" 2>/dev/null)
    done
    return 1
}

permissions() {
    closed "$data"
    case $wal in "$data"/*) ;; *) closed "$wal" ;; esac
    case ${user:-$(id -u)} in root | 0) return ;; esac
    if [ -d "$data" ] && [ -n "$user" ] && [ -n "$(find "$data/" -maxdepth 0 ! -user "$user" 2>/dev/null)" ] &&
        (cd "$data" && { denied -x . || denied -r . || denied -w .; }); then
        echo "top $data"
    fi
    [ -z "$user" ] || find "$data/member" "$wal" ! -user "$user" ! -name lost+found -print -quit 2>/dev/null | sed 's/^/owner /'
    {
        find "$data/" -maxdepth 0 ! -perm -u+rwx
        find "$data/member" "$wal" '(' -type d ! -name lost+found ! -perm -u+rwx -o \
            -type f '(' -name db -o -name '*.wal' ')' ! -perm -u+rw -o -type f -name '*.snap' ! -perm -u+r ')' -print
    } 2>/dev/null | sort -u | sed 's/^/mode /; 20q'
}

# A mount, an attribute or an access control list can forbid what the mode allows.
unwritable() {
    for each in "$data" "$data/member" "${db%/*}" "$db" "$wal" "$wal"/*.wal; do
        if [ -e "$each" ] && denied_there -w "$each"; then echo "unwritable $each" && return; fi
    done
}

readable() {
    if [ "$1" != "$credential" ] && closed "$1"; then
        return 1
    elif [ ! -e "$1" ]; then
        echo "missing $1"
    elif [ ! -s "$1" ]; then
        echo "empty $1"
    elif [ "$1" != "$credential" ] && denied_there -r "$1"; then
        echo "unreadable $1"
    else
        return 0
    fi
    return 1
}

# A policy such as fapolicyd's can forbid what the mode allows. timeout then has the status 126. A script may do anything, so it is not run.
check_program() {
    [ -x "$1" ] && ! closed "$1" || return
    if denied_there -x "$1"; then
        echo "no-run $1"
    elif [ "$own" = 0 ] && [ "$(head -c 2 -- "$1")" != '#!' ]; then
        as_owner timeout 5 "$1" --version >/dev/null 2>&1
        if [ $? -eq 126 ] && timeout 5 "$1" --version >/dev/null 2>&1; then echo "forbidden $1"; fi
    fi
}

has() { command -v "$1" >/dev/null || { echo "unchecked $2, because $1 is not installed" && false; }; }

# Only public keys are compared, and nothing of a key is printed. OpenSSL 3 also reads DER, which etcd does not.
check_certificate() {
    public=
    readable "$1" && has openssl "the content of its certificates and keys" || return
    grep -q -e '-BEGIN' -- "$1" && public=$(openssl x509 -noout -pubkey -in "$1" 2>/dev/null) || echo "no-certificate $1"
}

check_key() {
    readable "$1" && [ -n "$public" ] || return
    if ! grep -q -e '-BEGIN' -- "$1" || ! of_key=$(openssl pkey -pubout -passin pass: -in "$1" 2>/dev/null); then
        echo "no-key $1"
    elif [ "$of_key" != "$public" ]; then
        echo "other-key $1 does not belong to the certificate $certificate"
    fi
}

check_address() {
    ! grep -q -s 1 /proc/sys/net/ipv4/ip_nonlocal_bind && has ip "its addresses" || return
    if ! assigned=$(ip -o address show to "$1"); then
        echo "unchecked its addresses, because ip failed"
    elif [ -z "$assigned" ]; then
        echo "address $1"
    fi
}

# systemd marks an optional one with a sign, and may create it as the state or runtime directory.
check_working_directory() {
    shown=$(systemctl show -p WorkingDirectory,StateDirectory,RuntimeDirectory,RootDirectory -- "$1" 2>/dev/null | grep '=.') || return
    case $shown in *[et]Directory=*) return ;; WorkingDirectory=/*) directory=${shown#*=} ;; *) return ;; esac
    [ -d "$directory" ] || { echo "no-directory $directory" && return; }
    # The way to the data has been tested already.
    case $data/ in "${directory%/}"/*) ;; *) closed "${directory%/}/." ;; esac
}

# A unit that is missing or masked is written again by the start.
check_loadable() {
    case $(systemctl show -p LoadState -- "$1" 2>/dev/null) in
    *=error | *=bad-setting) echo "unloadable $(journalctl -q -o cat -p err -n 1 -u "$1" 2>/dev/null | grep . || echo "see systemctl status $1")" ;;
    esac
    systemctl show -p Requires,BindsTo,Requisite -- "$1" 2>/dev/null | sed 's/^[^=]*=//' | tr ' ' '\n' | grep . | while read -r other; do
        case $(systemctl show -p LoadState,ActiveState -- "$other" 2>/dev/null) in
        *=active*) ;;
        *=not-found* | *=masked* | *=failed*) echo "dependency $other" ;;
        esac
    done
}

value() { printf '%s\n' "$shown" | sed -n "s/^$1=//p"; }

# The process of a unit is not always etcd. Where etcd may log to a file, its silence in the journal proves nothing.
check_script() {
    script=$(value ExecStart | sed -n 's/^{ path=\([^ ]*\) .*/\1/p')
    case $script in */sh | */bash | */dash) ;; *) [ "$(head -c 2 -- "$script" 2>/dev/null)" = '#!' ] || return ;; esac
    if [ "$own" != 0 ]; then
        age=$(state_and_age "$own")
        if [ -e "/proc/$own/task/$own/children" ] && is_shell "$own" && [ -z "$(etcd_below "$own")" ] && [ "${age#* }" -ge 5 ]; then echo "script-waits $script"; fi
    elif [ "$(value Type),$(value ExecMainCode),$(value ExecMainStatus),$(value RemainAfterExit),$(value KillMode)" = simple,1,0,no,control-group ]; then
        { value ExecStart | sed 's/ ; ignore_errors=.*//' && grep -Iv '^[[:space:]]*\(#\|$\)' -- "$script"; } | tail -n 1 | grep -q '&[[:space:]]*$' && echo "script-detaches $script"
    elif [ "$(value Result)" = exit-code ] && ! { value ExecStart && grep -I . -- "$script"; } | grep -qiE 'log.output|(etcd|exec) .*>' &&
        said=$(journalctl -q -o cat -n 5000 "_SYSTEMD_INVOCATION_ID=$(value InvocationID)" 2>/dev/null | grep .) &&
        ! printf '%s\n' "$said" | grep -qE '"level":|\.go:|etcdmain|etcd Version|flag|environment variable|etcd: '; then
        echo "script-failed $script"
    fi
}

# What holds up or undoes a start, whatever etcd's settings are. Sets $shown.
check_job() {
    shown=$(systemctl show -- "$1" 2>/dev/null) || { [ ! -d /run/systemd/system ] || echo "unchecked its unit, because systemctl failed"; return 1; }
    check_script
    [ "$own" = 0 ] || return
    case $(value Result),$(value Type),${script##*/} in timeout,forking,etcd | timeout,dbus,etcd | timeout,oneshot,etcd)
        echo "restricted Type=$(value Type) instead of Type=notify, so systemd never sees that etcd has started"
        ;;
    esac
    # If etcd has failed itself, a command after it fails too.
    case $(value Result),$(value ExecMainStatus) in timeout,* | exit-code,0 | exit-code,15)
        value ExecStartPost | sed -n 's/^{ path=\([^ ]*\) .*ignore_errors=no .*; status=[1-9].*/failed-after \1/p'
        ;;
    esac
    for other in $(value ConflictedBy) $(value Conflicts); do
        case $other,$(systemctl is-active -- "$other") in *.service,activ*) echo "conflict $other" ;; esac
    done
    control=$(value ControlPID)
    age=$(state_and_age "$control")
    if [ "$(value SubState)" = start-pre ] && [ -n "$age" ] && [ "${age#* }" -ge 10 ]; then echo "hangs-before $(cat "/proc/$control/comm")"; fi
    if [ -n "$(value Job)" ] && [ "$(value ActiveState)" != activating ]; then
        systemctl list-jobs --no-legend --no-pager | after=" $(value After) " awk '$3 == "start" && index(ENVIRON["after"], " " $2 " ") { print "waits-for", $2 }'
    fi
    return 0
}

has_log() { set -- "$1"/*.wal && [ -f "$1" ]; }

# What the unit itself denies etcd, which a test as etcd's user does not show. Quorate's own guard has a diagnosis of its own.
check_unit() {
    value ExecStartPre | grep -v 'there is no write-ahead log' |
        sed -n 's/^{ path=\([^ ]*\) .*ignore_errors=no .*code=exited ; status=[1-9].*/failed-before \1/p'
    value 'EnvironmentFiles*' | sed -n 's/^\([^*?]*\) (ignore_errors=no)$/\1/p' | while read -r file; do
        if [ "$(value Result)" = resources ] && [ ! -e "$file" ]; then echo "no-variables $file"; fi
    done
    case $(value ExecMainStatus),$(value SystemCallFilter) in 31,??*) echo "restricted a SystemCallFilter that has killed etcd" ;; esac
    case $(value RestrictAddressFamilies) in *AF_INET*) ;; AF_*) echo "restricted RestrictAddressFamilies without AF_INET, so etcd cannot use TCP" ;; esac
    if ! has_log "$wal" && has_log "$data/member/wal"; then echo "other-log $data/member/wal"; fi
    for test in Condition Assert; do
        case $(value "${test}Result"),$(value "${test}TimestampMonotonic") in no,[1-9]*)
            systemctl cat -- "$1" 2>/dev/null | sed -n "s/^${test}[A-Za-z]*=./unmet &/p"
            ;;
        esac
    done
    group=$(value Group)
    if [ "$(value ExecMainStatus)" = 216 ] && [ -n "$group" ] && ! getent group "$group" >/dev/null; then echo "no-group $group"; fi
    [ "$(value PrivateNetwork)$(value JoinsNamespaceOf)" != yes ] || echo "restricted PrivateNetwork=yes, so etcd cannot use the host's addresses"
    [ -z "$(value BindPaths)$(value RootDirectory)" ] || return
    present=$data
    while [ ! -e "$present" ]; do present=$(dirname -- "$present"); done
    if [ "$present" != "$data" ] && [ -z "$(value StateDirectory)$(value RuntimeDirectory)" ] && denied -w "$present"; then echo "no-data-directory $data"; fi
    for each in "$data" "$wal"; do
        real=$(realpath -m -- "$each") || return
        case $(value ProtectHome),${real#/}/ in yes,home/* | yes,root/*) echo "restricted ProtectHome=yes, so etcd cannot use $each" && return ;; esac
        for open in $(value ReadWritePaths) $(value StateDirectory | sed -E 's,(^| )([^ ]),\1/var/lib/\2,g') /tmp /var/tmp /dev /run; do
            case $real/ in "$(realpath -m -- "/${open#*/}" | sed 's,/$,,')"/*) continue 2 ;; esac
        done
        case $(value ProtectSystem),$real/ in strict,* | yes,/usr/* | full,/usr/* | full,/etc/*)
            echo "restricted ProtectSystem=$(value ProtectSystem) without ReadWritePaths=$each, so etcd cannot write there" && return
            ;;
        esac
    done
}

caller=$(id -un 2>/dev/null)
if as_owner true; then
    [ -z "$data" ] || permissions | grep . || unwritable
elif [ "$isolated" = false ] && { getent passwd "$user" >/dev/null; [ $? -eq 2 ]; } && [ -n "$(printf %s "$user" | tr -d 0-9)" ]; then
    echo "no-user $user"
else
    echo "unchecked the permissions of its files, because no command can be run as $user"
fi

while [ $# -gt 1 ]; do
    case $1 in
    program) check_program "$2" ;;
    settings) readable "$2" ;;
    certificate) certificate=$2 && check_certificate "$2" ;;
    key) check_key "$2" ;;
    credential) credential=$2 ;;
    hidden) public= && echo "unchecked $2, which systemd provides only while the unit is running" ;;
    file) if [ -s "$2" ]; then readable "$2"; fi ;;
    loadable) check_loadable "$2"; check_job "$2" && check_unit "$2" ;;
    job) check_job "$2" ;;
    unit) unit=$2 ;;
    working-directory) check_working_directory "$2" ;;
    address) check_address "$2" ;;
    esac
    shift 2
done

# The temporary container in which a member joins holds the lock rightly, and is not a child of the member.
if [ "$isolated" = false ] && [ -n "$data" ] && inode=$(stat -L -c %i -- "$db" 2>/dev/null); then
    [ -r /proc/locks ] || echo "unchecked the lock on its database, because /proc/locks cannot be read"
    awk -v end=":$inode\$" '$2 == "FLOCK" && $4 == "WRITE" && $6 ~ end { print $5 }' /proc/locks | while read -r holder; do
        if ! is_own "$holder" && [ -n "$(find -L "/proc/$holder/fd" -maxdepth 1 -samefile "$db" 2>/dev/null)" ]; then
            if name=$(cat "/proc/$holder/comm" 2>/dev/null); then echo "locked $holder ($name)"; fi
        fi
    done
fi
exit 0
