package dev.quorate.model.spec.source;

import dev.quorate.adapter.document.JsonReader;
import dev.quorate.adapter.document.PlainValue;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.files.TextFile;
import dev.quorate.model.spec.file.FileText;
import dev.quorate.model.spec.file.MemberAddress;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** Recognizes the format of another tool's data and reads the members from it. */
public final class ImportFormats {

    private static final int MAX_ODD = 2;
    private static final int MAX_ROWS = 50_000;
    private static final int MAX_ROW_LENGTH = 100_000;
    private static final String HINT = "use the output of hcloud server list -o json or ansible-inventory --list";

    private ImportFormats() {}

    /** The formats that can be imported. */
    public enum Kind {
        HCLOUD,
        ANSIBLE,
        TABLE
    }

    /** The lines around a block of code that was copied from Markdown. */
    private static final Pattern FENCE = Pattern.compile("(?m)^```\\w*+\\h*+$");

    /** The beginning of a block in an ssh_config. A table of hosts has no such lines. */
    private static final Pattern SSH_CONFIG = Pattern.compile("(?im)^\\h*+(Host|Match)\\h++\\S.*$");

    private static final Pattern SSH_SETTING =
            Pattern.compile("(?im)^\\h*+(HostName|User|Port|IdentityFile|ProxyJump|ProxyCommand|Include)[\\s=]+\\S.*$");

    /**
     * The members that {@code saved} describes.
     *
     * @param source what the text is called in messages
     * @param kind the format; guessed if empty
     * @param group the group to read from an Ansible inventory
     * @throws OperatorException if the format is not recognized or the text cannot be read
     */
    public static Imported read(String source, String saved, Optional<Kind> kind, Optional<String> group) {
        String visible = TextFile.withoutInvisible(saved);
        String text = visible.contains("```") ? FENCE.matcher(visible).replaceAll("") : visible;
        return switch (kind.orElseGet(() -> guess(source, text))) {
            case HCLOUD -> HcloudServers.parse(text);
            case ANSIBLE -> AnsibleInventory.parse(source, text, group);
            case TABLE -> kind.isPresent() ? table(source, text) : plausible(table(source, text));
        };
    }

    private static Imported table(String source, String text) {
        List<String> lines = text.lines().limit(MAX_ROWS + 1L).toList();
        for (int index = 0; index < lines.size(); index++) {
            if (index == MAX_ROWS || lines.get(index).length() > MAX_ROW_LENGTH) {
                throw OperatorException.of(
                        ExitCode.INVALID_INPUT,
                        String.format(
                                Locale.ROOT,
                                "%s:%d: a table can have at most %,d lines, each of at most %,d characters",
                                source,
                                index + 1,
                                MAX_ROWS,
                                MAX_ROW_LENGTH),
                        "import only the part that lists the hosts of this cluster, or select another format with --as");
            }
        }
        return HostTable.parse(text);
    }

    /**
     * Drops the members if the text is probably prose: most lines are not rows, or some are not and no row has an IP address.
     */
    private static Imported plausible(Imported table) {
        int rows = table.members().size();
        boolean numbers = table.members().stream().anyMatch(member -> !new MemberAddress(member.address()).isName());
        boolean prose = table.mistakes().size() > MAX_ODD * rows
                || !numbers && !table.mistakes().isEmpty();
        return prose ? new Imported(List.of(), table.mistakes()) : table;
    }

    private static Kind guess(String source, String whole) {
        if (JsonReader.looksLike(whole)) {
            return json(source, whole);
        }
        String text = FileText.beginning(whole);
        if (HcloudServers.isForPeople(text) || HcloudServers.isYaml(text)) {
            return Kind.HCLOUD;
        }
        if (SSH_CONFIG.matcher(text).find() && SSH_SETTING.matcher(text).find()) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    source + " is an ssh_config, which does not say which hosts are members",
                    "list the members in a file with \"NAME ADDRESS [HOST]\" on each line; HOST can be a Host"
                            + " from ~/.ssh/config");
        }
        return AnsibleInventory.looksLike(text) ? Kind.ANSIBLE : Kind.TABLE;
    }

    private static Kind json(String source, String text) {
        List<PlainValue> values = JsonReader.values(
                text,
                fault -> OperatorException.of(
                        ExitCode.INVALID_INPUT,
                        source + " starts like JSON, but is not valid JSON",
                        fault.description() + "; " + HINT));
        if (!values.isEmpty() && values.stream().allMatch(HcloudServers::isOne)) {
            return Kind.HCLOUD;
        }
        if (values.size() == 1 && AnsibleList.isOne(values.getFirst())) {
            return Kind.ANSIBLE;
        }
        throw OperatorException.of(
                ExitCode.INVALID_INPUT,
                source + " is JSON, but contains neither hcloud servers nor an Ansible inventory",
                HINT);
    }
}
