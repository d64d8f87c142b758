package dev.quorate.kernel.guard;

/** What a change can damage, which decides how it must be confirmed. */
public sealed interface Risk {

    /** What will happen, as a statement: {@code the data of 3 members will be deleted}. */
    String consequence();

    /** Service may be interrupted, but no data is lost. The operator answers {@code yes}. */
    record Disruption(String consequence) implements Risk {
        /** The plan says it all, so this is not printed below it. */
        public static final Disruption AS_SHOWN = new Disruption("the hosts will be changed as shown");
    }

    /**
     * Data or members may be lost. The operator must type the name of the cluster or member.
     *
     * @param name of the cluster or the member
     */
    record Loss(String consequence, String name) implements Risk {}
}
