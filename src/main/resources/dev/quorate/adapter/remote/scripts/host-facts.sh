#!/bin/sh
export LC_ALL=C
echo "time=$(date +%s)"
echo "kernel=$(uname -r)"
echo "architecture=$(uname -m)"
# shellcheck disable=SC1091 # it is the host's
[ -r /etc/os-release ] && . /etc/os-release && echo "system=$ID ${VERSION_ID:-}"
echo "user=$(id -un)"
echo "processors=$(getconf _NPROCESSORS_ONLN)"
awk '/^MemTotal:/ { print "memory=" $2 }' /proc/meminfo
df -Pk /var/lib | awk 'NR == 2 { print "free=" $4 }'
awk '{ print "up=" int($1) }' /proc/uptime
systemctl --version 2>/dev/null | awk 'NR == 1 { print "systemd=" $2 }'
state=$(systemctl is-active etcd 2>/dev/null) || [ ! -e /etc/kubernetes/manifests/etcd.yaml ] || state="static pod"
echo "etcd=$state"
