# The parts in which the tests tagged "long" can be run. To be sourced by bash.
# shellcheck shell=bash

# Each line has a name and Failsafe's patterns. A test belongs to the first part that matches it, so every test is in exactly one.
# The last patterns also match nested classes.
readonly long_parts='kills Killed*RecoveryE2E
interruptions InterruptedChangesE2E#*Killed,KilledConsole*,CutOff*,TwoConsoles*,RollingChanges*
failed-changes InterruptedChangesE2E,FailedCommandsOnHostsIT#units,BadChanges*,MemberChanges*
kubeadm Kubeadm*,StaticPod*
kubernetes Kubernetes*,ApiServer*,FailedCommandsOnHostsIT#staticPods,StatefulSetGuards*,StatefulSetProcedure*
containers Container*,*InContainersIT,FailedCommandsOnHostsIT
rancher RancherServersIT
statefulsets StatefulSetRepairsIT#re*,StatefulSetNodesIT#re*+looks*+names*
statefulset-failures StatefulSet*,*InStatefulSetsIT
manual **/manual/*,*ManualE2E,*ProcedureE2E,**/help/*
disasters GeneratedDisastersIT
unfinished UnfinishedChangesIT#manySeeds
takeovers UnfinishedChangesIT,GeneratedDisastersOnHostsIT
histories ClusterHistoriesIT
mechanical **/disasters/*
mistakes OperatorMistakesIT
drills DrillsOnHostsE2E#*35,DrillsIT
drills-37 DrillsOnHostsE2E#*37
patroni-recovery PatroniRecoveryIT
patroni Patroni*
drills-undone DrillsOnHostsE2E,**/launcher/*
salvage GeneratedDamageIT#saves*
damage **/copies/*,**/format/**/*
backups **/backups/*,**/snapshot/**/*
host-recovery **/recover/*E2E,GeneratedUnits*,GeneratedReplacements*,*Disks*,DiskLayouts*
recovery **/recover/**/*,**/change/**/*,**/releases/*
adoption Inherited*,Adopt*,OtherEtcd*,Team*
clusters **/admin/**/*
etcdctl **/etcdctl/*
other **/*IT*,**/*E2E*'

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
