package dev.quorate.diagnosis.prompt;

/** What the prompt shows of a cluster: its health, or why the health is not known. */
public sealed interface SeenHealth permits ClusterHealth, SeenHealth.Silent, SeenHealth.LogIn, SeenHealth.NotPermitted {

    /** No endpoint answers, so that not even the members are known. */
    record Silent() implements SeenHealth {}

    /** Authentication is on, and nobody has logged in yet. */
    record LogIn() implements SeenHealth {}

    /** The user is logged in but lacks the permission. */
    record NotPermitted(String user) implements SeenHealth {}
}
