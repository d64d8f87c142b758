package dev.quorate.feature.admin.cluster.upgrade;

import dev.quorate.adapter.etcd.Advisories;
import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds the versions between two versions of etcd, one minor version at a time. */
final class UpgradePath {

    private UpgradePath() {}

    /**
     * The versions to change to one after the other, ending with {@code to}.
     *
     * @throws OperatorException if one of the steps is not possible
     */
    static List<EtcdVersion> between(EtcdVersion from, EtcdVersion to) {
        List<EtcdVersion> rungs = new ArrayList<>();
        EtcdVersion last = from;
        int direction = Integer.signum(to.minor() - from.minor());
        for (int minor = from.minor() + direction; minor != to.minor() + direction; minor += direction) {
            EtcdVersion next = minor == to.minor() ? to : latest(new EtcdVersion(to.major(), minor, 0));
            requireStep(last, next);
            rungs.add(next);
            last = next;
        }
        return rungs.isEmpty() ? List.of(to) : rungs;
    }

    private static void requireStep(EtcdVersion from, EtcdVersion to) {
        if (from.major() != to.major() || VersionSteps.known().between(from, to).isEmpty()) {
            throw OperatorException.of(
                    ExitCode.BAD_FEATURE,
                    "the requested version is not supported, because Quorate cannot change from etcd %s to %s"
                            .formatted(from.minorVersion(), to.minorVersion()),
                    "for details, run 'help cluster upgrade' or 'help cluster downgrade'");
        }
    }

    private static EtcdVersion latest(EtcdVersion first) {
        return Advisories.known().latestOf(first).orElse(first);
    }

    /**
     * Parses a version such as {@code 3.6.16}. For a minor version such as {@code 3.6}, returns its latest release.
     *
     * @throws OperatorException if {@code word} is not a version
     */
    static EtcdVersion version(String word) {
        Optional<EtcdVersion> minor = EtcdVersion.parse(word + ".0").flatMap(Advisories.known()::latestOf);
        return EtcdVersion.parse(word)
                .or(() -> minor)
                .orElseThrow(() -> OperatorException.of(
                        ExitCode.BAD_ARGUMENTS,
                        "\"" + word + "\" is not a valid etcd version",
                        "specify a version such as 3.7.5 or 3.7"));
    }
}
