#!/bin/bash
# shellcheck source=scripts/dev/charts/bitnami/image/common.sh
. /opt/bitnami/scripts/etcd/common.sh
# shellcheck source=/dev/null
if [[ -f $data/new_member_envs ]]; then . "$data/new_member_envs"; fi
exec etcd "$@"
