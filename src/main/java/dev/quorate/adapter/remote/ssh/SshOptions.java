package dev.quorate.adapter.remote.ssh;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The settings of {@code ssh_config(5)} that apply to one host, with their tokens not yet replaced.
 *
 * @param words by keyword in lower case; a command is one word
 * @param undecided the {@code Match} lines whose blocks were left out, because only OpenSSH can evaluate them
 */
record SshOptions(Map<String, List<String>> words, List<String> undecided) {

    /** Keywords whose value is the rest of the line. */
    static final Set<String> COMMANDS = Set.of("proxycommand", "knownhostscommand");

    /** Keywords whose values add up. Of all others, the first value counts. */
    static final Set<String> REPEATED = Set.of("identityfile", "certificatefile");

    List<String> all(String keyword) {
        return words.getOrDefault(keyword, List.of());
    }

    Optional<String> value(String keyword) {
        return all(keyword).stream().findFirst();
    }

    /** The value, unless it is {@code none}. */
    Optional<String> enabled(String keyword) {
        return value(keyword).filter(word -> !word.equalsIgnoreCase("none"));
    }

    /** Whether a setting has a value, in any spelling of it: {@code ssh -G} prints {@code false} for {@code no}. */
    boolean is(String keyword, String wanted) {
        return value(keyword)
                .map(word -> switch (word.toLowerCase(Locale.ROOT)) {
                    case "true" -> "yes";
                    case "false", "off" -> "no";
                    default -> word;
                })
                .filter(wanted::equalsIgnoreCase)
                .isPresent();
    }

    /** Whether a list of algorithms allows one. The list may replace the default, or change it by +, - or ^. */
    boolean allows(String keyword, String algorithm) {
        boolean byDefault = !algorithm.startsWith("ssh-rsa") && !algorithm.startsWith("ssh-dss");
        String list = value(keyword).orElse("+");
        boolean listed =
                HostPattern.anyMatches(List.of(list.replaceFirst("^[-+^]", "").split(",")), algorithm);
        if (list.startsWith("-")) {
            return byDefault && !listed;
        }
        return listed || (byDefault && (list.startsWith("+") || list.startsWith("^")));
    }

    /** Whether a list of algorithms allows one that keys of a type can sign with. */
    boolean allowsKey(String keyword, String type) {
        return KeyBlobs.algorithms(type).stream().anyMatch(algorithm -> allows(keyword, algorithm));
    }
}
