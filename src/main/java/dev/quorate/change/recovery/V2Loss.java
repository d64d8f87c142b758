package dev.quorate.change.recovery;

import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.advice.Loss;
import dev.quorate.cluster.node.MemberOwner;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.cluster.node.OwnerTask;
import dev.quorate.model.nodeconfig.Setting;
import java.util.List;

/** Finds out what a recovery from a snapshot, or from a copy of a member's data, does to the keys of the v2 API. */
public final class V2Loss {
    /** Its keys cannot be paused, because no snapshot has them. */
    static final String PATRONI =
            "a Patroni that uses the v2 API (section etcd) loses its leader key, and a node that lags can win it; stop"
                    + " Patroni on every node before the recovery, then start it on the last primary, and on the others only"
                    + " when that node leads (not tried; check Patroni's manual)";

    private V2Loss() {}

    /** @param answering those of {@code all} members whose hosts answer */
    public static Loss.V2 of(List<NodeLayout> all, List<NodeLayout> answering) throws InterruptedException {
        if (all.stream()
                .flatMap(member -> member.node().settings().get(Setting.ENABLE_V2).stream())
                .noneMatch(Boolean::parseBoolean)) {
            return Loss.V2.UNAFFECTED;
        }
        for (NodeLayout member : answering) {
            if (!mayContinueInPlace(member)) {
                return Loss.V2.LOST;
            }
        }
        return Loss.V2.LOST_UNLESS_IN_PLACE;
    }

    private static boolean mayContinueInPlace(NodeLayout member) throws InterruptedException {
        try {
            return MemberOwner.of(member.spec()).allows(OwnerTask.FORCE_IN_PLACE)
                    && CheckInPlace.obstacle(member.node()).isEmpty();
        } catch (OperatorException _) {
            return false;
        }
    }
}
