#!/bin/sh
# etcd-pods: the pods of StatefulSets on this node that have a container named like etcd, as NAMESPACE_POD_UID.
# The kubelet keeps such a directory for each of its pods. The UID of a static pod has no dash.
for container in /var/log/pods/*_*-[0-9]*_*-*/*etcd*; do
    [ ! -d "$container" ] || basename -- "${container%/*}"
done
