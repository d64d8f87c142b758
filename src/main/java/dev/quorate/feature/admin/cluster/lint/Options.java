package dev.quorate.feature.admin.cluster.lint;

import dev.quorate.kernel.finding.Check;
import dev.quorate.kernel.finding.Findings;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.spec.ClusterSpec;
import java.math.BigInteger;
import java.util.Map;

/** Finds options of etcd that are dangerous or cannot work. */
final class Options implements Check<ClusterSpec> {

    private static final String PATH = "configuration.options.";
    private static final long MAX_QUOTA = 8L << 30;
    private static final int DEFAULT_HEARTBEAT = 100;
    private static final int DEFAULT_ELECTION = 1000;
    private static final int MAX_ELECTION_MILLIS = 50_000;

    @Override
    public void check(ClusterSpec spec, Findings findings) {
        Map<Setting, String> options = spec.configuration().options();
        options.forEach((setting, value) -> option(setting, value, findings));
        timing(options, findings);
    }

    private static void option(Setting setting, String value, Findings findings) {
        String path = PATH + setting.flag();
        String written = setting.flag() + ": " + value;
        switch (written) {
            case "force-new-cluster: true" ->
                findings.blocker(
                        path,
                        "force-new-cluster turns each member into a separate cluster",
                        "remove this option; it is only for disaster recovery");
            case "client-cert-auth: false" ->
                findings.blocker(
                        path,
                        "anyone who can reach the client port could read and write all keys",
                        "remove this option");
            case "peer-client-cert-auth: false" ->
                findings.blocker(
                        path,
                        "anyone who can reach the peer port could take part in the cluster",
                        "remove this option");
            case "strict-reconfig-check: false" ->
                findings.warning(
                        path, "etcd would accept membership changes that cause a loss of quorum", "remove this option");
            case "enable-v2: true" ->
                findings.warning(
                        path,
                        "the v2 API is enabled; keys written with it are not visible in v3",
                        "remove this option");
            case "enable-pprof: true" ->
                findings.warning(
                        path, "every client can read profiling data", "enable this option only while you need it");
            case "log-level: debug" ->
                findings.note(path, "debug logging produces large logs", "use the default level, info");
            default -> quota(setting, value, findings);
        }
    }

    private static void quota(Setting setting, String value, Findings findings) {
        if (setting == Setting.QUOTA_BACKEND_BYTES && Long.parseLong(value) > MAX_QUOTA) {
            findings.warning(
                    PATH + setting.flag(),
                    "a database larger than 8 GiB is slow to transfer, defragment and restore",
                    "use at most 8589934592");
        }
    }

    /** Follows the rules of etcd's {@code embed.Config.Validate}. */
    private static void timing(Map<Setting, String> options, Findings findings) {
        long heartbeat = number(options, Setting.HEARTBEAT_INTERVAL, DEFAULT_HEARTBEAT);
        long election = number(options, Setting.ELECTION_TIMEOUT, DEFAULT_ELECTION);
        if (election < 5 * heartbeat) {
            findings.blocker(
                    PATH + Setting.ELECTION_TIMEOUT.flag(),
                    "election-timeout " + election + " is less than five times heartbeat-interval " + heartbeat
                            + ", so etcd will refuse to start",
                    "use an election timeout of ten times the heartbeat interval");
        }
        if (election > MAX_ELECTION_MILLIS) {
            findings.blocker(
                    PATH + Setting.ELECTION_TIMEOUT.flag(),
                    "election-timeout " + election + " is greater than 50000, so etcd will refuse to start",
                    "use a lower value; the default is 1000");
        }
    }

    private static long number(Map<Setting, String> options, Setting setting, long byDefault) {
        String value = options.get(setting);
        return value == null
                ? byDefault
                : new BigInteger(value)
                        .min(BigInteger.valueOf(Long.MAX_VALUE / 5))
                        .longValueExact();
    }
}
