package dev.quorate.feature.practice.drill;

import dev.quorate.adapter.etcd.Alarm;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.model.spec.ClusterSpec;
import java.util.List;
import java.util.Optional;

/** A way to break a cluster, and to undo that. */
interface Disaster {

    /** Checks what the disaster needs, before anything is changed. */
    default Stage check(DrillContext drill) {
        return Stage.NONE;
    }

    /** The stages that break a healthy cluster. */
    List<Stage> cause(DrillContext drill);

    /**
     * The stages that undo what is left, however far {@link #cause} got and whatever the operator has repaired. They may leave
     * members stopped.
     */
    List<Stage> undo(DrillContext drill);

    /** Undoes changes to hosts that remain when a member or the whole cluster is removed from them. */
    default Stage restoreHosts(DrillContext drill) {
        return Stage.NONE;
    }

    /** The alarm that etcd may raise because of it. */
    default Optional<Alarm.Type> alarm() {
        return Optional.empty();
    }

    /** What the operator must know for the repair and cannot find out with {@code recover}. */
    default Optional<String> hint(ClusterSpec cluster, DrillRecord record) {
        return Optional.empty();
    }
}
