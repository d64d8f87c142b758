package dev.quorate.feature.observe.doctor;

import dev.quorate.diagnosis.detect.CheckTable;
import dev.quorate.diagnosis.result.ClusterCondition;
import dev.quorate.kernel.command.BadValueException;
import dev.quorate.kernel.command.CompletionKind;
import dev.quorate.kernel.command.ValueType;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/** The IDs that a finding can have: that of a condition of the diagnosis, or that of a check. */
final class FindingIds {

    static final List<String> ALL = Stream.concat(
                    Arrays.stream(ClusterCondition.values())
                            .filter(condition -> condition != ClusterCondition.HEALTHY)
                            .map(ClusterCondition::id),
                    Stream.concat(CheckTable.ids().stream(), Stream.of(DiskMeasurement.ID)))
            .distinct()
            .toList();

    static final ValueType<String> TYPE = new ValueType<>("id", ALL, CompletionKind.CHOICE, FindingIds::parse);

    private FindingIds() {}

    private static String parse(String word) throws BadValueException {
        if (!ALL.contains(word)) {
            throw new BadValueException("unknown finding ID; doctor shows the ID next to each finding");
        }
        return word;
    }
}
