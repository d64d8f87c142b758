package dev.quorate.cluster.node;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.model.spec.ClusterSpec;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What the system that runs members keeps for itself, and how the operator gets it done there.
 *
 * @param noun what a member is, for messages: {@code static pod}
 * @param machine the placeholder for a machine in commands: {@code NODE}
 * @param reserved the tasks that Quorate refuses
 */
public record MemberOwner(String noun, String machine, Issuer issuer, Map<OwnerTask, Reservation> reserved) {

    /** Who issues and renews the certificates of members. */
    public enum Issuer {
        QUORATE,
        /** kubeadm, on control-plane nodes. Quorate runs it to renew them. */
        KUBEADM,
        /** k3s or RKE2, which renew them when they start. */
        RANCHER,
        /** Only the owner, by means that Quorate does not know. */
        OWNER;

        /** The name of the client certificate that it keeps beside its CA on each host, without the ending. */
        public Optional<String> client() {
            return switch (this) {
                case KUBEADM -> Optional.of("healthcheck-client");
                case RANCHER -> Optional.of("client");
                case QUORATE, OWNER -> Optional.empty();
            };
        }
    }

    /**
     * The error for a refused task. The reason may contain the placeholder {@code {cluster}}, and the procedure {@code {adopt}} for
     * {@link #adoptAgain}. Both may contain {@code {noun}}, and those that the caller of {@link #require} fills in.
     *
     * @param procedure what the operator does instead
     */
    public record Reservation(String reason, String procedure) {

        public static final Reservation NO_START_IN_PLACE = new Reservation(
                "--in-place requires a member that runs under systemd and is not excluded by --without",
                "run the command without --in-place");

        public static final Reservation NO_HOST_FOR_SNAPSHOTS = new Reservation(
                "member {member} of {cluster} is a {noun}, so it has no host that can keep snapshots",
                "specify a local directory");

        /** For a change that the owner makes, after which the cluster must be adopted again. */
        public static Reservation byOwner(String consequence, String procedure) {
            return new Reservation(
                    "the members of {cluster} are {noun}s, so " + consequence, procedure + "; then run '{adopt}'");
        }
    }

    /** For members that Quorate creates. */
    public static MemberOwner none(String noun, Map<OwnerTask, Reservation> impossible) {
        return new MemberOwner(noun, "HOST", Issuer.QUORATE, impossible);
    }

    public static MemberOwner of(ClusterSpec cluster) {
        return MemberRuntime.of(cluster).owner();
    }

    public boolean allows(OwnerTask task) {
        return !reserved.containsKey(task);
    }

    /**
     * Why a command is refused for such members, if it is. A command for hosts is taken to mean those of the members.
     *
     * @param line a command with any arguments and flags, without the name of the program: {@code recover auth prod}
     */
    public Optional<String> refusal(String line) {
        return refusedTask(line)
                .map(task -> fill(reservation(task).reason(), Map.of("cluster", "the cluster", "member", "a member")));
    }

    Optional<OwnerTask> refusedTask(String line) {
        return Stream.of(OwnerTask.values())
                .filter(task -> !allows(task) && task.isNeededBy(line))
                .findFirst();
    }

    /** @throws OperatorException if {@code task} is refused for the members of {@code cluster} */
    public static void require(OwnerTask task, ClusterSpec cluster) {
        require(task, cluster, Map.of());
    }

    /** @param values for the placeholders of the {@link Reservation} that only the caller knows */
    public static void require(OwnerTask task, ClusterSpec cluster, Map<String, String> values) {
        MemberOwner owner = of(cluster);
        if (!owner.allows(task)) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    owner.fill(owner.reservation(task).reason().replace("{cluster}", cluster.name()), values),
                    owner.fill(procedure(task, cluster), values));
        }
    }

    /** How the operator gets {@code task} done, which must be reserved. */
    public static String procedure(OwnerTask task, ClusterSpec cluster) {
        return of(cluster).procedure(task, adoptAgain(cluster));
    }

    String procedure(OwnerTask task, String adoptAgain) {
        return reservation(task).procedure().replace("{adopt}", adoptAgain);
    }

    private Reservation reservation(OwnerTask task) {
        return Objects.requireNonNull(reserved.get(task));
    }

    private String fill(String template, Map<String, String> values) {
        String text = template.replace("{noun}", noun);
        for (Map.Entry<String, String> value : values.entrySet()) {
            text = text.replace("{" + value.getKey() + "}", value.getValue());
        }
        return text;
    }

    /** The command that writes the file of {@code cluster} again after its owner has changed the members. */
    public static String adoptAgain(ClusterSpec cluster) {
        return "cluster adopt %s%s --force"
                .formatted(cluster.name(), MemberRuntime.of(cluster).site().adoptionFlags(cluster));
    }
}
