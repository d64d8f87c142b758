package dev.quorate.change.step.host;

import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.HostQueries;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.kernel.plan.CheckStep;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.ProfileSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Checks that a host has the users and groups that the cluster file lists and that no step creates. */
public record CheckAccounts(Host host, List<Entry> entries) implements CheckStep {

    /** @param setting where the cluster file has it */
    record Entry(boolean group, String name, String setting) {}

    /** @param installs whether Quorate copies etcd to the hosts */
    public static Stage of(List<NodeLayout> members, boolean installs) {
        return Stage.whereAny(members, member -> {
            List<Entry> entries = needed(member.spec(), installs);
            return entries.isEmpty() || member.runtime().site().isLocal()
                    ? Optional.empty()
                    : Optional.of(new CheckAccounts(member.host(), entries));
        });
    }

    /** The user of the service is created after etcd is installed, and before users join the client group. */
    private static List<Entry> needed(ClusterSpec spec, boolean installs) {
        List<Entry> entries = new ArrayList<>();
        if (installs) {
            entries.add(new Entry(false, spec.etcd().owner().user(), "etcd.owner"));
            entries.add(new Entry(true, spec.etcd().owner().group(), "etcd.owner"));
        }
        for (String user : spec.profile().map(ProfileSpec::users).orElse(List.of())) {
            if (!user.equals(spec.service().account().user())) {
                entries.add(new Entry(false, user, "profile.users"));
            }
        }
        return entries.stream()
                .filter(entry -> !entry.name().matches("root|\\d+"))
                .toList();
    }

    @Override
    public StepLabel label() {
        return new StepLabel("check host", host.name());
    }

    @Override
    public StepState inspect() throws InterruptedException {
        HostFindings findings = new HostFindings();
        for (Entry entry : entries) {
            if (new HostQueries(host)
                    .entry(entry.group() ? "group" : "passwd", entry.name())
                    .isEmpty()) {
                String account = (entry.group() ? "group " : "user ") + entry.name();
                findings.fault(
                        account + " does not exist",
                        "create the %s, or change %s in the cluster file".formatted(account, entry.setting()));
            }
        }
        return findings.state("");
    }
}
