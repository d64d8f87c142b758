package dev.quorate.change.recovery;

import dev.quorate.adapter.remote.Host;
import dev.quorate.backup.salvage.CombinedData;
import dev.quorate.backup.salvage.LogReplay;
import dev.quorate.backup.snapshot.DownloadedSnapshot;
import dev.quorate.backup.snapshot.RemoteSnapshot;
import dev.quorate.backup.snapshot.RestoreInput;
import dev.quorate.backup.snapshot.VerifiedSnapshot;
import dev.quorate.cluster.data.MemberData;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.node.Node;
import dev.quorate.format.snapshot.SnapshotFile;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The data of the survivor with its whole log applied. If the new cluster begins on the survivor's host, it stays there until that
 * cluster is complete. In the end it is always a snapshot on this machine.
 */
final class SurvivingData implements RecoveryData {
    private final Path file;
    private final Optional<StagedData> first;
    private @Nullable RemoteSnapshot onHost;
    private @Nullable VerifiedSnapshot saved;

    /**
     * @param file the snapshot on this machine
     * @param first the member that starts alone, if one does
     */
    SurvivingData(Path file, Optional<StagedData> first) {
        this.file = file;
        this.first = first;
    }

    static Path file(ClusterDirectory cluster, RecoveryRecord record) {
        return cluster.directory().resolve("snapshots").resolve("survivor-" + record.mark() + ".db");
    }

    /**
     * Whether the host of {@code node} shows that another machine has saved the data of this recovery. Saving it again could give the members
     * different data. A copy on the host serves only once it is in use: before that, the old cluster may have accepted further writes.
     */
    static boolean isElsewhere(ClusterDirectory cluster, RecoveryRecord record, Node node) throws InterruptedException {
        Path file = file(cluster, record);
        boolean salvages = record.request().snapshot().isEmpty()
                && record.request().inPlace().isEmpty();
        if (!salvages
                || record.joins(node.name())
                || Files.exists(file)
                || SalvagedLog.with(file).isPresent()) {
            return false;
        }
        StagedData staged = record.staged(node);
        return MemberData.ifOnVolume(() -> Optional.of(
                        node.files().exists(staged.salvaged())
                                ? staged.progress() != StagedData.Progress.REPLACED
                                : record.verified() || staged.progress() != StagedData.Progress.NOTHING))
                .orElse(false);
    }

    Path file() {
        return file;
    }

    @Override
    public String name() {
        return String.valueOf(file.getFileName());
    }

    boolean exists() throws InterruptedException {
        return input().isPresent();
    }

    @Override
    public synchronized Optional<RestoreInput> input() throws InterruptedException {
        if (Files.exists(file)) {
            return Optional.of(new RestoreInput.Local(file));
        }
        if (onHost == null && first.isPresent()) {
            Host host = first.get().node().host();
            Path database = first.get().salvaged();
            onHost = host.files()
                    .stat(database)
                    .map(facts -> RemoteSnapshot.onHost(host, database, facts.size()))
                    .orElse(null);
        }
        return Optional.ofNullable(onHost);
    }

    boolean staysOn(Node survivor) {
        return first.filter(data -> data.node().name().equals(survivor.name())).isPresent();
    }

    /** Makes it, and returns its revision. */
    long save(Node survivor, LogReplay replay, CombinedData others) throws InterruptedException {
        if (staysOn(survivor)) {
            return replay.saveOnHost(first.orElseThrow().salvaged(), file, others)
                    .revision();
        }
        saved = replay.saveTo(file, others);
        return new SnapshotFile(file).currentRevision();
    }

    /** The snapshot on this machine, which an interrupted recovery may have made. */
    VerifiedSnapshot saved() {
        return saved == null ? VerifiedSnapshot.of(file) : saved;
    }

    String savedNote() {
        return "the surviving data was saved in " + file;
    }

    @Override
    public List<Stage> afterwards() {
        return List.of(Stage.of(first.map(SaveSurvivingData::new)));
    }

    /** Copies the data to this machine. */
    private final class SaveSurvivingData implements Step {
        private final StagedData data;

        SaveSurvivingData(StagedData data) {
            this.data = data;
        }

        @Override
        public StepLabel label() {
            return new StepLabel("save surviving data", data.node().name());
        }

        @Override
        public StepState inspect() {
            return Files.exists(file)
                    ? StepState.done()
                    : StepState.needed("this machine has no copy yet", List.of("save it as the snapshot " + file));
        }

        @Override
        public void apply() throws InterruptedException {
            saved = DownloadedSnapshot.save(data.node().host(), data.salvaged(), file, _ -> {});
        }

        @Override
        public List<String> notes() {
            return List.of(savedNote());
        }
    }
}
