package dev.quorate.model.spec.source;

import dev.quorate.base.files.TextFile;
import dev.quorate.model.spec.NodeSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Reads members from lines of {@code NAME ADDRESS [HOST]}, or of {@code ADDRESS NAME...} as in {@code /etc/hosts}. The lines of
 * a drawn or Markdown table, commas and semicolons count as spaces. Headings, separator lines and everything after {@code #}
 * are ignored. A table that begins with a header is a {@link HeadedTable}.
 */
public final class HostTable {

    private static final Pattern ADDRESS = Pattern.compile("[0-9]+(\\.[0-9]+){3}|[0-9A-Fa-f]*:[0-9A-Fa-f:.]*");

    private static final Pattern ADDRESS_LIKE = Pattern.compile("[0-9]+(\\.[0-9]+){3}([/:][0-9]+)?");
    private static final Pattern SEPARATORS = Pattern.compile("[\\s|,;]+");
    private static final Pattern QUOTED = Pattern.compile("^([\"'])(.*)\\1$");
    private static final Pattern DRAWN = Pattern.compile("[-+=:]+");

    /** The key type that follows an address in {@code known_hosts}. */
    private static final Pattern KEY_TYPE = Pattern.compile("(ssh|ecdsa|sk)-[a-z].*");

    /** Words that come before an address in other files: resolv.conf, interfaces, ntp.conf, sshd_config. */
    private static final Set<String> KEYWORDS = Set.of(
            "nameserver",
            "search",
            "domain",
            "options",
            "server",
            "pool",
            "peer",
            "address",
            "netmask",
            "gateway",
            "broadcast",
            "network",
            "dns-nameservers",
            "host",
            "hostname",
            "listenaddress",
            "listen",
            "bind",
            "bind-address",
            "ip",
            "from",
            "to",
            "via",
            "inet",
            "inet6",
            "subnet",
            "range",
            "router",
            "source",
            "sysname",
            "ntp",
            "dns",
            "proxyjump");

    /** How many lines are searched for a header. Those above it, such as a title, are ignored. */
    private static final int MAX_ABOVE_HEADER = 50;

    private HostTable() {}

    public static Imported parse(String text) {
        List<NodeSpec> members = new ArrayList<>();
        List<String> mistakes = new ArrayList<>();
        List<String> dropped = new ArrayList<>();
        List<String> lines = TextFile.withoutInvisible(text).lines().toList();
        for (int index = 0; index < lines.size(); index++) {
            boolean above = members.isEmpty() && index < MAX_ABOVE_HEADER;
            Optional<HeadedTable> table = above ? HeadedTable.under(lines.get(index)) : Optional.empty();
            if (table.isPresent() && !isMember(lines.get(index)) && !isHeaderOfHosts(lines, index)) {
                Imported headed = table.get().read(lines, index);
                if (!headed.members().isEmpty() || !hasHeaderBelow(lines, index)) {
                    return ValidMembers.of(headed);
                }
            }
            take(lines.get(index), index + 1, members, mistakes, dropped);
        }
        return ValidMembers.of(new Imported(members, mistakes, swapped(members), dropped));
    }

    private static boolean isMember(String line) {
        List<NodeSpec> members = new ArrayList<>();
        take(line, 1, members, new ArrayList<>(), new ArrayList<>());
        return !members.isEmpty();
    }

    /** Whether the line at {@code index} is a title that only looks like a header. */
    private static boolean hasHeaderBelow(List<String> lines, int index) {
        return lines.stream()
                .limit(MAX_ABOVE_HEADER)
                .skip(index + 1L)
                .anyMatch(line -> HeadedTable.under(line).isPresent());
    }

    /** Whether it is {@code IP HOSTNAME} above lines of {@code /etc/hosts}, which can have any number of names. */
    private static boolean isHeaderOfHosts(List<String> lines, int index) {
        return words(lines.get(index)).stream()
                        .map(TableHeading::of)
                        .toList()
                        .equals(List.of(TableHeading.ADDRESS, TableHeading.HOST))
                && TableCells.of(lines.get(index)).separator() == ' ';
    }

    /** Adds the member in a line of a table without a header, or else why there is none. */
    static void take(String line, int number, List<NodeSpec> members, List<String> mistakes, List<String> dropped) {
        List<String> words = words(line);
        if (words.isEmpty() || isHeading(words)) {
            return;
        }
        if (isOfThisMachine(words)) {
            mistakes.add(
                    "line " + number + " was skipped: " + words.getFirst() + " does not identify a single remote host");
            return;
        }
        Optional<NodeSpec> member = beginsWithAddress(words) ? named(words) : member(words);
        member.ifPresentOrElse(
                members::add,
                () -> mistakes.add("line " + number + " does not have the form \"NAME ADDRESS [HOST]\": "
                        + ValidMembers.shortened(line.strip())));
        if (member.isEmpty() && namesHost(words)) {
            dropped.add(mistakes.getLast());
        }
    }

    /** Whether the words were probably meant as a member, and are neither prose nor a line of another kind of file. */
    static boolean namesHost(List<String> words) {
        return words.stream().anyMatch(word -> ADDRESS_LIKE.matcher(word).matches() || TableColumns.isIpAddress(word))
                && !KEYWORDS.contains(words.getFirst().toLowerCase(Locale.ROOT))
                && words.stream().noneMatch(KEY_TYPE.asMatchPredicate());
    }

    /** A warning if the second column has a public address and the third a private one. */
    private static List<String> swapped(List<NodeSpec> members) {
        return members.stream()
                .filter(member ->
                        TableColumns.isIpAddress(member.address()) && !TableColumns.isPrivate(member.address()))
                .filter(member -> TableColumns.isPrivate(member.sshHost()))
                .limit(1)
                .map(member ->
                        "Warning: %s will listen on %s, not on the private address %s; to change that, add the header name,public_ip,private_ip"
                                .formatted(member.name(), member.address(), member.sshHost()))
                .toList();
    }

    static List<String> words(String line) {
        int comment = line.indexOf('#');
        String kept = comment < 0 ? line : line.substring(0, comment);
        return SEPARATORS
                .splitAsStream(kept)
                .map(word -> QUOTED.matcher(word).replaceAll("$2"))
                .map(ValidMembers::withoutMask)
                .filter(word -> !word.isEmpty() && !DRAWN.matcher(word).matches())
                .toList();
    }

    private static boolean isHeading(List<String> words) {
        return words.size() >= 2
                && words.get(0).equalsIgnoreCase("name")
                && words.stream().skip(1).noneMatch(word -> word.matches(".*\\d.*"));
    }

    private static boolean beginsWithAddress(List<String> words) {
        return words.size() >= 2
                && ADDRESS.matcher(words.getFirst()).matches()
                && !ADDRESS.matcher(words.get(1)).matches();
    }

    /** Whether a line has a loopback, multicast or similar address, as some lines of every {@code /etc/hosts} do. */
    private static boolean isOfThisMachine(List<String> words) {
        String first = words.getFirst();
        return beginsWithAddress(words)
                && first.matches("127\\..*|::1|(?i)f[ef]0[0-9a-f]::.*|255\\.255\\..*|0\\.0\\.0\\.0|::");
    }

    /** The first name without a dot is the member's name. Names with a dot are its DNS names. */
    private static Optional<NodeSpec> named(List<String> words) {
        List<String> names = words.subList(1, words.size());
        boolean key = KEY_TYPE.matcher(names.getFirst()).matches();
        if (key || !names.stream().allMatch(ValidMembers::isName) || !ValidMembers.isAddress(words.getFirst())) {
            return Optional.empty();
        }
        String name =
                names.stream().filter(each -> each.indexOf('.') < 0).findFirst().orElse(names.getFirst());
        List<String> full = names.stream().filter(each -> each.indexOf('.') > 0).toList();
        return Optional.of(NodeSpec.of(name, words.getFirst()).withNames(full));
    }

    private static Optional<NodeSpec> member(List<String> words) {
        if (words.size() < 2 || words.size() > 3) {
            return Optional.empty();
        }
        boolean sound = ValidMembers.isName(words.get(0))
                && !KEYWORDS.contains(words.get(0).toLowerCase(Locale.ROOT))
                && isFullAddress(words.get(1))
                && (words.size() == 2 || ValidMembers.isHost(words.get(2)));
        Optional<String> host = words.size() == 3 ? Optional.of(words.get(2)) : Optional.empty();
        return sound ? Optional.of(NodeSpec.of(words.get(0), words.get(1)).withHost(host)) : Optional.empty();
    }

    /** Whether {@code text} is an address with a dot or a colon. A word without either is more likely prose. */
    static boolean isFullAddress(String text) {
        return ValidMembers.isAddress(text) && text.matches(".*[.:].*");
    }

    /**
     * Parses a member written as {@code name=address} or {@code name=address@host}.
     *
     * @return empty if {@code text} is neither
     */
    public static Optional<NodeSpec> member(String text) {
        int equals = text.indexOf('=');
        if (equals <= 0 || equals == text.length() - 1) {
            return Optional.empty();
        }
        String rest = text.substring(equals + 1);
        int at = rest.indexOf('@');
        String address = at < 0 ? rest : rest.substring(0, at);
        Optional<String> host = at < 0 ? Optional.empty() : Optional.of(rest.substring(at + 1));
        boolean sound = ValidMembers.isName(text.substring(0, equals))
                && ValidMembers.isAddress(address)
                && address.matches(".*[.:\\d].*")
                && host.filter(each -> !ValidMembers.isHost(each)).isEmpty();
        return sound
                ? Optional.of(NodeSpec.of(text.substring(0, equals), address).withHost(host))
                : Optional.empty();
    }
}
