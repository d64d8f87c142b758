package dev.quorate.console.line;

import dev.quorate.kernel.command.Argument;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.CompletionKind;
import dev.quorate.kernel.command.Flag;
import dev.quorate.kernel.command.Secrecy;
import dev.quorate.kernel.command.ValueType;
import dev.quorate.kernel.output.Quoting;
import dev.quorate.kernel.output.RawText;
import dev.quorate.session.SettingName;
import dev.quorate.session.audit.HarmlessOptions;
import dev.quorate.session.audit.HarmlessText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Writes a command for the audit log. The names of the command and its flags stay. An argument stays only if its declared type is
 * listed here as harmless, so a new type is hidden until someone adds it. Of a value, only the length stays.
 */
public record HarmlessLine(CommandCatalog catalog) {

    /** The types, by their placeholders, of names, addresses and quantities. */
    private static final Set<String> NAMES =
            Set.of(("name member role host hosts address user@host:port name=address name=address[@host]"
                            + " name=address,... member=host member=address endpoints domain unit group section subject pattern version"
                            + " int number|any bool duration ttl time leaseID hash job step 1|2")
                    .split(" "));

    /** Keys say what was changed. The operator writes a reason for this log. */
    private static final Set<String> TEXTS = Set.of("key", "prefix", "reason");

    private static final Set<String> LOCATIONS = Set.of("file", "directory", "destination", "location", "url");

    private static final String LENGTH = "\\(\\d+ bytes\\)";

    public String of(SourceText line) {
        List<Word> words = LegacySpellings.rewrite(line, catalog)
                .map(LegacySpellings.Rewritten::line)
                .orElse(line)
                .words();
        List<String> shown = new ArrayList<>(of(words));
        line.parts().forEach(part -> shown.add(part.operator().text() + " " + of(part)));
        return String.join(" ", shown);
    }

    /** For the commands in {@code text}, which may have been written by an earlier release, with lengths in place of values. */
    public String of(String text) {
        List<String> shown = new ArrayList<>();
        for (SourceText line :
                Lexer.lex(text.replaceAll("(?<=^| )" + LENGTH, "'$0'")).lines()) {
            shown.add(of(line));
            if (!line.forShell().isEmpty()) {
                break; // the rest may belong to the shell's command
            }
        }
        return shown.isEmpty() ? Secrecy.HIDDEN : String.join("; ", shown);
    }

    private static String of(LinePart part) {
        String first = part.words().isEmpty() ? "" : part.words().getFirst().text();
        return switch (part.kind()) {
            case SHELL -> Secrecy.HIDDEN;
            case FILTER -> part.words().size() > 1 ? first + " " + Secrecy.HIDDEN : first;
            case WRITE, APPEND -> quoted(HarmlessText.isName(first) ? first : Secrecy.HIDDEN);
        };
    }

    private List<String> of(List<Word> words) {
        Scan scan;
        try {
            scan = new Scan(catalog.root()).all(words);
        } catch (BindException _) {
            return List.of(Secrecy.HIDDEN);
        }
        Map<Word, String> shown = new HashMap<>();
        scan.positionals().forEach(word -> shown.put(word, Secrecy.HIDDEN));
        scan.node().command().ifPresent(command -> arguments(command, scan, shown));
        List<Flag<?>> own = scan.node().command().map(CommandSpec::flags).orElse(List.of());
        for (Scan.Given given : scan.given()) {
            Flag<?> flag = Scan.meant(own, given).orElse(given.flag());
            if (flag.takesWord()) {
                String text = given.holder().text();
                String name = text.substring(0, text.length() - given.value().length());
                shown.put(given.holder(), name + of(flag.type(), given.value()));
            }
        }
        return words.stream()
                .map(word -> quoted(shown.getOrDefault(word, word.text())))
                .toList();
    }

    private void arguments(CommandSpec command, Scan scan, Map<Word, String> shown) {
        List<Word> words = scan.positionals();
        int dashes = words.size() - scan.wordsAfterDashes().size();
        int next = 0;
        ValueType<?> ofSetting = null;
        for (Argument<?> argument : command.arguments()) {
            ValueType<?> type = ofSetting == null ? argument.type() : ofSetting;
            for (int end = Math.min(words.size(), next + argument.takes(words.size() - next)); next < end; next++) {
                String word = words.get(next).text();
                boolean key = type.completes() == CompletionKind.KEY && next < dashes; // a program may follow it
                shown.put(words.get(next), key ? word : of(type, word));
                if (type.completes() == CompletionKind.SETTING) {
                    ofSetting = SettingName.of(word).map(SettingName::type).orElse(null);
                }
            }
        }
    }

    private String of(ValueType<?> type, String word) {
        Secrecy secrecy = type.secrecy();
        if (secrecy.equals(Secrecy.DATA)) {
            return word.matches(LENGTH) ? word : "(" + RawText.bytes(word).length + " bytes)";
        }
        if (secrecy.equals(Secrecy.LINES)) {
            return of(word);
        }
        if (secrecy.equals(Secrecy.LOGIN) || type.placeholder().equals("user")) {
            return Secrecy.LOGIN.shown(word);
        }
        if (type.completes() == CompletionKind.OPTION && word.contains("=")) {
            String[] option = word.split("=", 2);
            return option[0] + "=" + HarmlessOptions.value(option[0], option[1]);
        }
        boolean open = secrecy.equals(Secrecy.NONE) || secrecy.equals(Secrecy.ADDRESSES);
        return open && isHarmless(type, word) ? word : Secrecy.HIDDEN;
    }

    private static boolean isHarmless(ValueType<?> type, String word) {
        if (type.isPath() || LOCATIONS.contains(type.placeholder())) {
            return HarmlessText.isName(word);
        }
        boolean name = NAMES.contains(type.placeholder())
                || !type.choices().isEmpty()
                || Set.of(CompletionKind.KUBE_RESOURCE, CompletionKind.KUBE_OBJECT)
                        .contains(type.completes());
        return TEXTS.contains(type.placeholder())
                || (name
                        && Stream.of(word.split(","))
                                .allMatch(item -> HarmlessText.isName(item.replaceFirst("^[\\w.-]+=", ""))));
    }

    private static String quoted(String word) {
        return word.matches(LENGTH) ? word : Quoting.of(word);
    }
}
