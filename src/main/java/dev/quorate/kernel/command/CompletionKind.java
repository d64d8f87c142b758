package dev.quorate.kernel.command;

/** What an argument or flag names, so that completion can propose values. */
public enum CompletionKind {
    NOTHING,
    CHOICE,
    KEY,
    /** The present value of the key before it. */
    VALUE,
    MEMBER,
    ENDPOINT,
    CONTEXT,
    CLUSTER,
    LEASE,
    REVISION,
    USER,
    ROLE,
    FILE,
    DIRECTORY,
    HOST,
    /** Hosts with commas between them, or {@code all}. */
    HOSTS,
    /** An option of etcd, followed by = and its value. */
    OPTION,
    CONDITION,
    CERTIFICATE,
    SNAPSHOT,
    SETTING,
    RUNBOOK,
    KUBE_RESOURCE,
    KUBE_OBJECT,
    KUBE_NAMESPACE,
    COMMAND
}
