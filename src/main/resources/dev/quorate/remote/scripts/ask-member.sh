#!/bin/sh
# Prints the status of the member at $2 (HOST:PORT), with etcdctl from the directory $1 or from PATH. Uses the CA $3, the
# certificate $4 and its key $5 if they exist.
PATH=$1:$PATH
if [ -f "$4" ]; then
    set -- --endpoints "https://$2" --cacert "$3" --cert "$4" --key "$5"
else
    set -- --endpoints "http://$2"
fi
exec env -i PATH="$PATH" etcdctl "$@" endpoint status -w fields
