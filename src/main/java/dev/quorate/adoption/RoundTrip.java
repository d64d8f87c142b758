package dev.quorate.adoption;

import dev.quorate.adapter.remote.Host;
import dev.quorate.base.concurrent.ParallelWork;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.kernel.plan.Change;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.spec.ClusterAuthority;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.MemberOverrides;
import dev.quorate.model.spec.MemberSettings.State;
import dev.quorate.model.spec.NodeSpec;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Compares an adopted specification with the hosts it came from, in the same way as {@code cluster drift} will. A member whose
 * files it does not reproduce is marked as not managed.
 *
 * @param members in the order of the specification's members
 * @param hosts the host of each of them
 */
record RoundTrip(List<FoundMember> members, List<Host> hosts) {
    Adoption check(Adoption adoption) throws InterruptedException {
        ClusterSpec spec = adoption.spec();
        if (spec.service().hasPods()) {
            return adoption;
        }
        List<NodeSpec> checked = new ArrayList<>();
        List<String> remarks = new ArrayList<>(adoption.remarks());
        List<NodeLayout> layouts = IntStream.range(0, members.size())
                .mapToObj(index -> new NodeLayout(spec, spec.members().get(index), hosts.get(index), State.NEW, true))
                .toList();
        List<List<String>> drifts = ParallelWork.onHosts(layouts, RoundTrip::certificateDrift);
        for (int index = 0; index < members.size(); index++) {
            NodeSpec member = spec.members().get(index);
            NodeLayout layout = layouts.get(index);
            Optional<String> unmanageable = unmanageable(members.get(index), layout);
            unmanageable.ifPresent(reason ->
                    remarks.add(("%s: %s. The member is marked 'managed: false' in the cluster file, so Quorate never"
                                    + " changes its unit or configuration")
                            .formatted(member.name(), reason)));
            checked.add(
                    unmanageable.isPresent()
                            ? member.withOverrides(member.overrides().unmanaged())
                            : member);
            drifts.get(index).forEach(text -> remarks.add(member.name() + ": cluster drift will report that " + text));
        }
        ownSettings(checked).ifPresent(remarks::add);
        remarks.addAll(otherClusters());
        remarks.addAll(authorityKeys(spec));
        return new Adoption(spec.withMembers(checked), remarks, adoption.complete());
    }

    private static List<String> certificateDrift(NodeLayout layout) throws InterruptedException {
        if (!layout.spec().tls().needsCertificates()) {
            return List.of();
        }
        StepState state = new CompareCertificates(layout, Clock.systemUTC()).inspect();
        if (state instanceof StepState.Needed needed) {
            return needed.changes().stream().map(Change::text).toList();
        }
        return state instanceof StepState.Done done && done.differs() ? done.warnings() : List.of();
    }

    private static Optional<String> unmanageable(FoundMember found, NodeLayout layout) {
        FoundUnit unit = found.unit();
        if (found.unmanageable().isPresent()) {
            return found.unmanageable();
        }
        if (found.setting(Setting.FORCE_NEW_CLUSTER).isPresent()) {
            return Optional.empty(); // a difference that must be removed from the host
        }
        // A name that adoption has replaced is a difference to remove from the host. One that is computed must stay.
        boolean computed = found.setting(Setting.NAME)
                .filter(name -> name.matches(".*[%$].*"))
                .isPresent();
        Set<Setting> corrected = new HashSet<>(found.mistakes().keySet());
        if (!computed) {
            corrected.add(Setting.NAME);
        }
        FoundContent content = new FoundContent(layout, corrected);
        FoundUnit stopped = unit.withProcess(Optional.empty());
        return content.hasSettings(stopped) && content.isWanted(stopped)
                ? Optional.empty()
                : Optional.of("a cluster file cannot express how " + unit.file() + " starts etcd");
    }

    private static Optional<String> ownSettings(List<NodeSpec> members) {
        String names = members.stream()
                .filter(member -> !member.overrides().equals(MemberOverrides.NONE))
                .map(NodeSpec::name)
                .collect(Collectors.joining(", "));
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of("members with their own settings in the cluster file: " + names);
    }

    /** Reports the other units that run an etcd on the first host, so that the operator knows which one was adopted. */
    private List<String> otherClusters() throws InterruptedException {
        String adopted = members.getFirst().unit().name();
        return EtcdProcess.on(hosts.getFirst()).stream()
                .map(EtcdProcess::unit)
                .filter(unit -> !unit.equals(adopted))
                .map(unit ->
                        "%s.service was adopted. %s.service runs another etcd; to adopt it too, repeat the command with another cluster name and --unit %2$s"
                                .formatted(adopted, unit))
                .toList();
    }

    /** Says how to import each CA, and where its key is if a host has it. */
    private List<String> authorityKeys(ClusterSpec spec) {
        if (!spec.tls().needsCertificates()) {
            return List.of();
        }
        return ClusterAuthority.of(spec).stream().map(this::importAdvice).toList();
    }

    private String importAdvice(ClusterAuthority authority) {
        Path certificate = authority.nodeFile();
        for (FoundMember found : members) {
            for (Path key : FoundHost.defaultKeysOf(certificate)) {
                if (found.host().keys().containsKey(key)) {
                    return "to renew certificates later, copy the %s from %s (%s and %s) and run '%s'"
                            .formatted(
                                    authority.word(),
                                    found.member().sshHost(),
                                    certificate,
                                    key,
                                    authority.importLine());
                }
            }
        }
        return "to renew certificates later, import the %s with '%s'; its key was not found next to %s on the hosts"
                .formatted(authority.word(), authority.importLine(), certificate);
    }
}
