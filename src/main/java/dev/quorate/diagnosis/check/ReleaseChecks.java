package dev.quorate.diagnosis.check;

import dev.quorate.adapter.etcd.Advisories;
import dev.quorate.adapter.etcd.Advisory;
import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.kernel.finding.Findings;
import java.util.Collections;
import java.util.List;
import java.util.TreeSet;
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
        String remedy =
                upgrade(known, bugs, Collections.max(cluster.state().versions().keySet()))
                        + "; for details, run version --cluster";
        if (worst.severity().warns()) {
            findings.warning(message, remedy);
        } else {
            findings.note(message, remedy);
        }
    }

    /** The nearest recommended release that fixes some of {@code bugs}. */
    private static String upgrade(Advisories known, List<Advisory> bugs, EtcdVersion running) {
        for (EtcdVersion release : new TreeSet<>(known.recommended()).tailSet(running)) {
            long fixed = bugs.stream().filter(bug -> !bug.concerns(release)).count();
            if (fixed > 0) {
                return "upgrade to " + release
                        + (fixed == bugs.size()
                                ? ""
                                : ", which fixes " + fixed + " of them, " + scope(bugs.getFirst(), release));
            }
        }
        return "upgrade to " + bugs.getFirst().fixed();
    }

    private static String scope(Advisory named, EtcdVersion release) {
        return named.concerns(release) ? "but not this one (fixed in " + named.fixed() + ")" : "including this one";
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
