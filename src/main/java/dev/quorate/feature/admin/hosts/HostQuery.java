package dev.quorate.feature.admin.hosts;

import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Recognises the few commands that certainly only read. Any other command may change something, whatever its name, and needs
 * confirmation.
 */
final class HostQuery {

    /** Characters that make a shell do more than run one program. */
    private static final Pattern SHELL = Pattern.compile("[;&|<>`$(){}\\n\\\\]");

    private static final Pattern QUOTES = Pattern.compile("['\"]");

    /** Flags of {@code ss} that close sockets or write a file, also combined with other flags or abbreviated. */
    private static final Pattern CHANGING_SOCKETS = Pattern.compile("-[^-]*[KD].*|--(k|di).*");

    private static final Set<String> PROGRAMS = Set.of(
            "cat",
            "df",
            "du",
            "free",
            "getent",
            "grep",
            "head",
            "id",
            "ls",
            "lsblk",
            "nproc",
            "ps",
            "pwd",
            "readlink",
            "sha256sum",
            "ss",
            "stat",
            "tail",
            "test",
            "true",
            "uname",
            "uptime",
            "wc",
            "who",
            "whoami");
    private static final Set<String> ALONE = Set.of("date", "hostname", "nproc", "env", "mount");
    private static final Set<String> SYSTEMCTL =
            Set.of("status", "show", "cat", "is-active", "is-enabled", "is-failed", "list-units", "list-timers");

    private HostQuery() {}

    static boolean only(List<String> command) {
        if (command.size() == 1) {
            return !SHELL.matcher(command.getFirst()).find()
                    && onlyInspects(List.of(command.getFirst().strip().split("\\s+")));
        }
        return onlyInspects(command);
    }

    private static boolean onlyInspects(List<String> words) {
        String program = words.getFirst();
        if (PROGRAMS.contains(program)) {
            return !program.equals("ss") || words.stream().noneMatch(HostQuery::changesSockets);
        }
        if (ALONE.contains(program)) {
            return words.size() == 1;
        }
        return program.equals("systemctl") && words.size() > 1 && SYSTEMCTL.contains(words.get(1));
    }

    private static boolean changesSockets(String word) {
        String unquoted = QUOTES.matcher(word).replaceAll("");
        return CHANGING_SOCKETS.matcher(unquoted).matches();
    }
}
