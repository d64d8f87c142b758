package dev.quorate.session.health;

import dev.quorate.adapter.etcd.Endpoint;
import java.util.List;

/** Whether the members of a cluster have the same data, according to their {@link MemberHashes}. */
public sealed interface HashVerdict {

    /** Every member was compared, and all have the same data. Also the verdict for a cluster of one member. */
    record Same() implements HashVerdict {}

    /**
     * At least two members have different data. Other members may not have been compared.
     *
     * @param revision a revision at which they differ
     * @param outvoted the members that differ from the majority; empty if there is no majority, or if it lacks writes
     */
    record Different(long revision, List<Endpoint> outvoted) implements HashVerdict {
        public Different {
            outvoted = List.copyOf(outvoted);
        }
    }

    /** No difference was found, but nothing is known about the data of {@code members}, which is never empty. */
    record NotCompared(List<UncomparedMember> members) implements HashVerdict {
        public NotCompared {
            members = List.copyOf(members);
        }

        /** For example {@code etcd3 (no hash within 25s)}. */
        public String text() {
            return UncomparedMember.text(members);
        }
    }
}
