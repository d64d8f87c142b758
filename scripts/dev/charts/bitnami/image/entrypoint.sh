#!/bin/bash
# Any other command than run.sh skips the set-up.
if [[ $1 == /opt/bitnami/scripts/etcd/run.sh ]]; then /opt/bitnami/scripts/etcd/setup.sh || exit; fi
exec "$@"
