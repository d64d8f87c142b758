package dev.quorate.drill;

import dev.quorate.plan.Stage;
import java.util.List;

/** Members crash and have no data afterwards. */
record DiskLoss() implements Disaster {

    @Override
    public Stage check(DrillContext drill) {
        return drill.onVictims(member -> new HiddenData(member.node()).check());
    }

    @Override
    public List<Stage> cause(DrillContext drill) {
        return List.of(drill.crashVictims(), drill.onVictims(member -> new HiddenData(member.node()).hide()));
    }

    @Override
    public List<Stage> undo(DrillContext drill) {
        return List.of(drill.onVictims(member -> new HiddenData(member.node()).putBack()));
    }
}
