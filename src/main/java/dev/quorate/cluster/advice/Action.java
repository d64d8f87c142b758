package dev.quorate.cluster.advice;

import static dev.quorate.cluster.advice.AdvisedCommand.inContext;
import static dev.quorate.cluster.advice.AdvisedCommand.onCluster;
import static dev.quorate.cluster.advice.AdvisedCommand.onEither;
import static dev.quorate.cluster.advice.AdvisedCommand.plain;

import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Everything that a diagnosis can recommend. Each action has an effect, and a command unless a person must act. {@link AdviceText}
 * explains the placeholders. The names are stable, because they appear in JSON.
 */
public enum Action {
    // Find out more.
    DIAGNOSE(onEither("recover"), "finds the cause and recommends a repair, without changing anything"),
    DIAGNOSE_RECOVERED(onEither("recover"), "finds out why the recovered cluster is not available"),
    DIAGNOSE_SLOWLY(
            onEither("recover --dial-timeout {0} --command-timeout {0}"), "gives busy members more time to respond"),
    COMPARE_SLOWLY(
            onEither("recover --command-timeout {0}"), "gives the members more time to hash and compare their data"),
    DIAGNOSE_OVER_SSH(plain("recover{0}").onHosts(), "checks the hosts and their data over SSH"),
    LOG_IN(plain("recover{0} --user root").onHosts(), "asks for the password of root, and {1}"),
    EXPLAIN_CONTEXT(plain("context explain"), "shows where the endpoints come from"),
    CHECK_HOSTS(
            inContext("host facts"),
            "tests the connection to each host, because {0}; if it fails, check the network and the SSH settings in the cluster file"),
    CHECK_TEMPORARY_PODS(
            "no temporary pod can read the volume of {members}, for the reason above; check your permissions, the namespace's LimitRange and ResourceQuota, and the helper image in the cluster file; then run recover again"),
    READ_LOGS(inContext("host logs --explain{1}").onHosts(), "{0}"),
    READ_LOGS_ON_HOST("{0}"),
    SHOW_DRIFT(onCluster("cluster drift"), "shows the differences first"),
    COMPARE_HASHES(
            inContext("endpoint hashkv --cluster --command-timeout 2m"),
            "it is not known which member has the wrong data; if one differs from the majority,"
                    + " rebuild it with recover member; if there is no majority, restore a snapshot"),
    LIST_SNAPSHOTS(
            inContext("snapshot list").onHosts(),
            "find a snapshot from before the data loss, on this machine or on the hosts, then run"
                    + " recover restore FILE"),
    FETCH_SNAPSHOT(
            inContext("snapshot copy {member}:").onHosts(),
            "fetches the newest scheduled snapshot, saved {0}; afterwards, run recover again"),

    // Only a person can do these.
    WAIT("wait until it has finished, then run recover again"),
    WAIT_FOR_TRANSFER(
            "wait until the database has arrived, then run recover again; a restart would begin the transfer again, so a unit with Type=notify needs TimeoutStartSec=0. If it never completes, give the link more bandwidth, or make the database smaller (compaction, defrag)"),
    COMPARE_DATA(
            "find out whose data is right, because each repair below gives up the other: run 'snapshot save FILE --endpoints URL' for {members} and for another member, then 'snapshot diff' with both files"),
    NAME_ENDPOINTS("if a member has just started, wait a moment; otherwise, to check the other members,"
            + " specify endpoints that are reachable from this machine"),
    START_HOSTS("start the hosts of {members}, then run recover again; {loss}{0}"),
    KEEP_EXCLUDED(
            "keep the hosts of {members} off: a recovery excluded {members}, and the old cluster could accept writes again. To bring a host back, boot it without a network or with etcd's ports blocked, stop etcd on it, reconnect it, and run {fence}. Finish one host before the next, then run recover again"),
    START_ETCD("start etcd for {members}, if that is still possible"),
    MOUNT_DISK(
            "stop etcd on {members}, mount the disk that should have its data, start etcd, and run recover again; what etcd has written without that disk remains in the directory below the mount point. If the disk is permanently lost, remove its line from /etc/fstab instead"),
    RESTART_ETCD(
            "restart etcd on {members}, which ends the hang unless its disk or its files are the cause; then run recover again; {loss}"),
    MOUNT_LOG(
            "check whether the disk with the write-ahead log of {members} is mounted; if not, mount it, then run {start}; {loss}"),
    FREE_DISK_SPACE("free some disk space on the hosts of {members}, then run {start}; {loss}"),
    FREE_DISK_SPACE_IN_TIME("free some disk space on the hosts of {members}; etcd exits when it cannot create the next"
            + " file of its write-ahead log"),
    MAKE_ROOM_FOR_RECOVERY(
            "free some disk space on the hosts of {members}, because the recovery writes a new copy of the data there"),
    EXPAND_VOLUME(
            "expand the volume claim of {members}, or delete old data that a repair has moved aside in it; then run recover again"),
    DISCARD_VOLUME(
            "delete the claim and the pod of {members}, so that the StatefulSet creates them again; then run recover again; {loss}",
            "{0}"),
    REPAIR_NETWORK("repair the network or firewall between {0} and {1}{2}; the members then catch up"
            + " automatically, and {loss}"),
    OPEN_CLIENT_PORT(
            "check that the firewall on the hosts of {members} admits your clients and this machine to the client port, then run recover again"),
    WAIT_FOR_CONNECTIONS(
            "wait up to two minutes, which TCP can take to resume after a network failure, then run recover again;"
                    + " if the connections are still stalled, check the network for packet loss or a wrong MTU"),
    REPAIR_NAMES("make {0} resolve on the hosts of {members} (DNS or /etc/hosts), then run recover again; {loss}"),
    CORRECT_CLOCK("correct the clock of {members}, for example with NTP"),
    MAKE_READABLE("make the files of {members} readable, then run recover again"),
    FOLLOW_LOG_REMEDY("{0}"),
    FIX_FAILURE("fix the cause of that failure: {0}"),
    FIX_EXIT(
            "fix the error in the log of {members}, quoted above; etcd has exited {0} times, so another start alone will not help{1}"),
    ENABLE_COMMAND("before '{0}' can run: {1}; then run recover again"),
    /** The second argument is the ID of the check. */
    FIX_BLOCKERS("{0}; then run {doctor}"),
    FIND_CAUSE("Quorate cannot explain this{0}; read etcd's log {1}, and the kernel's log on the host"),
    REDUCE_DATA(
            "run {space} to see which keys fill the database, delete those that are not needed, and then recover the space; or raise quota-backend-bytes and restart the members one at a time"),
    MOVE_DATA("{0}"),
    REDUCE_LOAD("{0}; then run recover again"),
    REPAIR_CONNECTION("{0}; then run recover again"),
    REMOVE_OBSTACLE("for {members}: {0}; then run recover again"),
    CHANGE_SETTING("for {members}: {0}; then run recover again"),
    CORRECT_SETTING(
            "for {members}: {1}, unless you have done so; etcd's settings are {0}on the host in the files that start it (for systemd, 'systemctl cat' shows them; run systemctl daemon-reload after a change)"),
    STOP_DAMAGED(
            "stop etcd on {members}, keep it from being restarted, and keep its files: etcd overwrites the pages from which keys can still be saved{0}"),
    STOP_COPY("stop etcd on {members}, and keep it stopped. {0}Then run recover again"),
    REMOVE_FORCE_FLAG(
            "for {members}: remove force-new-cluster from {0} (if that is a unit, also run systemctl daemon-reload); then run recover again"),
    USE_OTHER_SYSTEM("{0}"),
    START_AND_ADOPT("if the cluster was not created by Quorate: start etcd on the hosts of {members}, connect"
            + " to it, then run cluster adopt {0} --force"),
    FORGET_REVISION("delete {0}"),
    REPLACE_NODE(
            "delete the node of {members} with 'kubectl delete node', run 'kubeadm join --control-plane' on a new or reinstalled node, then run recover again"),
    REVERT_DATA_DIRECTORY(
            "in etcd's manifest on {members}, change {0} back to {1}, then run recover again; writes of the separate cluster remain only in {0}"),
    RENEW_KUBELET_CERTIFICATE("renew the kubelet's certificate on {members}: {0}; then run recover again"),
    REBUILD_NODES(
            "build new nodes with 'kubeadm init' and the old /etc/kubernetes/pki, run '{0}', then 'recover restore FILE'"),

    // Repair members.
    CREATE_CLUSTER(onCluster("cluster up"), "creates the cluster on its hosts"),
    FINISH_CREATION(
            onCluster("cluster up"),
            "finishes creating the cluster; if the data has another origin, this creates an empty cluster"),
    START_MEMBERS(onCluster("cluster up").and("{1}{2}"), "starts the stopped members; {loss}{0}"),
    CONFIGURE_MEMBERS(
            onCluster("cluster up").and("{0}"),
            "rewrites the configuration of {members} from the cluster file, and restarts etcd; {loss}"),
    CORRECT_MEMBERS(
            onCluster("cluster up").and("{0}"), "corrects the settings of {members}, and restarts etcd; {loss}"),
    CORRECT_PEER_URL(
            inContext("member update {member} --peer-urls {0}"), "corrects the peer URL in the member list; {loss}"),
    RESTART_MEMBER(onCluster("cluster restart").and(" --member {member}"), "restarts {members}; {loss}"),
    CONTROL_SERVICE(inContext("host exec --hosts {hosts} --sudo {0}").onHosts(), "{1}"),

    SET_OPTION(
            onCluster("cluster up").and(" --option {0}"),
            "{1} in the cluster file, applies that file, and restarts the members one at a time; {loss}"),
    REPAIR_OWNER(
            inContext("host exec --hosts {hosts} --sudo {0}").onHosts(),
            "gives the data files of {members} back to the user that runs etcd; {loss}"),
    DELAY_START(inContext("host exec --hosts {hosts} --sudo {0}").onHosts(), "{1}; etcd is not restarted"),
    ENABLE_COMPACTION(
            onCluster("cluster up").and(" --option {0}"),
            "turns on auto-compaction, and restarts the members one at a time; {loss}"),
    REPLACE_MEMBER(
            onCluster("member replace {member}"), "{0}rebuilds {members} with data from the other members; {loss}"),
    REPLACE_HOST(onCluster("member replace {member}").and(" --host ADDRESS"), "moves {members} to a new host; {loss}"),
    REBUILD_MEMBER(
            onCluster("recover member {member}").and("{0}"), "rebuilds {members} with data from the majority; {loss}"),
    UPDATE_COPY(plain("cluster adopt {0}").onHosts(), "updates this machine's copy; does not change the hosts"),
    ADOPT_NODES(
            plain("cluster adopt {0} --force").onHosts(),
            "rewrites the cluster file to include {members}; does not change the nodes"),
    REMOVE_MEMBER(inContext("member remove {member}"), "{0}; {loss}"),
    SHRINK_CLUSTER(
            onCluster("cluster shrink {member}"),
            "removes {members} from its host and from the cluster file, and moves its data aside"),
    MOVE_LEADER(
            inContext("move-leader {member}"),
            "moves the leadership to {members}; {loss}; afterwards, check the disk of {0}"),
    UPGRADE(onCluster("cluster upgrade {0}"), "restarts the other members with that version, one at a time; {loss}"),
    DOWNGRADE(
            onCluster("cluster downgrade {0}"), "restarts the other members with that version, one at a time; {loss}"),

    // Repair the cluster.
    RECOVER_SPACE(inContext("space recover"), "compacts and defragments the database; {loss}"),
    DISARM_ALARM(inContext("alarm disarm"), "clears the alarm, because all members now have the same data; {loss}"),
    DISARM_SPACE_ALARM(inContext("alarm disarm"), "clears the alarm, because all databases now have room; {loss}"),
    RESET_PASSWORD(onCluster("recover auth"), "sets a new password for root; {loss}"),
    INSTALL_CERTIFICATES(
            onCluster("recover certificates").and("{0}"),
            "installs valid certificates and their CA on all hosts; {loss}"),
    RENEW_WITH_KUBEADM(
            onCluster("recover certificates").and("{0}"), "renews the certificates with kubeadm on each node; {loss}"),
    START_API_SERVERS(onCluster("kube restart"), "restarts the API servers; {loss}"),
    FENCE(
            onCluster("recover fence"),
            "stops the old cluster, and saves its data as a snapshot, including the writes that only"
                    + " the old cluster has"),
    REVERT_KEYS(
            inContext("kv revert {0}").and("{1}"),
            "shows the deleted keys and restores them; later changes under that prefix are undone,"
                    + " otherwise {loss}"),
    RESTORE_NAMESPACE(
            inContext("kube restore --namespace {0}").onHosts(), "shows the deleted objects and restores them; {loss}"),

    // Repair a cluster of which only the endpoints are known.
    REPLACE_THROUGH_API(
            inContext("member replace {member}").onHosts(),
            "saves a snapshot, removes {members}, adds it again as a learner, and waits for you to"
                    + " start it; {loss}"),
    CONTINUE_REPLACEMENT(
            inContext("member replace {member}").onHosts(),
            "continues the replacement, and shows how to start {members}; {loss}"),
    ADD_LEARNER(
            inContext("member add {member} --learner --peer-urls {0}"),
            "adds {members} again as a learner, which does not vote"),
    UPDATE_PEER_URL(
            inContext("member update {member} --peer-urls {0}"),
            "corrects the member list, so that {1} can join at its next start; {loss}"),
    PROMOTE_LEARNER(
            inContext("member promote {member}"), "makes it a voting member, once it has started and copied the data"),
    PROMOTE_NOW(inContext("member promote {member}"), "makes {members}, which has caught up, a voting member{0}"),
    CLEAR_DATA(
            "stop etcd on {members}, and move the contents of the data directory (and a separate WAL directory itself) aside"),
    START_AS_JOINING("start etcd on {members} with these settings, given as environment variables or as the"
            + " equivalent flags"),
    SAVE_FROM_MEMBER(
            plain("snapshot save {0} --endpoints {1}{2}"),
            "saves the data of {members}; if that fails, copy its file member/snap/db and run 'recover --snapshot FILE'; {loss}"),
    NAME_SNAPSHOT(
            inContext("recover --snapshot FILE").onHosts(),
            "prints the restore command for each member; FILE is a snapshot or a copy of a member's member/snap/db; {loss}"),
    COPY_SNAPSHOT("copy {0} to the host or container of {members}, as the uncompressed file {1}; {loss}"),
    DISTRIBUTE_SNAPSHOT("copy {0} to the host or container of {members}"),
    RESTORE_MEMBER(
            "for {members}, run this as the user that runs etcd, with ETCD_DATA_DIR set to its data"
                    + " directory, and ETCD_WAL_DIR to its WAL directory if it has a separate one{1}",
            "{0}"),
    START_RESTORED(
            "if Patroni uses this data, first stop it on every node, because it may promote a former leader and lose"
                    + " transactions. Start etcd on {members} with the usual settings, then restart the clients that watch keys, hold"
                    + " locks or log in with a password. Before you start Patroni, pause it with 'patronictl edit-config SCOPE --set"
                    + " pause=true --force' and delete its key failover. Correct its outdated settings, above all"
                    + " standby_cluster and slots, and put the system identifier that pg_controldata shows into its key initialize;"
                    + " resume it only when the most advanced node is the primary"),
    VERIFY_REPAIR(onEither("recover"), "checks that the cluster is healthy"),
    DELETE_K3S_NODE(
            "delete the node, which removes its old member; the server then joins, and registers the node again. If its log still says 'duplicate node name found', run 'member remove {member}'",
            "kubectl delete node {0}"),
    STOP_K3S("on {0}, stop the service; workloads keep running", "systemctl stop {1}"),
    MAKE_SNAPSHOT(
            plain("snapshot copy {0} {1} --bump-revision {2}").onHosts(),
            "makes a verified snapshot from {3}, with a raised revision; it changes no data"),
    CONFIGURE_K3S("on {0}, {1}"),
    RESET_K3S("on {0}, make that server the only member, with the data of the snapshot; {loss}", "{1}"),
    START_K3S("on {0}, start the service{2}", "systemctl {3} --no-block {1}"),
    REJOIN_K3S(
            "on {0}, stop the service and move the files of etcd aside; {loss}",
            "systemctl stop {1} && mv -T {2} {2}-aside-$(date +%s)"),
    REMOVE_TALOS_MEMBER("remove {members} from etcd; {loss}", "talosctl -n {0} etcd remove-member {1}"),
    COPY_TALOS_DATABASE(
            "copy the data of {members}, and make a checked snapshot of it with 'snapshot copy etcd rescued.db --salvage' before you erase any node; {loss}",
            "talosctl -n {0} cp /var/lib/etcd etcd"),
    RESET_TALOS(
            "erase the EPHEMERAL partition of {members}, including all pod data on it; if the node has an"
                    + " ETCD partition (Talos 1.14), erase that one instead",
            "talosctl -n {0} reset --graceful=false --reboot --system-labels-to-wipe=EPHEMERAL"),
    BOOTSTRAP_TALOS(
            "when 'talosctl service etcd' shows Preparing on all of these nodes, restore the data on"
                    + " one node; the others then join it; {loss}",
            "talosctl -n {0} bootstrap --recover-from={1}"),

    // Give the cluster other data.
    FORCE_NEW_CLUSTER(
            onCluster("recover force-new-cluster").and("{0}"),
            "creates a new cluster from the data of {members}{1}; {loss}{2}"),
    FORCE_FROM_MEMBER(onCluster("recover force-new-cluster").and(" --from {member}{0}"), "{1}; {loss}"),
    START_OVER(
            onCluster("recover force-new-cluster").and(" --empty{0}"),
            "corrects the members' settings, moves their unused data aside, and starts them as a new cluster"),
    RESTORE(onCluster("recover restore {0}").and("{1}"), "{loss}{2}"),
    RESTORE_OTHER(onCluster("recover restore FILE").and("{0}"), "{1}; {loss}"),
    RESTORE_ON_NEW_HOSTS(onCluster("recover restore {0}").and("{1}"), "restores the cluster on new hosts; {loss}{2}"),
    CONTINUE_RECOVERY(onCluster("{0}").and("{2}"), "{1}; {loss}"),
    COMPLETE_IN_PLACE(onCluster("{0}"), "{1}"),
    ABORT_RECOVERY(
            onCluster("recover abort"),
            "aborts the recovery, and puts the old data back unless a majority already has the new data");

    /** What must be true of the cluster before an action can succeed. The plan adds the steps that make it true. */
    public enum Prerequisite {
        /** The member rejoins as a learner, and etcd accepts one learner at a time. */
        NO_LEARNER,
        /** New data is written on every host of the cluster. */
        FREE_SPACE
    }

    private final @Nullable AdvisedCommand command;
    private final String effect;
    private final String shell;

    Action(AdvisedCommand command, String effect) {
        this(command, effect, "");
    }

    Action(String effect) {
        this(null, effect, "");
    }

    /** @param shell what the person types into a shell; its arguments must be quoted for that */
    Action(String effect, String shell) {
        this(null, effect, shell);
    }

    Action(@Nullable AdvisedCommand command, String effect, String shell) {
        this.command = command;
        this.effect = effect;
        this.shell = shell;
    }

    /** For programs: {@code start-hosts}. */
    public String id() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public boolean requires(Prerequisite prerequisite) {
        return switch (prerequisite) {
            case NO_LEARNER -> rejoinsMember();
            case FREE_SPACE -> rebuildsOnSameHosts();
        };
    }

    /** Whether it can be recommended although only the endpoints were asked. */
    public boolean endpointsSuffice() {
        return this == NAME_ENDPOINTS || this == RECOVER_SPACE || this == DISARM_SPACE_ALARM || this == REDUCE_LOAD;
    }

    /** Changes of the member list are excluded: an adoption after them would miss the members that must join again. */
    boolean needsNoClusterFile() {
        return Set.of(
                        DIAGNOSE,
                        DIAGNOSE_SLOWLY,
                        COMPARE_SLOWLY,
                        COMPARE_HASHES,
                        RECOVER_SPACE,
                        DISARM_ALARM,
                        DISARM_SPACE_ALARM,
                        MOVE_LEADER,
                        REVERT_KEYS)
                .contains(this);
    }

    /** Whether, on a healthy cluster, it prevents a later outage. */
    public boolean isPrecaution() {
        return this == DELAY_START || this == ENABLE_COMPACTION || this == PROMOTE_NOW;
    }

    /** Whether it only helps to find out why members do not take part, and is not needed once a cause is known. */
    public boolean seeksCause() {
        return this == READ_LOGS || this == READ_LOGS_ON_HOST || this == DIAGNOSE_SLOWLY;
    }

    /** Whether a person who follows it may start etcd on its members, with the data that they have. Commands have their own guard. */
    public boolean leadsToManualStart() {
        return Set.of(START_HOSTS, CHECK_HOSTS, START_ETCD, RESTART_ETCD, MOUNT_DISK, START_AND_ADOPT)
                .contains(this);
    }

    /** Whether it makes sense only beside the quotation from a member's log. */
    public boolean refersToLog() {
        return this == FIX_EXIT || this == FIND_CAUSE || this == CORRECT_SETTING || this == FOLLOW_LOG_REMEDY;
    }

    public boolean rebuildsOnSameHosts() {
        return this == FORCE_NEW_CLUSTER || this == FORCE_FROM_MEMBER || this == RESTORE || this == RESTORE_OTHER;
    }

    /** Whether it gives the cluster the data of a snapshot, which has no keys of the v2 API. */
    public boolean replacesAllData() {
        return rebuildsOnSameHosts() || this == RESTORE_ON_NEW_HOSTS;
    }

    /** Whether it removes a member, writes its configuration, and adds it again. */
    public boolean rejoinsMember() {
        return this == REPLACE_MEMBER || this == REPLACE_HOST || this == REBUILD_MEMBER;
    }

    /** Whether it takes a member out of the member list, if only for a while. */
    public boolean removesMember() {
        return rejoinsMember() || this == REMOVE_MEMBER || this == SHRINK_CLUSTER || this == REPLACE_THROUGH_API;
    }

    /** Whether it ends by starting the API servers that a recovery has stopped. */
    boolean startsApiServers() {
        return replacesAllData()
                || Set.of(CONTINUE_RECOVERY, COMPLETE_IN_PLACE, INSTALL_CERTIFICATES, RENEW_WITH_KUBEADM, WAIT)
                        .contains(this);
    }

    /** Whether one such step serves all members, whatever its arguments. */
    boolean coversCluster() {
        return this == RENEW_WITH_KUBEADM || this == REPAIR_NETWORK;
    }

    /** Whether the operator must replace FILE or ADDRESS in its command. */
    boolean needsInput() {
        return this == REPLACE_HOST || this == RESTORE_OTHER || this == RESTORE_ON_NEW_HOSTS || this == NAME_SNAPSHOT;
    }

    /** Empty if a person must act. */
    Optional<AdvisedCommand> command() {
        return Optional.ofNullable(command);
    }

    String shell() {
        return shell;
    }

    String effect() {
        return effect;
    }
}
