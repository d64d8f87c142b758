package dev.quorate.model.spec.file;

import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.NodeSpec;
import java.util.List;
import java.util.stream.Collectors;

/** Writes a cluster as a file for people to edit: the usual settings are listed, often with a remark, and defaults are commented out. */
public final class SpecWriter {

    private static final int REMARK_COLUMN = 48;

    private SpecWriter() {}

    /** The text of a cluster file for {@code spec}, below {@code heading}, which has one or more lines. */
    public static String write(ClusterSpec spec, String heading) {
        return heading.lines().map(line -> ("# " + line).stripTrailing() + "\n").collect(Collectors.joining())
                + "# Lines that are commented out show the default or an example. Run cluster lint to check this file.\n\n"
                + aligned(ClusterKeys.ALL.lines(spec, ClusterKeys.BASE));
    }

    /** A file with only the list of members. */
    static String member(NodeSpec member) {
        return aligned("members:" + MemberKeys.text(List.of(member)));
    }

    private static String aligned(String lines) {
        return lines.lines()
                .map(line -> {
                    int end = line.indexOf(FileKey.REMARK);
                    return end < 0
                            ? line
                            : line.substring(0, end) + " ".repeat(Math.max(2, REMARK_COLUMN - end)) + "# "
                                    + line.substring(end + 1);
                })
                .collect(Collectors.joining("\n", "", "\n"));
    }
}
