package dev.quorate.change.recovery;

import dev.quorate.backup.snapshot.RestoreInput;
import dev.quorate.base.concurrent.Pending;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.change.recovery.clients.ApplicationData;
import dev.quorate.change.recovery.clients.ClientWarnings;
import dev.quorate.change.recovery.clients.PauseFiles;
import dev.quorate.change.recovery.clients.PausedInput;
import dev.quorate.change.recovery.clients.PresentState;
import dev.quorate.change.recovery.clients.SavedSettings;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.node.Node;
import dev.quorate.format.snapshot.SnapshotFile;
import dev.quorate.kernel.plan.CheckStep;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.spec.TlsMode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What one command has found out about the clients of a recovery. Its plan is built several times, but the data is read once. */
final class RecoveryClients {

    private final Map<Path, ApplicationData> read = new HashMap<>();
    private Optional<ApplicationData> inPlace = Optional.empty();
    private @Nullable List<String> warnings;
    private boolean confirmed;
    private boolean begun;
    private PresentState before = PresentState.UNKNOWN;
    private Runnable saveSettings = () -> {};

    synchronized ApplicationData contents(SnapshotFile file) {
        return read.computeIfAbsent(file.path(), _ -> ApplicationData.of(file));
    }

    /** Of {@code file}, or of the copy that was made to pause Patroni; empty if neither is on this machine. */
    Optional<ApplicationData> contents(Path file, ClusterDirectory cluster, RecoveryRecord record) {
        Optional<SnapshotFile> local = Files.exists(file)
                ? Optional.of(new SnapshotFile(file))
                : files(cluster, record).downloaded();
        return local.map(this::contents);
    }

    /** Of the database of the member that continues with its own data; empty if that is large. */
    Optional<ApplicationData> inPlace(Node member) throws InterruptedException {
        inPlace = inPlace.isPresent() ? inPlace : ApplicationData.of(member);
        return inPlace;
    }

    /** What {@link #inPlace(Node)} has found. */
    Optional<ApplicationData> inPlace() {
        return inPlace;
    }

    /** What is left to do for Patroni, as far as {@link #inPlace(Node)} has found it. */
    List<String> afterInPlace(KnownCluster cluster) {
        return inPlace.map(data -> data.aboutPatroniAfter(false, flags(cluster, data)))
                .orElse(List.of());
    }

    /** What is left to do for the Patroni clusters in {@code data}. */
    List<String> aboutPatroni(ApplicationData data, KnownCluster cluster, RecoveryRecord record) {
        var saved = new SavedSettings(cluster.clusterDirectory(), record.token());
        return data.aboutPatroniAfter(record.pauses(), saved, before, flags(cluster, data));
    }

    /** With which a printed command reaches the cluster when it has {@code data}. */
    private static String flags(KnownCluster cluster, ApplicationData data) {
        boolean needsPassword =
                data.cluster().authentication() && cluster.spec().tls().clients() != TlsMode.MUTUAL;
        return " --cluster " + cluster.name() + (needsPassword ? " --user root" : "");
    }

    private PauseFiles files(ClusterDirectory cluster, RecoveryRecord record) {
        return new PauseFiles(cluster, record.token(), this::contents);
    }

    /** The data that the members get. */
    RecoveryData asRestored(RecoveryData source, ClusterDirectory cluster, RecoveryRecord record) {
        return record.pauses() ? new Paused(source, files(cluster, record)) : source;
    }

    private record Paused(RecoveryData source, PauseFiles files) implements RecoveryData {
        @Override
        public String name() {
            return source.name();
        }

        @Override
        public Optional<RestoreInput> input() throws InterruptedException {
            return source.input().map(input -> new PausedInput(input, files));
        }
    }

    /** What the cluster has on {@code nodes}. Patroni's settings are saved from it, but not before the operator has agreed. */
    PresentState present(
            OperationContext context, List<Node> nodes, Optional<ApplicationData> restored, RecoveryRecord record)
            throws InterruptedException {
        PresentState present = PresentState.of(nodes, context::etcd, restored);
        before = present;
        var saved = new SavedSettings(context.clusterDirectory(), record.token());
        saveSettings = () -> restored.ifPresent(data -> saved.save(data, present));
        if (begun) {
            saveSettings.run();
        }
        return present;
    }

    /** From now on, warnings that a plan has shown are not repeated. */
    void confirmed() {
        confirmed = warnings != null;
        begun = true;
        saveSettings.run();
    }

    /** The stage that warns. Warnings are no part of a plan's hash, so a lock may change hands between a dry run and its approval. */
    Stage check(String cluster, Pending.Work<List<String>> finder) {
        return Stage.of(new CheckApplications(cluster, finder));
    }

    private final class CheckApplications implements CheckStep {
        private final String cluster;
        private final Pending.Work<List<String>> finder;

        CheckApplications(String cluster, Pending.Work<List<String>> finder) {
            this.cluster = cluster;
            this.finder = finder;
        }

        @Override
        public StepLabel label() {
            return new StepLabel("check applications", cluster);
        }

        @Override
        public List<String> details() {
            return ClientWarnings.precautions();
        }

        @Override
        public StepState inspect() throws InterruptedException {
            if (warnings == null) {
                warnings = finder.run();
            }
            return StepState.done("", confirmed ? List.of() : warnings);
        }
    }
}
