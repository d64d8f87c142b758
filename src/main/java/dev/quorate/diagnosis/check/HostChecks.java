package dev.quorate.diagnosis.check;

import dev.quorate.adapter.etcd.EndpointStatus;
import dev.quorate.base.time.DurationText;
import dev.quorate.cluster.hosts.HostReply;
import dev.quorate.cluster.node.HostFact;
import dev.quorate.diagnosis.evidence.HostEvidence;
import dev.quorate.diagnosis.evidence.MemberEvidence;
import dev.quorate.diagnosis.reading.Readings;
import dev.quorate.kernel.finding.Findings;
import dev.quorate.kernel.finding.Severity;
import dev.quorate.kernel.output.ByteSize;
import dev.quorate.session.health.DiskRoom;
import dev.quorate.session.health.MemberState;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;

/** Checks of the hosts and of the settings on them. */
public final class HostChecks {

    /** Bytes for the next files of the write-ahead log. */
    private static final long LOG_FILES = 256L << 20;

    private static final String SYNCHRONIZE =
            "synchronize the clocks of the host and this machine: timedatectl set-ntp true";

    private HostChecks() {}

    /** Finds settings that differ between the members, or that are written but have no effect. */
    public static void settings(ExaminedCluster cluster, Findings findings) {
        cluster.evidence().settings().findings().values().forEach(findings::addAll);
    }

    /** Reports hosts for which the checks that need SSH could not run. */
    public static void uncheckedHost(ExaminedCluster cluster, Findings findings) {
        for (HostReply<Readings.HostFiles> host : cluster.hosts().files()) {
            host.failure()
                    .filter(failure -> !failure.refusal().sparesVolume())
                    .ifPresent(failure -> findings.warning(
                            host.member(),
                            "the host was not checked: " + failure.what(),
                            Objects.requireNonNullElse(failure.hint(), "check the host and its SSH access")));
        }
    }

    /** Finds disks without room for the second copy of the database that a defragmentation writes. */
    public static void diskSpace(ExaminedCluster cluster, Findings findings) {
        for (MemberEvidence member : cluster.evidence().members()) {
            long needed = member.state()
                            .flatMap(MemberState::status)
                            .map(EndpointStatus::dbSizeInUse)
                            .orElse(0L)
                    + LOG_FILES;
            Optional.ofNullable(cluster.machines().get(member.name()))
                    .filter(HostEvidence::knowsFree)
                    .map(HostEvidence::free)
                    .filter(free -> free < needed)
                    .ifPresent(free -> findings.add(
                            DiskRoom.isFull(free) ? Severity.BLOCKER : Severity.WARNING,
                            member.name(),
                            "only " + ByteSize.text(free) + " of disk space is free, but the member needs "
                                    + ByteSize.text(needed),
                            "delete old snapshots and data that was moved aside, or enlarge the disk"));
        }
    }

    /** Finds hosts whose clock differs from this machine's. */
    public static void hostClock(ExaminedCluster cluster, Findings findings) {
        cluster.machines().forEach((member, host) -> {
            if (host.clockWrong()) {
                findings.add(
                        host.clockFarOff() ? Severity.BLOCKER : Severity.WARNING,
                        member,
                        "the clock of %s is %s %s"
                                .formatted(
                                        member,
                                        DurationText.rough(host.ahead().abs()),
                                        host.ahead().isNegative() ? "behind" : "ahead"),
                        SYNCHRONIZE);
            }
        });
    }

    /** Finds files that fill a data directory and are not part of etcd's data. */
    public static void strayFiles(ExaminedCluster cluster, Findings findings) {
        cluster.machines()
                .forEach((member, host) -> host.strayFiles()
                        .finding()
                        .ifPresent(text -> findings.warning(
                                member, text, "move them to another disk, or delete those that you no longer need")));
    }

    /** Finds {@code force-new-cluster} left in a configuration after a recovery. */
    public static void forceFlag(ExaminedCluster cluster, Findings findings) {
        cluster.evidence().forcedBy().forEach((member, files) -> {
            for (String file : files) {
                findings.blocker(
                        member,
                        file + " sets force-new-cluster, so each start of this member removes all other members",
                        "remove the setting and run systemctl daemon-reload before the member restarts");
            }
        });
    }

    /** Finds data that does not survive a reboot, or its pod. */
    public static void temporaryStorage(ExaminedCluster cluster, Findings findings) {
        for (MemberEvidence member : cluster.evidence().members()) {
            cluster.evidence().runProblems(member).stream()
                    .filter(fact -> fact.is(HostFact.Kind.VOLATILE))
                    .forEach(fact -> findings.warning(member.name(), fact.what(), fact.remedy()));
        }
    }

    /** Finds containers whose data is deleted together with them. */
    public static void volume(ExaminedCluster cluster, Findings findings) {
        cluster.hosts().answers().forEach((member, host) -> {
            for (Path directory : host.withoutVolume()) {
                findings.warning(
                        member,
                        directory
                                + " is not on a volume, so the data will be lost when the container is removed or recreated",
                        "save a snapshot, give the container a volume for that directory, adopt the cluster again and restore the snapshot");
            }
        });
    }

    /** Finds members that would create an empty cluster if they started without their data. */
    public static void emptyStart(ExaminedCluster cluster, Findings findings) {
        cluster.report(HostFact.Kind.UNGUARDED, Severity.WARNING, findings);
        cluster.report(HostFact.Kind.GUARD_REFUSED, Severity.NOTE, findings);
    }

    public static void corruptionCheck(ExaminedCluster cluster, Findings findings) {
        cluster.report(HostFact.Kind.NO_CORRUPTION_CHECK, Severity.NOTE, findings);
    }

    public static void revocationList(ExaminedCluster cluster, Findings findings) {
        cluster.report(HostFact.Kind.NO_REVOCATION_LIST, Severity.NOTE, findings);
    }

    /** Finds members that Quorate could not replace or restore. */
    public static void repair(ExaminedCluster cluster, Findings findings) {
        cluster.report(HostFact.Kind.UNREPAIRABLE, Severity.WARNING, findings);
    }

    /** Finds units, configurations, certificates and programs that differ from the cluster file. */
    public static void drift(ExaminedCluster cluster, Findings findings) {
        cluster.report(HostFact.Kind.EXPOSED_SECRET, Severity.BLOCKER, findings);
        cluster.report(HostFact.Kind.DRIFT, Severity.WARNING, findings);
    }
}
