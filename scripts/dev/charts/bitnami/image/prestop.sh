#!/bin/bash
# shellcheck source=scripts/dev/charts/bitnami/image/common.sh
. /opt/bitnami/scripts/etcd/common.sh
others=$(other_pods | paste -sd,)
if [[ -n $others ]]; then as_root --endpoints "$others" member remove "$(cat "$data/member_id")" >"$removal_log"; fi
