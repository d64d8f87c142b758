package dev.quorate.change.step.member;

import dev.quorate.adapter.etcd.EndpointStatus;
import dev.quorate.adapter.remote.ShellScript;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.cluster.node.RunningCluster;
import dev.quorate.kernel.plan.CheckStep;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import java.util.List;

/**
 * Refuses a host that has no room for a copy of the cluster's data. What the member had before is only moved aside, so it
 * frees nothing.
 *
 * @param others the cluster, at the endpoints of the other members
 */
public record CheckRoomToJoin(Node node, RunningCluster others) implements CheckStep {

    private static final ShellScript ROOM = ShellScript.file("room-for-data", "find the free space");
    private static final long KIBIBYTE = 1024;

    @Override
    public StepLabel label() {
        return new StepLabel("check free space", node.name());
    }

    @Override
    public StepState inspect() throws InterruptedException {
        long database = others.sharedProbe().members().stream()
                .flatMap(member -> member.status().stream())
                .mapToLong(EndpointStatus::dbSize)
                .max()
                .orElse(0);
        long needed = database / KIBIBYTE / KIBIBYTE + NodeLayout.MEGABYTES_OF_DATA;
        long free = freeMegabytes(node);
        return free >= needed
                ? StepState.done()
                : StepState.blocked(
                        "only %d MB are free for %s, but a copy of the cluster's data needs %d MB"
                                .formatted(free, node.dataDirectory(), needed),
                        "free up disk space on that host, but keep in mind that Quorate does not delete the"
                                + " member's old data");
    }

    /** On the file system of the data directory. */
    static long freeMegabytes(Node node) throws InterruptedException {
        List<String> answer =
                node.run(ROOM.reads(node.dataDirectory())).orThrow().lines();
        return Long.parseLong(answer.getLast().strip()) / KIBIBYTE;
    }
}
