package dev.quorate.change.recovery;

import dev.quorate.backup.snapshot.HostRestoreTools;
import dev.quorate.change.membership.FenceMember;
import dev.quorate.format.datadir.DataDirectory;
import dev.quorate.kernel.plan.InformedStep;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Makes a snapshot of an old cluster from the fenced member that has most. They are stopped first, so that it has every write that
 * was acknowledged. It is not kept with the backups, because it must never be taken for the newest of them.
 */
final class SaveStrayData extends InformedStep<List<Survivor>> {
    private final String cluster;
    private final List<FenceMember> fences;
    private final Path directory;
    private final HostRestoreTools tools;
    private List<Path> saved = List.of();

    SaveStrayData(String cluster, List<FenceMember> fences, Path directory, HostRestoreTools tools) {
        this.tools = tools;
        this.cluster = cluster;
        this.fences = List.copyOf(fences);
        this.directory = directory;
    }

    @Override
    public StepLabel label() {
        return new StepLabel("save data of old cluster", cluster);
    }

    /** The member with most data of each old cluster. */
    @Override
    protected List<Survivor> find() throws InterruptedException {
        List<Survivor> all = new ArrayList<>();
        for (FenceMember fence : fences) {
            if (fence.wasReached()) {
                fence.oldData()
                        .filter(DataDirectory::startable)
                        .ifPresent(data -> all.add(new Survivor(fence.node(), data)));
            }
        }
        all.sort(Comparator.comparing(Survivor::data, DataDirectory.BEST_FIRST));
        Set<Long> clusters = new HashSet<>();
        return all.stream()
                .filter(member -> clusters.add(member.data().clusterId()))
                .toList();
    }

    @Override
    protected StepState judge(List<Survivor> found) throws InterruptedException {
        for (Survivor member : found) {
            if (member.node().status().alive()) {
                return StepState.unknownUntil(
                        FenceMember.TITLE,
                        "etcd is still running on " + member.node().name(),
                        List.of("save a snapshot in " + directory));
            }
        }
        List<Path> files = found.stream().map(this::file).toList();
        List<String> missing = files.stream()
                .filter(file -> !Files.exists(file))
                .map(file -> "save " + file)
                .toList();
        return missing.isEmpty()
                ? StepState.done(files.stream().map(Path::toString).collect(Collectors.joining(", ")))
                : StepState.needed("the old cluster may have writes that the recovered cluster does not have", missing);
    }

    private Path file(Survivor member) {
        return directory.resolve(
                "%x-%d.db".formatted(member.data().clusterId(), member.data().lastIndex()));
    }

    @Override
    protected void change(List<Survivor> found) throws InterruptedException {
        for (Survivor member : found) {
            new DataSalvage(member, tools).saveTo(file(member));
        }
        saved = found.stream().map(this::file).toList();
    }

    @Override
    public List<String> notes() {
        return saved.stream()
                .map(file -> "the old cluster's data was saved in " + file
                        + "; run 'snapshot diff' on that file to see what the recovered cluster is missing")
                .toList();
    }
}
