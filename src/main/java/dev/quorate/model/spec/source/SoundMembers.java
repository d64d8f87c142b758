package dev.quorate.model.spec.source;

import dev.quorate.base.failure.Excerpt;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.model.spec.file.MemberAddress;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.regex.Pattern;

/** Keeps the imported members that can be members of a cluster, and reports why the others cannot. */
final class SoundMembers {

    private static final int LONGEST = 60;
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,252}");
    private static final Pattern HOST = Pattern.compile("[A-Za-z0-9:][A-Za-z0-9_.:%-]*");
    private static final Pattern NUMBERS = Pattern.compile("[0-9.]*\\.[0-9]+|[0-9.]+");

    private final List<NodeSpec> members = new ArrayList<>();
    private final List<String> mistakes = new ArrayList<>();
    private final Set<String> names = new HashSet<>();
    private final Set<String> addresses = new HashSet<>();

    private SoundMembers() {}

    static Imported of(Imported imported) {
        SoundMembers sound = new SoundMembers();
        sound.mistakes.addAll(imported.mistakes());
        imported.members().forEach(sound::add);
        return new Imported(sound.members, sound.mistakes, imported.notes());
    }

    private void add(NodeSpec member) {
        Optional<String> flaw = flaw(member);
        if (flaw.isPresent()) {
            mistakes.add(shortened(member.name()) + " was left out: " + flaw.get());
        } else if (!names.add(member.name())) {
            mistakes.add(member.name() + " is listed twice: the first was used, " + member.address() + " was left out");
        } else if (!addresses.add(new MemberAddress(member.address()).canonical())) {
            mistakes.add(member.name() + " was left out: another has its address " + member.address());
        } else {
            members.add(member);
        }
    }

    private static Optional<String> flaw(NodeSpec member) {
        if (!isName(member.name())) {
            return Optional.of("it cannot name a member");
        }
        if (!isAddress(member.address())) {
            return Optional.of("\"" + shortened(member.address()) + "\" is not an address");
        }
        return member.host()
                .filter(host -> !isHost(host))
                .map(host -> "\"" + shortened(host) + "\" is not a host to connect to");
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
        return Excerpt.of(text, LONGEST);
    }
}
