package dev.quorate.cluster.start;

import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.adapter.remote.ShellScript;
import dev.quorate.cluster.node.DataOwner;
import dev.quorate.cluster.node.HostFact;
import dev.quorate.cluster.node.MemberStorage;
import dev.quorate.cluster.node.Node;
import dev.quorate.kernel.plan.StepState;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Something that keeps etcd from using a member's directories, or the console from moving their content. */
public record StorageProblem(Kind kind, String path) {

    private static final ShellScript INSPECT = ShellScript.file("inspect-storage", "inspect the data directory");

    /** The problems, by the word that reports them. */
    public enum Kind {
        DANGLING("dangling"),
        UNMOUNTED("unmounted"),
        FOREIGN("foreign"),
        CLOSED("closed"),
        READ_ONLY("read-only"),
        NO_INODES("inodes"),
        MOUNT_INSIDE("mounted"),
        LINK_INSIDE("linked");

        private final String word;

        Kind(String word) {
            this.word = word;
        }
    }

    public static List<StorageProblem> of(Node node) throws InterruptedException {
        List<StorageProblem> problems = new ArrayList<>(inspect(node));
        if (problems.stream().anyMatch(problem -> problem.kind == Kind.CLOSED)
                && DataOwner.of(node).allocated()) {
            problems.removeIf(problem -> problem.kind == Kind.CLOSED); // systemd mounts the directory for the process
        }
        Path root = node.host().root();
        if (root.getNameCount() > 0) { // a process of this machine
            MemberStorage.of(node, "").stream()
                    .filter(storage -> storage.kind() != MemberStorage.Kind.PLAIN
                            && !storage.path().startsWith(root))
                    .forEach(storage -> problems.add(
                            new StorageProblem(Kind.FOREIGN, storage.path().toString())));
        }
        return problems;
    }

    private static List<StorageProblem> inspect(Node node) throws InterruptedException {
        return node.output(command(node))
                .lines()
                .flatMap(line -> Stream.of(Kind.values())
                        .filter(kind -> line.startsWith(kind.word + " "))
                        .map(kind -> new StorageProblem(kind, line.substring(kind.word.length() + 1))))
                .distinct()
                .toList();
    }

    public static ShellCommand command(Node node) {
        String user = node.runtime().isolation().userOnHost(node);
        return INSPECT.reads(
                Stream.concat(Stream.of(user), node.stateDirectories().stream()).toArray());
    }

    /** The refusal of a step that is to move or delete the data of {@code node}; empty if it can. */
    public static Optional<StepState.Blocked> ofMoving(Node node) throws InterruptedException {
        return ofMoving(node, of(node));
    }

    /** @param problems those of {@code node} */
    public static Optional<StepState.Blocked> ofMoving(Node node, List<StorageProblem> problems)
            throws InterruptedException {
        Optional<StepState.Blocked> refusal = problems.stream()
                .filter(problem -> problem.kind != Kind.CLOSED)
                .findFirst()
                .map(StorageProblem::refusal);
        return refusal.isPresent() ? refusal : node.runtime().installation().refusalOfSharedData(node);
    }

    /** Like {@link #ofMoving}, for a member that seems to have no data: it may be on a disk that is missing. */
    public static Optional<StepState.Blocked> ofMissingDisk(List<StorageProblem> problems) {
        return problems.stream().filter(StorageProblem::hidesData).findFirst().map(StorageProblem::refusal);
    }

    /** Whether the disk with the member's data is missing. */
    public boolean hidesData() {
        return kind == Kind.DANGLING || kind == Kind.UNMOUNTED;
    }

    private StepState.Blocked refusal() {
        return new StepState.Blocked(fact().what(), fact().remedy());
    }

    public HostFact fact() {
        return HostFact.of("storage-" + kind.word, path);
    }
}
