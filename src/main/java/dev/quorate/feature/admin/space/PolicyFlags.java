package dev.quorate.feature.admin.space;

import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.hosts.ClusterHosts;
import dev.quorate.kernel.command.Flag;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.model.spec.file.ClusterFile;
import dev.quorate.model.spec.file.ClusterFiles;
import dev.quorate.session.Sessions;
import dev.quorate.session.StateDirectory;
import dev.quorate.session.health.ClusterState;
import java.util.function.Supplier;

/** Creates a {@link DefragPolicy} from the flags of a command and what is known about the session's cluster. */
record PolicyFlags(Sessions sessions, StateDirectory stateDirectory, Supplier<ClusterHosts> hosts, SpaceSurvey survey) {

    static final Flag<Boolean> ALLOW_OUTAGE =
            Flag.bool("allow-outage", "continues even if the cluster has no quorum during defragmentation");
    static final Flag<Boolean> FORCE =
            Flag.bool("force", "continues even if defragmentation can corrupt data in this version of etcd");

    DefragPolicy policy(Invocation invocation, ClusterState state, DefragRule rule) throws InterruptedException {
        return new DefragPolicy(
                rule, survey.quotas(state), disk(), invocation.get(FORCE), invocation.get(ALLOW_OUTAGE));
    }

    private FreeDisk disk() {
        ClusterFiles files = new ClusterFiles(stateDirectory.clusters());
        return sessions.current()
                .cluster()
                .filter(files::has)
                .<FreeDisk>map(name -> new HostDisk(
                        KnownCluster.withoutDraft(
                                        ClusterFile.read(files.of(name)),
                                        new ClusterDirectory(files.directory().resolve(name)))
                                .spec(),
                        hosts.get()))
                .orElse(FreeDisk.UNKNOWN);
    }
}
