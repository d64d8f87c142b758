package dev.quorate.feature.admin.member;

import dev.quorate.adapter.etcd.Member;
import dev.quorate.session.Connections;
import dev.quorate.session.NamedMembers;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Finds members by name, or by ID as in etcdctl. */
record MemberFinder(Connections connections) {

    /** Number of digits in a complete ID. Such an ID is not looked up first, so that an unknown one gives etcd's own error. */
    private static final int DIGITS_OF_AN_ID = 16;

    /** The ID of the member with the name {@code word}, else {@code word} itself as a hexadecimal ID. */
    long find(String word) {
        OptionalLong id = hexadecimal(word);
        if (id.isPresent() && word.length() >= DIGITS_OF_AN_ID) {
            return id.getAsLong();
        }
        List<Member> members = connections.client().membership().list(false).members();
        Optional<Member> found = NamedMembers.find(word, members);
        return found.isPresent() ? found.get().id() : id.orElseThrow(() -> NamedMembers.unknown(word, members));
    }

    private static OptionalLong hexadecimal(String word) {
        try {
            return OptionalLong.of(Long.parseUnsignedLong(word, 16));
        } catch (NumberFormatException e) {
            return OptionalLong.empty();
        }
    }
}
