package dev.quorate.adoption;

import dev.quorate.adapter.etcd.Member;
import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.adoption.HostAdopter.Installed;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.model.spec.NodeSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** Examines hosts whose members have the same name. They may be one machine under two addresses, or separate clusters. */
final class DistinctMachines {

    private DistinctMachines() {}

    /**
     * {@code found} with each machine once.
     *
     * @throws OperatorException if two clusters that have served use one name, because advice could then mean the wrong one
     */
    static List<Installed> of(List<Installed> found, Function<NodeSpec, Host> hosts) throws InterruptedException {
        List<Installed> machines = new ArrayList<>();
        for (Installed one : found) {
            boolean known = false;
            for (Installed other : machines) {
                if (other.name().equals(one.name())) {
                    known |= bootId(hosts.apply(one.reached())).equals(bootId(hosts.apply(other.reached())));
                    requireOneCluster(other, one, known);
                }
            }
            if (!known) {
                machines.add(one);
            }
        }
        return machines;
    }

    private static void requireOneCluster(Installed first, Installed later, boolean sameMachine) {
        // A member that was removed has only the others in its list.
        boolean twins = first.hasAlwaysBeenAlone()
                || (Member.areTwins(first.listed(), later.listed())
                        && Stream.of(first, later)
                                .allMatch(each -> each.hasIdOf(each.listed().getFirst())));
        if (!sameMachine && first.hasServed() && later.hasServed() && (twins || !first.sharesClusterWith(later))) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    "%s and %s each have a member named \"%s\", so they may be separate clusters with different keys"
                            .formatted(
                                    first.reached().address(), later.reached().address(), first.name()),
                    (first.name().equals("default")
                                    ? "that is etcd's default name, so if their settings were overwritten or are not read, restore them; "
                                    : "")
                            + "specify one of these hosts at a time; to form one cluster, keep the data of one, and add the others as new members, each with its own name and peer URL");
        }
    }

    /** Cloned machines can have the same host name and machine ID. */
    private static String bootId(Host host) throws InterruptedException {
        return host.run(ShellCommand.reads("cat", "/proc/sys/kernel/random/boot_id"))
                .orThrow()
                .text();
    }
}
