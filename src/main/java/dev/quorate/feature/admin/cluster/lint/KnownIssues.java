package dev.quorate.feature.admin.cluster.lint;

import dev.quorate.adapter.etcd.Advisories;
import dev.quorate.adapter.etcd.Advisory;
import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.kernel.finding.Finding;
import dev.quorate.kernel.finding.Location;
import java.util.List;

/** The known bugs of a release of etcd, as findings. */
public record KnownIssues(EtcdVersion version) {

    /** The most serious one first. */
    List<Finding> findings() {
        return advisories().stream().map(this::finding).toList();
    }

    private List<Advisory> advisories() {
        return Advisories.known().concerning(List.of(version));
    }

    private Finding finding(Advisory advisory) {
        String message = "known issue in etcd %s (%s): %s (%s)"
                .formatted(version, advisory.severity(), advisory.what(), advisory.source());
        String remedy = "fixed in " + advisory.fixed();
        return switch (advisory.severity()) {
            case NEVER_RUN, CRITICAL, HIGH, SECURITY -> Finding.warning(message, remedy);
            case UPGRADE, MEDIUM, LOW -> Finding.note(message, remedy);
        };
    }

    /** {@code worstFirst} with one finding for all known issues, because they have one remedy and would hide the other findings. */
    public List<Finding> mergedIn(List<Finding> worstFirst) {
        List<Finding> known = findings();
        List<Finding> issues = worstFirst.stream()
                .filter(each -> known.contains(each.at(Location.NONE)))
                .toList();
        if (issues.size() < 2) {
            return worstFirst;
        }
        Advisory worst = advisories().getFirst();
        EtcdVersion recommended = Advisories.known().recommended();
        var merged = new Finding(
                issues.getFirst().severity(),
                issues.getFirst().location(),
                "etcd %s has %d known issues; the worst (%s): %s"
                        .formatted(version, issues.size(), worst.severity(), worst.what()),
                (version.atLeast(recommended) ? "" : "use etcd " + recommended + "; ")
                        + "add --full to see all issues");
        return worstFirst.stream()
                .map(each -> issues.contains(each) ? merged : each)
                .distinct()
                .toList();
    }
}
