#!/bin/bash
# shellcheck source=scripts/dev/charts/bitnami/image/common.sh
. /opt/bitnami/scripts/etcd/common.sh
as_root --endpoints "$own_url" endpoint health
