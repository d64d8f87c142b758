package dev.quorate.feature.admin.cluster.upgrade;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.adapter.remote.ShellScript;
import dev.quorate.cluster.binary.EtcdProgram;
import dev.quorate.cluster.node.Node;
import dev.quorate.kernel.plan.CheckStep;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.nodeconfig.Setting;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Checks a member's data for content of the v2 API before etcd 3.6, which does not start with it (etcd issue 20809). The check
 * is that of {@code etcdutl check v2store}, on a copy.
 *
 * @param tool etcdutl on the host
 */
record CheckV2Data(Node node, Path tool) implements CheckStep {

    /** The first version without the v2 API. */
    static final EtcdVersion FIRST_WITHOUT = new EtcdVersion(3, 6, 0);

    private static final ShellScript CHECK = ShellScript.file("check-v2-data", "check for v2 API data");

    /** Respected, but not advised: 3.6 still panics on v2 requests in the WAL, and 3.8 is to remove the option. */
    private static final String SKIPPING = "write-only-skip-check";

    private static final String REMEDY =
            "move its clients to the v3 API (in Patroni: the section etcd3); while enable-v2 is set, delete"
                    + " each v2 key with an HTTP DELETE of /v2/keys/KEY?recursive=true; then run 'cluster up --option snapshot-count=1',"
                    + " so that etcd stores its state without them, and remove that option from the cluster file again";

    /** The write-ahead log is copied and read, which can take minutes on a slow disk. */
    private static final Duration LIMIT = Duration.ofMinutes(10);

    @Override
    public StepLabel label() {
        return new StepLabel("check v2 data", node.name());
    }

    @Override
    public StepState inspect() throws InterruptedException {
        Optional<EtcdVersion> installed =
                EtcdProgram.versionAt(node.host(), node.program().etcd());
        if (isSkipped()
                || installed.filter(version -> version.atLeast(FIRST_WITHOUT)).isPresent()) {
            return StepState.done();
        }
        Path log = node.settings()
                .path(Setting.WAL_DIR)
                .orElseGet(() -> node.data().resolve("wal"));
        String found = node.host()
                .run(CHECK.reads(tool, node.dataDirectory(), log).within(LIMIT))
                .text()
                .strip();
        return switch (found) {
            case "none" -> StepState.done("no v2 API data found");
            case "found" ->
                StepState.blocked("the member has v2 API data, and etcd 3.6 does not start with such data", REMEDY);
            default ->
                StepState.done(
                        "",
                        List.of(
                                ("could not check for v2 API data (%s); if enable-v2 was ever set, stop the member and run"
                                                + " 'etcdutl check v2store --data-dir %s'")
                                        .formatted(found.isEmpty() ? "no response" : found, node.dataDirectory())));
        };
    }

    private boolean isSkipped() {
        return Setting.ofFlag("v2-deprecation")
                .flatMap(node.settings()::get)
                .filter(SKIPPING::equals)
                .isPresent();
    }
}
