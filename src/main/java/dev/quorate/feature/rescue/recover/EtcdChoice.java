package dev.quorate.feature.rescue.recover;

import dev.quorate.adoption.HostInventory;
import dev.quorate.adoption.HostInventory.Entry;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.failure.Refusal;
import dev.quorate.diagnosis.evidence.UnknownCluster;
import dev.quorate.diagnosis.rules.Assessment;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.output.Quoting;
import dev.quorate.session.ConnectionFlags;
import dev.quorate.session.passphrase.SudoFlags;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Chooses which etcd {@code recover --hosts} is about if the host has several. The one that is found first stays chosen, unless it is
 * healthy or missing, and exactly one other is unwell.
 */
record EtcdChoice(Invocation outer, HostInventory inventory, Diagnoses diagnoses) {

    /** Diagnoses the cluster of another {@code recover} command. */
    @FunctionalInterface
    interface Diagnoses {
        Assessment of(String command) throws Exception;
    }

    /** An etcd with its diagnosis, and the command that gives it. */
    record Chosen(Entry etcd, String command, Assessment assessment) {}

    /** Empty if {@code first} stays chosen. */
    Optional<Chosen> insteadOf(Assessment first) throws Exception {
        List<Entry> others =
                first.evidence().site().runs().cluster().map(inventory::besides).orElse(List.of());
        if (others.isEmpty()) {
            return Optional.empty();
        }
        List<Chosen> checked = first.diagnosis().healthy() ? checked(others) : List.of();
        Optional<Chosen> chosen = onlyUnwell(checked);
        List<Entry> own = inventory.all().stream()
                .filter(entry -> !others.contains(entry))
                .toList();
        String about = chosen.map(Chosen::etcd)
                .or(() -> own.stream().findFirst())
                .map(Entry::described)
                .orElse("the etcd that does not run");
        outer.note("this report is about %s on %s".formatted(about, inventory.host()));
        if (chosen.isPresent()) {
            own.forEach(entry -> outer.note("the host also has %s, which is healthy".formatted(entry.described())));
        }
        others.stream()
                .filter(entry -> chosen.stream().noneMatch(each -> each.etcd().equals(entry)))
                .forEach(entry -> outer.note("the host also has " + state(entry, checked)));
        return chosen;
    }

    /**
     * For a host on which the usual search has failed.
     *
     * @throws OperatorException {@code failure} unless the host has pods of etcd
     */
    Chosen after(OperatorException failure) throws Exception {
        List<Entry> pods = inventory.all().stream()
                .filter(HostInventory.Pod.class::isInstance)
                .toList();
        if (pods.isEmpty()) {
            throw failure;
        }
        List<Chosen> checked = checked(pods);
        Optional<Chosen> chosen = onlyUnwell(checked)
                .or(() -> checked.stream().filter(_ -> pods.size() == 1).findFirst());
        if (chosen.isEmpty() || failure.failure().refusal() != Refusal.NO_ETCD) {
            pods.forEach(pod -> outer.note(inventory.host() + " has " + state(pod, checked)));
            throw failure.failure().refusal() != Refusal.NO_ETCD
                    ? failure
                    : OperatorException.of(
                            ExitCode.INVALID_INPUT,
                            "the etcd on %s runs in Kubernetes, which is reached with kubectl and not by SSH"
                                    .formatted(inventory.host()),
                            "with the kubeconfig of that Kubernetes, run: " + command(pods.getFirst()));
        }
        outer.note("this report is about %s on %s".formatted(chosen.get().etcd().described(), inventory.host()));
        return chosen.get();
    }

    private static Optional<Chosen> onlyUnwell(List<Chosen> checked) {
        List<Chosen> unwell = checked.stream()
                .filter(each -> !each.assessment().diagnosis().healthy())
                .toList();
        return unwell.stream().filter(_ -> unwell.size() == 1).findFirst();
    }

    /** Without those that cannot be diagnosed, whose own command says why. */
    private List<Chosen> checked(List<Entry> entries) throws Exception {
        List<Chosen> checked = new ArrayList<>();
        for (Entry entry : entries) {
            try {
                if (!(entry instanceof HostInventory.Pod pod) || pod.isReached()) {
                    checked.add(new Chosen(entry, command(entry), diagnoses.of(command(entry))));
                }
            } catch (OperatorException e) {
                outer.note("%s could not be checked: %s"
                        .formatted(entry.described(), e.failure().what()));
            }
        }
        return checked;
    }

    private String state(Entry entry, List<Chosen> checked) {
        String state = checked.stream()
                .filter(each -> each.etcd().equals(entry))
                .map(each -> each.assessment().diagnosis().healthy() ? "is healthy" : "is not healthy")
                .findFirst()
                .orElse("was not checked");
        return "%s, which %s; for that one, run: %s".formatted(entry.described(), state, command(entry));
    }

    /** It has no login for etcd, because the operator has meant that for one cluster. */
    private String command(Entry entry) {
        return switch (entry) {
            case HostInventory.Pod pod ->
                "recover --namespace %s --statefulset %s".formatted(pod.namespace(), pod.statefulSet());
            case HostInventory.OnHost found ->
                "recover --hosts " + Quoting.of(String.join(",", outer.get(UnknownCluster.HOSTS)))
                        + ConnectionFlags.flag("ssh-user", outer.get(UnknownCluster.SSH_USER))
                        + ConnectionFlags.flag("unit", Optional.of(found.unit()))
                        + String.join("", SudoFlags.given(outer));
        };
    }
}
