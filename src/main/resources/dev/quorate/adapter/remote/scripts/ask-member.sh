#!/bin/sh
# Runs etcdctl from the directory $1 or from PATH. If $2 is not empty, etcdctl runs in the network of that process. The other
# arguments are its own.
PATH=$1:$PATH
network=$2
shift 2
exec env -i PATH="$PATH" ${network:+nsenter -t "$network" -n} etcdctl "$@"
