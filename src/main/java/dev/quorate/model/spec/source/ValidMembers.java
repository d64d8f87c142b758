package dev.quorate.model.spec.source;

import dev.quorate.base.failure.Excerpt;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.model.spec.file.MemberAddress;
import java.math.BigInteger;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Keeps the imported members that can be members of a cluster, and reports why the others cannot. */
final class ValidMembers {

    private static final int MAX_LENGTH = 60;
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,252}");
    private static final Pattern HOST = Pattern.compile("[A-Za-z0-9:][A-Za-z0-9_.:%-]*");
    private static final Pattern MASKED = Pattern.compile("([0-9A-Fa-f:.]{2,45})/(\\d{1,3})");
    private static final Pattern NUMBERS = Pattern.compile("[0-9.]*\\.[0-9]+|[0-9.]+");

    private final List<NodeSpec> members = new ArrayList<>();
    private final List<String> mistakes = new ArrayList<>();
    private final List<String> dropped = new ArrayList<>();
    private final Map<String, String> names = new HashMap<>();
    private final Set<String> addresses = new HashSet<>();

    private ValidMembers() {}

    static Imported of(Imported imported) {
        ValidMembers sound = new ValidMembers();
        sound.mistakes.addAll(imported.mistakes());
        sound.dropped.addAll(imported.dropped());
        imported.members().forEach(member -> sound.add(member.withAddress(withoutMask(member.address()))));
        return new Imported(sound.members, sound.mistakes, imported.notes(), sound.dropped);
    }

    private void add(NodeSpec member) {
        Optional<String> flaw = flaw(member);
        if (flaw.isPresent()) {
            drop(shortened(member.name()) + " was skipped: " + flaw.get());
            return;
        }
        String first = names.putIfAbsent(member.name(), member.address());
        if (first != null) {
            String text = member.name() + " is listed twice; the first entry was used, and the entry with "
                    + member.address() + " was skipped";
            // A repeated row, or the IPv6 address of the same host, is not another member.
            if (first.equals(member.address())
                    || first.contains(":") != member.address().contains(":")) {
                mistakes.add(text);
            } else {
                drop(text);
            }
        } else if (!addresses.add(new MemberAddress(member.address()).canonical())) {
            drop(member.name() + " was skipped: another member has the same address " + member.address());
        } else {
            members.add(member);
        }
    }

    private void drop(String mistake) {
        mistakes.add(mistake);
        dropped.add(mistake);
    }

    /** The address in {@code 10.0.0.1/24}. Any other text, and the address of a whole network, is returned unchanged. */
    static String withoutMask(String text) {
        Matcher masked = MASKED.matcher(text);
        if (!masked.matches() || !TableColumns.isIpAddress(masked.group(1))) {
            return text;
        }
        byte[] address = InetAddress.ofLiteral(masked.group(1)).getAddress();
        int hostBits = address.length * Byte.SIZE - Integer.parseInt(masked.group(2));
        int lowest = new BigInteger(1, address).getLowestSetBit();
        return hostBits >= 0 && lowest >= 0 && (hostBits <= 1 || lowest < hostBits) ? masked.group(1) : text;
    }

    private static Optional<String> flaw(NodeSpec member) {
        if (!isName(member.name())) {
            return Optional.of("this is not a valid member name");
        }
        if (!isAddress(member.address())) {
            return Optional.of("\"" + shortened(member.address()) + "\" is not a valid address");
        }
        return member.host()
                .filter(host -> !isHost(host))
                .map(host -> "\"" + shortened(host) + "\" is not a valid SSH host");
    }

    /** Whether {@code text} can be the name of a member. An IP address cannot. */
    static boolean isName(String text) {
        return NAME.matcher(text).matches() && !NUMBERS.matcher(text).matches();
    }

    static boolean isAddress(String text) {
        return new MemberAddress(text).flaw().isEmpty();
    }

    static boolean isHost(String text) {
        return HOST.matcher(text).matches();
    }

    static OptionalInt port(String text) {
        int port = text.matches("\\d{1,5}") ? Integer.parseInt(text) : 0;
        return port >= 1 && port <= 65_535 ? OptionalInt.of(port) : OptionalInt.empty();
    }

    static String shortened(String text) {
        return Excerpt.of(text, MAX_LENGTH);
    }
}
