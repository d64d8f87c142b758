package dev.quorate.cluster.advice;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Something that Quorate cannot check, and that a person must confirm before an action. */
public record Precondition(Kind kind, List<String> members) {
    public Precondition {
        members = List.copyOf(members);
    }

    /** What must be confirmed. The names are stable, because they appear in JSON. */
    public enum Kind {
        HOSTS_GONE("the hosts of {members} are permanently lost", "Are the hosts of {members} permanently lost?", null),
        VOLUMES_GONE(
                "the volume of {members} is permanently lost", "Is the volume of {members} permanently lost?", null),
        LOG_GONE(
                "the write-ahead log of {members} is permanently lost",
                "Is the write-ahead log of {members} permanently lost?",
                Action.MOUNT_LOG),
        MEMBER_GONE("{members} will never be started again", "Will {members} stay off permanently?", Action.START_ETCD),
        JOIN_GIVEN_UP("{members} cannot be made to join now", "Go on without {members}?", null),
        MEMBER_WANTED("{members} should be in the cluster", "Should {members} be in the cluster?", null),
        MEMBER_UNWANTED("you no longer want {members} in the cluster", "Remove {members} from the cluster?", null),
        DATA_UNUSABLE(
                "the data of {members} is lost or unusable (etcd then logs, for example, \"has already been bootstrapped\" or \"cluster ID mismatch\")",
                "Is the data of {members} lost or unusable?",
                Action.START_ETCD),
        DATA_WANTED(
                "{members} has the data that the cluster should keep",
                "Does {members} have the data that the cluster should keep?",
                null),
        RESTORE_WANTED(
                "the members' current data is lost or no longer wanted", "Give up the members' current data?", null),
        RUN_BY_K3S("k3s or RKE2 runs the members", "Does k3s or RKE2 run the members?", null),
        RUN_BY_TALOS(
                "Talos runs the members without Omni (which refuses these steps)",
                "Does Talos run the members, without Omni?",
                null),
        PASSWORD_LOST("the root password is lost", "Is the root password lost?", null),
        DELETED_BY_MISTAKE("the deletion was a mistake", "Was the deletion a mistake?", null),
        RESET_BY_MISTAKE(
                "nobody has restored or reset the cluster on purpose",
                "Was the data reset or replaced by accident?",
                null),
        RESET_ON_PURPOSE("the data was reset on purpose", "Was the data reset on purpose?", null),
        CREATION_INTERRUPTED(
                "the data was left by an interrupted cluster up",
                "Was the data left by an interrupted cluster up?",
                null),
        NEVER_USED(
                "the cluster is new, and has never had keys", "Is this a new cluster that has never had keys?", null),
        USED_BEFORE("the cluster has had keys", "Has the cluster had keys before?", null),
        RECOVERY_WANTED("you still want the recovery", "Continue the recovery?", null),
        RECOVERY_UNWANTED("you no longer want the recovery", "Abort the recovery?", null),
        HTTP_CLIENTS("a client uses HTTP instead of gRPC", "Does a client use HTTP instead of gRPC?", null),
        DATA_MUST_LAST("the data is meant to be permanent", "Is the data meant to be permanent?", null),
        RESTART_FAILED("writes still hang after that restart", "Do writes still hang after that restart?", null),
        CAUSE_FIXED("the cause of its failure is fixed", "Is the cause of the failure fixed?", null);

        private final String text;
        private final String question;
        private final @Nullable Action otherwise;

        Kind(String text, String question, @Nullable Action otherwise) {
            this.text = text;
            this.question = question;
            this.otherwise = otherwise;
        }

        public String id() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }

        String text() {
            return text;
        }

        String question() {
            return question;
        }

        /** The action that loses nothing and helps if the precondition is false. For lost machines, the runtime supplies it. */
        public Optional<Action> otherwise() {
            return Optional.ofNullable(otherwise);
        }
    }
}
