package dev.quorate.cluster.node;

import java.util.List;

/** Facts whose words a test chooses. */
public final class SampleFacts {

    private SampleFacts() {}

    /** @param details what was found, the remedy and the command, as far as it has them */
    public static HostFact of(HostFact.Kind kind, String... details) {
        return new HostFact(kind, "", List.of(details));
    }
}
