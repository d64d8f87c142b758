package dev.quorate.feature.admin.cluster;

import dev.quorate.base.time.DurationText;
import dev.quorate.cluster.data.OldData;
import dev.quorate.kernel.output.RowLayout;
import dev.quorate.kernel.output.RowView;
import dev.quorate.kernel.output.TableView;
import dev.quorate.kernel.plan.StepState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The old data on the hosts of a cluster. */
record OldDataView(List<OldDataView.Row> rows, Instant now) implements RowView<OldDataView.Row>, TableView {

    /** @param refusal why it must stay */
    record Row(OldData data, OldData.Facts facts, Optional<StepState.Blocked> refusal) {
        String member() {
            return data.node().name();
        }

        String directory() {
            return data.parts().getFirst().toString();
        }
    }

    @Override
    public RowLayout<Row> columns() {
        return new RowLayout<Row>()
                .text("member", Row::member)
                .text("directory", Row::directory)
                .text("moved", row -> row.facts().moved().toString())
                .headed("age")
                .shownAs(row -> DurationText.rough(Duration.between(row.facts().moved(), now)))
                .size("size", row -> row.facts().bytes())
                .flag("deletable", row -> row.refusal().isEmpty())
                .shownAs(row -> row.refusal().isEmpty() ? "yes" : "no")
                .text(
                        "reason",
                        row -> row.refusal().map(StepState.Blocked::reason).orElse(""))
                .notInTable();
    }
}
