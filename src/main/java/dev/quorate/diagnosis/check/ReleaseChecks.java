package dev.quorate.diagnosis.check;

import dev.quorate.adapter.etcd.Advisories;
import dev.quorate.adapter.etcd.Advisory;
import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.cluster.node.MemberOwner;
import dev.quorate.cluster.node.OwnerTask;
import dev.quorate.kernel.finding.Findings;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Checks of the versions of etcd that the members run. */
public final class ReleaseChecks {

    private ReleaseChecks() {}

    /** Finds known bugs of the versions in use. They share one finding, because they share one remedy. */
    public static void advisory(ExaminedCluster cluster, Findings findings) {
        Advisories known = Advisories.known();
        List<Advisory> bugs = known.concerning(cluster.state().versions().keySet());
        if (bugs.isEmpty()) {
            return;
        }
        Advisory worst = bugs.getFirst();
        String versions = cluster.state().versions().keySet().stream()
                .filter(version -> bugs.stream().anyMatch(bug -> bug.concerns(version)))
                .map(EtcdVersion::toString)
                .collect(Collectors.joining(", "));
        String message = bugs.size() == 1
                ? "etcd %s has a known bug: %s".formatted(versions, worst.what())
                : "etcd %s has %d known bugs; the most serious: %s".formatted(versions, bugs.size(), worst.what());
        String remedy = byOwner(cluster, worst)
                        .orElseGet(() -> upgrade(
                                known,
                                bugs,
                                Collections.max(cluster.state().versions().keySet())))
                + "; for details, run version --cluster";
        if (worst.severity().warns()) {
            findings.warning(message, remedy);
        } else {
            findings.note(message, remedy);
        }
    }

    /** The system that owns the members decides which versions they can run, so no release is recommended. */
    private static Optional<String> byOwner(ExaminedCluster cluster, Advisory bug) {
        return cluster.evidence()
                .site()
                .runs()
                .cluster()
                .filter(spec -> !MemberOwner.of(spec).allows(OwnerTask.CHANGE_VERSION))
                .map(spec -> "it is fixed in %s; to change the version of a %s, %s"
                        .formatted(
                                bug.fixed(),
                                MemberOwner.of(spec).noun(),
                                MemberOwner.procedure(OwnerTask.CHANGE_VERSION, spec)));
    }

    /** The recommended release, and what a cluster gains that must keep its minor version. */
    private static String upgrade(Advisories known, List<Advisory> bugs, EtcdVersion running) {
        String advice = "upgrade to " + Collections.max(List.of(known.recommended(), running));
        EtcdVersion patch = known.latestOf(running).orElse(running);
        if (running.atLeast(patch) || patch.equals(known.recommended())) {
            return advice;
        }
        long fixed = bugs.stream().filter(bug -> !bug.concerns(patch)).count();
        return fixed == 0
                ? advice
                : "%s; if you must stay on %s, %s fixes %d of them, %s"
                        .formatted(advice, running.minorVersion(), patch, fixed, scope(bugs.getFirst(), patch));
    }

    private static String scope(Advisory named, EtcdVersion release) {
        return named.concerns(release) ? "but not this one" : "including this one";
    }

    /** Finds a downgrade that was neither finished nor cancelled. */
    public static void downgrade(ExaminedCluster cluster, Findings findings) {
        cluster.state()
                .downgradeTarget()
                .ifPresent(target -> findings.note(
                        "a downgrade to " + target + " is in progress",
                        "finish the downgrade, or run downgrade cancel"));
    }
}
