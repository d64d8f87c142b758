package dev.quorate.diagnosis.evidence;

import dev.quorate.adapter.remote.ServiceStatus.State;
import dev.quorate.adapter.remote.ShellScript;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.failure.Refusal;
import dev.quorate.change.step.host.CheckClocks;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.session.health.DiskRoom;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * What the host of a member says at first sight.
 *
 * @param service what the process of the member does
 * @param free bytes that are free for its data or its write-ahead log, whichever has less; -1 if not known
 * @param ahead how far the clock is ahead of this machine's at least, in whole seconds
 * @param strayFiles those that fill its data directory
 * @param forcedBy what gives the member {@code force-new-cluster}
 * @param unread why its files, its disk and its clock were not looked at, although its runtime answers
 */
public record HostEvidence(
        State service,
        long free,
        Duration ahead,
        StrayFiles strayFiles,
        List<String> forcedBy,
        Optional<Failure> unread) {

    private static final long UNKNOWN = -1;

    private static final Duration WRONG = Duration.ofSeconds(3);

    private static final ShellScript ROOM = ShellScript.file("room-for-data", "find out the free space");

    public HostEvidence(State service, long free, Duration ahead, StrayFiles strayFiles, List<String> forcedBy) {
        this(service, free, ahead, strayFiles, forcedBy, Optional.empty());
    }

    public static HostEvidence of(NodeLayout layout, Clock clock) throws InterruptedException {
        Node node = layout.node();
        State service = node.state(); // first, so that the time to connect does not hide a wrong clock
        try {
            return withFiles(layout, service, clock);
        } catch (OperatorException e) {
            Refusal why = e.failure().refusal();
            if (!why.sparesVolume() && why != Refusal.KUBERNETES_DENIES && why != Refusal.HIDDEN_LAYER) {
                throw e;
            }
            return new HostEvidence(
                    service,
                    UNKNOWN,
                    Duration.ZERO,
                    StrayFiles.NONE,
                    forcedBy(layout, service),
                    Optional.of(e.failure()));
        }
    }

    private static HostEvidence withFiles(NodeLayout layout, State service, Clock clock) throws InterruptedException {
        Node node = layout.node();
        node.runtime().data().requireVisible(node);
        Instant asked = clock.instant();
        List<String> lines = room(node, node.dataDirectory());
        Duration ahead = ahead(Instant.ofEpochSecond(Long.parseLong(lines.getFirst())), asked, clock.instant());
        long forData = free(lines);
        long free =
                node.stateDirectories().size() > 1 ? Math.min(forData, free(room(node, node.logDirectory()))) : forData;
        return new HostEvidence(
                service,
                free,
                ahead,
                forData == UNKNOWN ? StrayFiles.NONE : StrayFiles.filling(node, forData),
                forcedBy(layout, service));
    }

    /** A member that is down may have no definition any more, which other checks report. */
    private static List<String> forcedBy(NodeLayout layout, State service) throws InterruptedException {
        try {
            return layout.runtime().definitions().risks(layout).forcedBy();
        } catch (OperatorException e) {
            if (service == State.RUNNING) {
                throw e;
            }
            return List.of();
        }
    }

    private static List<String> room(Node node, Path directory) throws InterruptedException {
        return node.host()
                .run(ROOM.reads(directory).unremembered())
                .orThrow()
                .text()
                .lines()
                .toList();
    }

    /** The host may have read its clock at any time during the request, so a slow answer is not a wrong clock. */
    static Duration ahead(Instant there, Instant asked, Instant answered) {
        if (there.isAfter(answered)) {
            return Duration.ofSeconds(Duration.between(answered, there).toSeconds());
        }
        return Duration.ofSeconds(-Math.max(0, Duration.between(there, asked).toSeconds()));
    }

    /** A disk that fails may not say how much is free, and the host must not count as silent because of it. */
    private static long free(List<String> lines) {
        return lines.size() > 1 && lines.get(1).matches("\\d{1,15}") ? Long.parseLong(lines.get(1)) * 1024 : UNKNOWN;
    }

    public boolean knowsFree() {
        return free != UNKNOWN;
    }

    public boolean diskFull() {
        return knowsFree() && DiskRoom.isFull(free);
    }

    public boolean clockFarOff() {
        return ahead.abs().compareTo(CheckClocks.TOO_MUCH) > 0;
    }

    public boolean clockWrong() {
        return ahead.abs().compareTo(WRONG) > 0;
    }
}
