#!/bin/sh
# other-users UNIT PATH...: finds the services other than UNIT that use one of the paths, whether they run or not. A service uses a
# path if its process runs or names it, or if its unit, or a script or configuration file that the unit names, contains it.
# Prints one line for each: the number of the path, "etcd" or "other", and the service.
export LC_ALL=C
own=$1
shift

words() { tr -c 'A-Za-z0-9_./@+-' '\n' | sed 's/^-//' | grep '^/.' | sort -u; }
uncommented() { grep -v -s -h -I '^[[:space:]]*[#;]' -- "$@"; }

# Adds the paths in the small text files among the paths on standard input. Certificates and keys are not read.
expanded() {
    while read -r path; do
        echo "$path"
        case $path in /proc/* | /sys/* | /dev/* | *.pem | *.crt | *.key) continue ;; esac
        if [ -f "$path" ] && [ "$(stat -L -c %s -- "$path")" -le 100000 ]; then uncommented "$path" | words; fi
    done | sort -u
}

# $1 is a service, $2 the paths that it uses, $3 "job" if it only runs to completion, as a backup does. The other arguments are the
# paths to look for.
report() {
    service=$1 used=$(printf '%s\n' "$2" | xargs -r -d '\n' readlink -m --) kind=other number=0
    [ "$3" = job ] || for path in $2; do
        case $path in */etcd) if [ -f "$path" ] && [ -x "$path" ]; then kind=etcd; fi ;; esac
    done
    shift 3
    for path; do
        real=$(readlink -m -- "$path")
        if printf '%s\n' "$used" | awk -v p="$real" '$0 == p || index($0, p "/") == 1 { f = 1 } END { exit !f }'; then
            echo "$number $kind $service"
        fi
        number=$((number + 1))
    done
}

# Only units that mention etcd or one of the file names are examined, and none of Quorate's own.
names=$(for path; do echo "${path##*/}"; done; echo etcd)
loaded=$(systemctl list-units --all --plain --no-legend --type=service '*etcd*') || exit
units=$({
    grep -l -s -i -F -e "$names" /etc/systemd/system/*.service /etc/systemd/system/*.service.d/*.conf /usr/lib/systemd/system/*.service /lib/systemd/system/*.service |
        sed 's|\.d/[^/]*$||; s|.*/||'
    printf '%s\n' "$loaded" | cut -d ' ' -f 1
} | grep -v -e '@\.service$' -e '^quorate-' | sort -u)
for unit in $units; do
    shown=$(systemctl show -p Id,Type,UnitFileState,ActiveState -- "$unit") || exit
    case $shown in *"Id=$own"* | *UnitFileState=masked*) continue ;; esac
    # A unit that is disabled and stopped is usually left from a package.
    case $shown in *ActiveState=inactive*) case $shown in *UnitFileState=disabled*) continue ;; esac ;; esac
    named=$(systemctl show -p ExecStart,Environment,EnvironmentFiles,FragmentPath --value -- "$unit") || exit
    used=$(printf '%s\n' "$named" | words | expanded | expanded)
    case $shown in *Type=oneshot*) type=job ;; *) type=daemon ;; esac
    report "$unit" "$used" "$type" "$@"
done

# Processes of etcd that no such unit starts. Those in containers see other files under the same paths.
grep -l -s -x etcd /proc/[0-9]*/comm | while read -r file; do
    process=${file%/comm}
    # shellcheck disable=SC3013 # dash, bash and busybox know -ef
    [ "$process/root" -ef / ] || continue
    # Another inspection may be asking the program for its version at this moment.
    case $({ tr '\0' ' ' <"$process/cmdline"; } 2>/dev/null) in '' | *' --version ') continue ;; esac
    unit=$(grep -o -s '[^/]*\.service' "$process/cgroup" | tail -n 1)
    [ "$unit" != "$own" ] || continue
    used=$({ readlink "$process/exe"; cat "$process/cmdline" "$process/environ"; } 2>/dev/null | words | expanded)
    report "${unit:-process ${process#/proc/}}" "$used" daemon "$@"
done
exit 0
