#!/bin/sh
# Prints the status of a member, with etcdctl from the directory $1 or from PATH. The other arguments are its flags to connect.
PATH=$1:$PATH
shift
exec env -i PATH="$PATH" etcdctl "$@" endpoint status -w fields
