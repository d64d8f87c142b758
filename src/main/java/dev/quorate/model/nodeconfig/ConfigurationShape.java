package dev.quorate.model.nodeconfig;

import java.util.List;
import java.util.regex.Pattern;

/**
 * Counts the lines of a text by what they look like, to recognize a configuration of etcd.
 *
 * @param own lines that occur only in a configuration of etcd
 * @param alike lines that look like settings of any program
 * @param others all other lines
 */
record ConfigurationShape(int own, int alike, int others) {

    /** Variables and options that only etcd has, and {@code NODE_NAME}, which units pass to etcd as a flag. */
    private static final Pattern OWN = Pattern.compile("(export\\s+)?(ETCD_[A-Z0-9_]+|NODE_NAME)=.*"
            + "|--?(name|initial-cluster|listen-peer-urls|listen-client-urls|advertise-client-urls)([= ].*)?"
            + "|[{,\\s]*['\"]?(in?itial-cluster|listen-(peer|client)-urls|advertise-client-urls"
            + "|initial-advertise-peer-urls|initial-cluster-[a-z]+)['\"]?\\s*:.*");

    private static final Pattern SETTING =
            Pattern.compile("(export\\s+)?[\"'{,\\s]*[A-Za-z_][A-Za-z0-9_.-]*[\"']?\\s*[:=].*"
                    + "|--?[a-z].*|-\\s.*|[\\[\\]{}(),]+|\\w+://.*|\"[^\"]*\",?|.*\\\\");

    static ConfigurationShape of(String text) {
        if (text.startsWith("#!")) {
            return new ConfigurationShape(0, 0, 1);
        }
        String apart = text.stripLeading().startsWith("{") ? text.replaceAll("[{,]", "$0\n") : text;
        List<String> lines = apart.lines()
                .map(String::strip)
                .filter(line -> !line.isEmpty() && !line.startsWith("#") && !line.startsWith(";"))
                .toList();
        int own =
                (int) lines.stream().filter(line -> OWN.matcher(line).matches()).count();
        int alike = (int)
                lines.stream().filter(line -> SETTING.matcher(line).matches()).count();
        return new ConfigurationShape(own, alike, lines.size() - alike);
    }

    /** A few unrecognized lines are faults to report; if there are more, the text is something else. */
    boolean fits() {
        return own > 0 && others * 3 <= alike;
    }
}
