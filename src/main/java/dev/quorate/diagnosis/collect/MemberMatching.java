package dev.quorate.diagnosis.collect;

import dev.quorate.cluster.hosts.HostReply;
import dev.quorate.cluster.membership.JoiningMember;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.diagnosis.evidence.HostEvidence;
import dev.quorate.diagnosis.evidence.MemberEvidence;
import dev.quorate.diagnosis.evidence.MemberFindings;
import dev.quorate.format.datadir.DataDirectory;
import dev.quorate.session.health.MemberState;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Matches the members of a cluster file with the entries of the member list. The name is not always enough: a member that has never
 * started has none, and one that is started with another name changes its entry.
 */
record MemberMatching(EndpointAnswers endpoints, List<NodeLayout> layouts) {

    MemberEvidence member(String name, HostReply<HostEvidence> host, Optional<HostReply<MemberFindings>> findings) {
        Optional<MemberState> state = endpoints.member(name);
        Optional<MemberFindings> found = findings.flatMap(HostReply::value);
        boolean renamed = Stream.concat(notInFile(), atAddressOf(name))
                .anyMatch(entry -> isOf(entry, found.flatMap(MemberFindings::data)));
        return new MemberEvidence(
                name,
                state,
                state.isPresent() || renamed || endpoints.state().isEmpty(),
                host.value(),
                findings.map(HostReply::problem).filter(text -> !text.isEmpty()).orElse(host.problem()),
                found);
    }

    /** The members of the cluster that are none of {@code members}, which are those of the file. */
    Stream<MemberEvidence> others(List<MemberEvidence> members) {
        List<JoiningMember> unlisted = layouts.stream()
                .filter(layout -> endpoints.member(layout.member().name()).isEmpty())
                .map(layout -> new JoiningMember(layout.node()))
                .toList();
        return notInFile()
                .filter(entry -> unlisted.stream().noneMatch(joining -> joining.is(entry.member())))
                .filter(entry ->
                        members.stream().noneMatch(member -> member.state().isEmpty() && isOf(entry, member.data())))
                .map(MemberEvidence::withoutHost);
    }

    private Stream<MemberState> notInFile() {
        return entries().filter(entry -> layoutOf(entry.name()).isEmpty());
    }

    private Stream<MemberState> atAddressOf(String name) {
        return layoutOf(name).stream()
                .map(layout -> new JoiningMember(layout.node()))
                .flatMap(member -> entries().filter(entry -> member.isWhere(entry.member())));
    }

    private Stream<MemberState> entries() {
        return endpoints.state().stream().flatMap(state -> state.members().stream());
    }

    private Optional<NodeLayout> layoutOf(String name) {
        return layouts.stream()
                .filter(layout -> layout.member().name().equals(name))
                .findFirst();
    }

    private boolean isOf(MemberState entry, Optional<DataDirectory> data) {
        return data.filter(found -> found.isOf(endpoints.state().orElseThrow().clusterId(), entry.member()))
                .isPresent();
    }
}
