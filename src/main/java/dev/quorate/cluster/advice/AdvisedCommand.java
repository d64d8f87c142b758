package dev.quorate.cluster.advice;

import java.util.function.UnaryOperator;

/**
 * The command of an {@link Action}.
 *
 * @param words its name and its arguments
 * @param scope how it is told which cluster is meant; those words follow the arguments
 * @param flags what follows them, with a space before it; they stay last, because they may end with {@code --} and an argument
 * @param usesHosts whether it logs in to hosts, and so has the flags for sudo
 */
record AdvisedCommand(String words, Scope scope, String flags, boolean usesHosts) {

    /** How a command is told which cluster is meant. */
    enum Scope {
        NONE,
        /** By its name, so the cluster must have a cluster file. */
        CLUSTER_FILE,
        /** By a context or by endpoints. */
        CONTEXT,
        /** By its name if it has a cluster file, else by its endpoints. */
        EITHER
    }

    static AdvisedCommand plain(String words) {
        return new AdvisedCommand(words, Scope.NONE, "", false);
    }

    static AdvisedCommand onCluster(String words) {
        return new AdvisedCommand(words, Scope.CLUSTER_FILE, "", true);
    }

    static AdvisedCommand inContext(String words) {
        return new AdvisedCommand(words, Scope.CONTEXT, "", false);
    }

    static AdvisedCommand onEither(String words) {
        return new AdvisedCommand(words, Scope.EITHER, "", true);
    }

    AdvisedCommand and(String more) {
        return new AdvisedCommand(words, scope, more, usesHosts);
    }

    AdvisedCommand onHosts() {
        return new AdvisedCommand(words, scope, flags, true);
    }

    /** The same command with {@code fill} applied to its words and its flags. */
    AdvisedCommand filled(UnaryOperator<String> fill) {
        return new AdvisedCommand(fill.apply(words), scope, fill.apply(flags), usesHosts);
    }

    /** Whether an argument supplies even the name of the command. */
    boolean isFreeText() {
        return words.startsWith("{");
    }

    boolean repeats(AdvisedCommand other) {
        return scope == other.scope && (words + flags).equals(other.words + other.flags);
    }
}
