package dev.quorate.change.evidence;

import dev.quorate.adapter.remote.ServiceStatus.State;
import dev.quorate.adapter.remote.ShellScript;
import dev.quorate.change.node.Node;
import dev.quorate.change.node.NodeLayout;
import dev.quorate.change.step.host.CheckClocks;
import dev.quorate.session.health.DiskRoom;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * What the host of a member says at first sight.
 *
 * @param service what the process of the member does
 * @param free bytes that are free for its data; -1 if not known
 * @param ahead how far the clock is ahead of this machine's, in whole seconds
 */
public record HostEvidence(State service, long free, Duration ahead) {

    private static final long UNKNOWN = -1;

    private static final Duration WRONG = Duration.ofSeconds(3);

    private static final ShellScript ROOM = ShellScript.file("room-for-data", "find out the free space");

    public static HostEvidence of(NodeLayout layout, Clock clock) throws InterruptedException {
        Node node = layout.node();
        List<String> lines = node.host()
                .run(ROOM.reads(node.dataDirectory()))
                .orThrow()
                .text()
                .lines()
                .toList();
        Instant there = Instant.ofEpochSecond(Long.parseLong(lines.get(0)));
        Duration ahead =
                Duration.ofSeconds(Duration.between(clock.instant(), there).toSeconds());
        return new HostEvidence(node.state(), free(lines), ahead);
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
