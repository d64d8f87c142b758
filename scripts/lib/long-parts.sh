# The parts in which the tests tagged "long" can be run. To be sourced by bash.
# shellcheck shell=bash

# Each line has a name and Failsafe's patterns. A test belongs to the first part that matches it, so every test is in exactly one.
readonly long_parts='disasters GeneratedDisastersIT
backups GeneratedBackupsIT
container-disasters GeneratedDisastersInContainersIT
statefulset-disasters GeneratedDisastersInStatefulSetsIT
statefulsets StatefulSet*
histories ClusterHistoriesIT
host-disasters **/disasters/*
host-drills DrillsOnHostsE2E#arePassed*
drills **/practice/**/*
kills Killed*,CutOff*,TwoConsoles*
kubernetes Kube*,StaticPod*,ApiServer*
containers Container*
recovery **/recover/**/*,**/change/recovery/*
disks DiskLayouts*,UnusableDisks*
layouts InheritedLayouts*
clusters **/admin/**/*,**/change/**/*,**/cluster/**/*
etcdctl **/etcdctl/*
other **/*IT,**/*E2E'

long_part_names() { cut -d' ' -f1 <<<"$long_parts" | paste -sd' '; }

# Prints Failsafe's selection for the part named $1; fails if there is no such part.
long_part_selection() {
    local name patterns earlier=
    while read -r name patterns; do
        if [[ $name == "$1" ]]; then
            echo "$patterns$earlier"
            return
        fi
        earlier+=",!${patterns//,/,!}"
    done <<<"$long_parts"
    return 1
}
