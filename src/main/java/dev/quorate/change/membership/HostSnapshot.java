package dev.quorate.change.membership;

import dev.quorate.adapter.etcd.EndpointStatus;
import dev.quorate.adapter.remote.ShellScript;
import dev.quorate.backup.schedule.ScheduleLayout;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.job.Tolerated;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.model.spec.ClusterCertificates;
import dev.quorate.session.health.ClusterState;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A snapshot that stays on the host of a healthy member, because its download would delay a change.
 *
 * @param status of that member
 */
record HostSnapshot(NodeLayout member, EndpointStatus status, Path file) {

    /** A download of this size takes 3 s at 50 Mbit/s. */
    private static final long LARGE = 16L << 20;

    private static final Duration TIMEOUT = Duration.ofMinutes(30);
    static final ShellScript SAVE = ShellScript.file("safety-snapshot", "save a snapshot");

    static boolean suits(NodeLayout member) {
        return member.runtime().site().hasSshHosts() && member.host().isDistant();
    }

    /** Empty unless {@code member} is a healthy voter with a large database. */
    static Optional<HostSnapshot> on(NodeLayout member, ClusterState state, String name) {
        Path file = ScheduleLayout.defaultDirectory(member.spec().name()).resolve(name);
        return state.members().stream()
                .filter(each -> member.node().isCalled(each.name()) && each.votes() && each.healthy())
                .flatMap(each -> each.status().stream())
                .filter(status -> status.dbSize() > LARGE && status.errors().isEmpty())
                .findFirst()
                .map(status -> new HostSnapshot(member, status, file));
    }

    /** As {@code recover restore} and {@code snapshot copy} take it. */
    Path location() {
        return Path.of(member.name() + ":" + file);
    }

    /** False if the host could not save or verify it, for example for lack of room, of etcdctl or of a login. */
    boolean save() throws InterruptedException {
        try {
            List<Object> words = new ArrayList<>(List.of(
                    file,
                    Long.toUnsignedString(status.header().clusterId()),
                    status.dbSize(),
                    member.node().programs().directory(),
                    member.runtime().isolation().networkProcess(member)));
            words.addAll(new ClusterCertificates(member.spec()).etcdctlFlags(member.member()));
            member.host().run(SAVE.changes(words.toArray()).within(TIMEOUT)).orThrow();
            return true;
        } catch (OperatorException e) {
            Tolerated.failure("save the snapshot on " + member.name(), e);
            return false;
        }
    }
}
