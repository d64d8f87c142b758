package dev.quorate.change.diagnosis;

import dev.quorate.change.evidence.ClusterEvidence;
import dev.quorate.change.evidence.HostEvidence;
import dev.quorate.change.evidence.MemberEvidence;
import dev.quorate.change.evidence.MemberFindings;
import dev.quorate.format.datadir.DataDirectory;
import dev.quorate.session.health.Cause;
import dev.quorate.session.health.Cause.Kind;
import java.util.ArrayList;
import java.util.List;

/** What the hosts say that the conditions of the members do not: full disks, wrong clocks, the end of a log. */
final class MemberCauses {
    private MemberCauses() {}

    /** If another system runs etcd, its files are not where Quorate reads them, so they prove nothing. */
    static List<Cause> of(ClusterEvidence evidence) {
        if (!evidence.examined()
                || evidence.members().stream()
                        .anyMatch(member -> member.custody().foreign())) {
            return List.of();
        }
        List<Cause> causes = new ArrayList<>();
        evidence.silence().ifPresent(failure -> causes.add(Cause.fact(Kind.NO_ANSWER, failure.what())));
        evidence.members().forEach(member -> causes.addAll(of(member)));
        return causes;
    }

    private static List<Cause> of(MemberEvidence member) {
        String name = member.name();
        List<Cause> causes = new ArrayList<>();
        if (!member.votes()) {
            causes.add(Cause.fact(
                    Kind.LEARNER, name, "it is a learner, so it does not vote until it is promoted (member promote)"));
        }
        if (!member.trouble().isEmpty()) {
            causes.add(Cause.fact(
                    member.host().isEmpty() ? Kind.HOST_UNREACHABLE : Kind.FILES_UNREADABLE, name, member.trouble()));
        }
        if (member.diskFull()) {
            causes.add(Cause.fact(Kind.DISK_FULL, name, "its disk is full"));
        }
        member.host()
                .filter(HostEvidence::clockWrong)
                .ifPresent(host -> causes.add(Cause.fact(
                        Kind.CLOCK_WRONG,
                        name,
                        "its clock is wrong by " + host.ahead().toSeconds() + " s")));
        member.findings().ifPresent(found -> causes.addAll(of(name, found)));
        member.known().ifPresent(line -> causes.add(Cause.fact(Kind.LOG_ENTRY, name, line.cause())));
        return causes;
    }

    private static List<Cause> of(String name, MemberFindings found) {
        List<Cause> causes = new ArrayList<>();
        found.custody()
                .movedTo()
                .ifPresent(file ->
                        causes.add(Cause.fact(Kind.MANIFEST_MOVED, name, "its manifest is moved away, to " + file)));
        found.data()
                .flatMap(DataDirectory::damage)
                .ifPresent(damage -> causes.add(Cause.fact(Kind.DATA_DAMAGED, name, damage)));
        for (String holder : found.installation().portHolders()) {
            causes.add(Cause.fact(Kind.PORT_IN_USE, name, "its port is used by " + holder + ": stop that first"));
        }
        if (found.installation().version().isEmpty()) {
            causes.add(Cause.fact(Kind.PROGRAM_MISSING, name, "its etcd program is missing or does not run"));
        }
        if (!found.reason().isEmpty()) {
            causes.add(Cause.fact(Kind.LOG_ENTRY, name, "its log ends with: " + found.reason()));
        }
        if (!found.differences().isEmpty()) {
            causes.add(Cause.fact(
                    Kind.CONFIGURATION_DIFFERS,
                    name,
                    "the cluster file differs from " + String.join(" and ", found.differences())));
        }
        return causes;
    }
}
