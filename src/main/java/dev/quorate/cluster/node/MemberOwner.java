package dev.quorate.cluster.node;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.model.spec.ClusterSpec;
import java.util.Map;
import java.util.Objects;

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
        /** Only the owner, by means that Quorate does not know. */
        OWNER
    }

    /**
     * @param reason continues "the members are containers, "
     * @param procedure what the operator does instead
     * @param changesCluster whether the cluster must be adopted again after that
     */
    public record Reservation(String reason, String procedure, boolean changesCluster) {}

    /** For members that Quorate may create and change in every way. */
    public static MemberOwner none(String noun) {
        return new MemberOwner(noun, "HOST", Issuer.QUORATE, Map.of());
    }

    public static MemberOwner of(ClusterSpec cluster) {
        return MemberRuntime.of(cluster).owner();
    }

    public boolean allows(OwnerTask task) {
        return !reserved.containsKey(task);
    }

    /** @throws OperatorException if {@code task} is reserved to the owner of the members of {@code cluster} */
    public static void require(OwnerTask task, ClusterSpec cluster) {
        MemberOwner owner = of(cluster);
        Reservation reservation = owner.reserved.get(task);
        if (reservation != null) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    "the members of %s are %ss, %s".formatted(cluster.name(), owner.noun, reservation.reason()),
                    procedure(task, cluster));
        }
    }

    /** How the operator gets {@code task} done, which must be reserved. */
    public static String procedure(OwnerTask task, ClusterSpec cluster) {
        Reservation reservation = Objects.requireNonNull(of(cluster).reserved.get(task));
        return "%s%s run '%s'"
                .formatted(reservation.procedure(), reservation.changesCluster() ? "; then" : "", adoptAgain(cluster));
    }

    /** The command that writes the file of {@code cluster} again after its owner has changed the members. */
    public static String adoptAgain(ClusterSpec cluster) {
        return "cluster adopt %s%s --force"
                .formatted(cluster.name(), MemberRuntime.of(cluster).adoptionFlags(cluster));
    }
}
