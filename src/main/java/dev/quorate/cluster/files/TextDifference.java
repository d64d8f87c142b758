package dev.quorate.cluster.files;

import com.github.difflib.DiffUtils;
import dev.quorate.kernel.plan.Change;
import java.util.List;
import java.util.stream.Stream;

/** The lines that a file would lose and gain. */
public final class TextDifference {

    private TextDifference() {}

    public static List<Change> of(String before, String after) {
        return DiffUtils.diff(before.lines().toList(), after.lines().toList()).getDeltas().stream()
                .flatMap(delta -> Stream.<Change>concat(
                        delta.getSource().getLines().stream().map(Change::removed),
                        delta.getTarget().getLines().stream().map(Change::added)))
                .toList();
    }
}
