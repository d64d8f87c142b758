package dev.quorate.kernel.output;

import java.util.List;

/**
 * The lines of text that accompany a table. A summary goes under the rows.
 *
 * @param above the lines that precede the rows
 * @param commands a line that ends with one of them is not wrapped, so that the command can be copied
 * @param ifNarrow the line that follows the rows if columns were omitted; may be empty
 */
public record Caption(String above, String text, List<String> commands, String ifNarrow) {

    public static final Caption NONE = new Caption("", List.of());

    public Caption(String text, List<String> commands) {
        this("", text, commands);
    }

    public Caption(String above, String text, List<String> commands) {
        this(above, text, commands, "");
    }

    boolean mayWrap(String line) {
        return commands.stream().noneMatch(line::endsWith);
    }
}
