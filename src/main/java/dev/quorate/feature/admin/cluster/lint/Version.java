package dev.quorate.feature.admin.cluster.lint;

import dev.quorate.adapter.etcd.Advisories;
import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.kernel.finding.Check;
import dev.quorate.kernel.finding.Findings;
import dev.quorate.model.spec.ClusterSpec;

/** Checks the version of etcd: its known problems, and whether it supports what quorate needs. */
final class Version implements Check<ClusterSpec> {

    private static final String PATH = "etcd.version";
    private static final EtcdVersion BEYOND_KNOWN = new EtcdVersion(3, 8, 0);
    private static final EtcdVersion LEARNERS = new EtcdVersion(3, 4, 0);
    private static final EtcdVersion ETCDUTL = new EtcdVersion(3, 5, 0);

    @Override
    public void check(ClusterSpec spec, Findings findings) {
        EtcdVersion version = spec.etcd().version();
        if (!version.atLeast(LEARNERS)) {
            findings.warning(
                    PATH,
                    "etcd " + version
                            + " does not support learners (and versions before 3.2 cannot transfer leadership), so"
                            + " members cannot be replaced or restarted safely",
                    "use etcd " + Advisories.known().recommended());
        }
        if (version.atLeast(BEYOND_KNOWN)) {
            findings.warning(
                    PATH, "etcd " + version + " is not a version that Quorate knows", "check that this version exists");
        }
        new KnownIssues(version)
                .findings()
                .forEach(issue -> findings.add(issue.severity(), PATH, issue.message(), issue.remedy()));
        programs(spec, findings);
    }

    private static void programs(ClusterSpec spec, Findings findings) {
        boolean before = !spec.etcd().version().atLeast(ETCDUTL);
        if (before && spec.etcd().programs().contains("etcdutl")) {
            findings.blocker(
                    "etcd.programs",
                    "etcd " + spec.etcd().version() + " does not include etcdutl",
                    "remove etcdutl from etcd.programs");
        }
    }
}
