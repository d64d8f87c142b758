package dev.quorate.feature.rescue.disasters;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.testing.etcd.EtcdBinaries;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Rule 11: an edit that nobody has applied reaches neither a member nor the shared record, and stays in the file.
 *
 * @param edits the drafted text, by the text that it replaces
 */
record Draft(Lab lab, Map<String, String> edits) {

    private static final String LIMIT = "7654321";
    private static final String OPTION = "bcrypt-cost: 4";

    /** A limit, and with it a version, a client port, a setting that does not exist, or a syntax error. */
    static Draft write(Lab lab, Change change) throws IOException {
        String section = "configuration:\n";
        String text = Files.readString(file(lab));
        Map.Entry<String, String> other = switch (change.detail() / 2 % 4) {
            case 0 -> Map.entry("version: " + lab.known().spec().etcd().version(), "version: " + EtcdBinaries.V3_7);
            case 1 ->
                text.contains("ports: {")
                        ? Map.entry("ports: {", "ports: {client: 2479, ")
                        : Map.entry(section, section + "  ports: {client: 2479}\n");
            case 2 -> Map.entry(section, section + "  mistyped: true\n");
            default -> Map.entry(section, section + "  [unclosed\n");
        };
        var draft = new Draft(
                lab, Map.ofEntries(other, Map.entry(OPTION, withOption(text, "max-request-bytes: " + LIMIT))));
        for (var edit : draft.edits.entrySet()) {
            assertThat(text).contains(edit.getKey());
            text = text.replace(edit.getKey(), edit.getValue());
        }
        lab.transcript().add("an unapplied edit:\n" + text);
        Files.writeString(file(lab), text);
        return draft;
    }

    /** What replaces the first option of {@code text} to add {@code option}, in flow or in block style. */
    static String withOption(String text, String option) {
        Matcher block = Pattern.compile("\n +(?=" + OPTION + ")").matcher(text);
        return OPTION + (block.find() ? block.group() : ", ") + option;
    }

    private static Path file(Lab lab) {
        return Lab.clusterIn(lab.home()).file();
    }

    void requireUnappliedAndDiscard() throws IOException {
        for (String member : lab.scenario().members()) {
            requireUnapplied(lab.site().root(member));
        }
        String text = Files.readString(file(lab));
        for (var edit : edits.entrySet()) {
            Rules.require(11, text.contains(edit.getValue()), "the file has lost the edit " + edit.getValue());
            text = text.replace(edit.getValue(), edit.getKey());
        }
        Files.writeString(file(lab), text);
    }

    private void requireUnapplied(Path root) throws IOException {
        List<String> places = new ArrayList<>(lab.site().installed());
        places.addAll(List.of("var/lib/quorate-etcd/shared", "var/lib/quorate-etcd.service/shared"));
        for (Path file : Installations.filesIn(root, places)) {
            boolean applied = file.startsWith(root.resolve("usr"))
                    ? Files.mismatch(file, EtcdBinaries.etcd(EtcdBinaries.V3_7)) < 0
                    : Files.readString(file, StandardCharsets.ISO_8859_1).contains(LIMIT);
            Rules.require(11, !applied, "the edit has reached " + file);
        }
    }
}
