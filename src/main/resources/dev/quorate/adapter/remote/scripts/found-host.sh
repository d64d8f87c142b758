#!/bin/sh
user=$1 directory=$2; shift 2
getent passwd "$user" | cut -d: -f6,7 | sed "s|^|account $(id -gn "$user"):|"
for each in etcd etcdctl etcdutl; do
    [ ! -x "$directory/$each" ] || stat -L -c "program $each:%U:%G:%a" "$directory/$each"
    if owner=$(dpkg-query -S "$directory/$each" 2>/dev/null); then
        printf '%s\n' "$owner" | sed -n 's/^\([^ :]*\):.*/package \1/p'
    elif owner=$(rpm -qf --qf '%{NAME}' "$directory/$each" 2>/dev/null); then
        echo "package $owner"
    elif [ "$each" = etcd ]; then
        echo "unpackaged etcd"
    fi
done
! LC_ALL=C ufw status 2>/dev/null | grep -q 'Status: active' || echo "firewall ufw"
! firewall-cmd --state >/dev/null 2>&1 || echo "firewall firewalld"
for each; do
    heading=$(grep -m1 -h 'PRIVATE KEY-----' "$each") && printf 'key %s:%s\n' "$each" "$heading"
done
grep -ls '^[^#]*ETCDCTL_' /etc/profile.d/*.sh | sed 's|^|profile |'
true
