package dev.quorate.change.step.host;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.adapter.remote.CommandResult;
import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.adapter.remote.ShellScript;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.binary.EtcdBuild;
import dev.quorate.cluster.binary.EtcdProgram;
import dev.quorate.cluster.binary.PackedProgram;
import dev.quorate.cluster.files.AdoptedFile;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.NodeProgram;
import dev.quorate.cluster.node.OtherUsers;
import dev.quorate.kernel.plan.Change;
import dev.quorate.kernel.plan.InformedStep;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Copies etcd, or tools for it, from the operator's machine to the host of a member. Files it has copied itself are
 * recognised by inode, size and times, because a host takes longer to hash them again than to receive them.
 * A program of a release must run on the host before it replaces anything, and does not replace another {@link InstalledBuild} of its version.
 */
public final class InstallBinaries extends InformedStep<List<NodeProgram>> {

    private static final Duration LIMIT = Duration.ofMinutes(10);

    private static final ShellScript RECEIVE = ShellScript.file("receive-program", "put a program there");

    private static final int DOES_NOT_RUN = 3;

    private static final ShellScript IDENTITY =
            new ShellScript("inspect the binaries", "stat -c '%n %i %s %y %z' -- \"$@\"");

    private final String title;
    private final Node node;
    private final VersionChange version;
    private final List<NodeProgram> programs;
    private final Map<NodeProgram, String> arrived = new ConcurrentHashMap<>();

    /** The programs that the last inspection found with other content. */
    private volatile Set<Path> replaced = Set.of();

    private InstallBinaries(String title, Node node, List<NodeProgram> programs) {
        this.title = title;
        this.node = node;
        this.version = new VersionChange(node, programs);
        this.programs = List.copyOf(programs);
    }

    /** @param programs including the member's etcd */
    public static Step of(Node node, List<NodeProgram> programs) {
        return of("install binaries", node, programs);
    }

    /** @param programs programs that a member does not need to run */
    public static Step ofTools(Node node, List<NodeProgram> programs) {
        return of("install tools", node, programs);
    }

    private static Step of(String title, Node node, List<NodeProgram> programs) {
        return node.host().root().getParent() == null
                ? new InstallBinaries(title, node, programs)
                : new LinkBinaries(title, node, programs, new VersionChange(node, programs));
    }

    public boolean includesEtcd() {
        return programs.stream()
                .anyMatch(program -> program.target().equals(node.program().etcd()));
    }

    @Override
    public Optional<StepState.Blocked> missingInput() throws InterruptedException {
        return missingSource(node, programs);
    }

    @Override
    public StepLabel label() {
        return new StepLabel(title, node.host().name());
    }

    /** The programs that are missing or different; empty if one of the programs cannot be installed. */
    @Override
    protected List<NodeProgram> find() throws InterruptedException {
        return lack(needed(List.of())).isPresent() ? List.of() : missing();
    }

    @Override
    protected StepState judge(List<NodeProgram> missing) throws InterruptedException {
        Optional<StepState> lack = lack(needed(missing));
        if (lack.isPresent()) {
            return lack.get();
        }
        if (missing.isEmpty()) {
            return theRightOne(node, programs);
        }
        List<Change> changes = missing.stream()
                .map(program -> isForeign(program)
                        ? new AdoptedFile(node.host(), program.target()).replacement()
                        : Change.file(program.target(), "(" + program.access() + ")"))
                .toList();
        Optional<StepState.Blocked> shared =
                replaced.contains(node.program().etcd()) ? OtherUsers.ofProgram(node) : Optional.empty();
        if (shared.isPresent()) {
            return shared.get();
        }
        List<Change> versions = replaced.contains(node.program().etcd()) ? version.changes() : List.of();
        return StepState.needed(
                "binaries are missing or different",
                Stream.concat(versions.stream(), changes.stream()).toList());
    }

    private boolean isForeign(NodeProgram program) {
        return node.adopted() && replaced.contains(program.target());
    }

    /** The programs that this machine must have. Of a release, those are only the ones that are {@code missing} on the host. */
    private List<NodeProgram> needed(List<NodeProgram> missing) {
        return programs.stream()
                .filter(program -> !program.source().isRelease() || missing.contains(program))
                .toList();
    }

    /** The reason why a program cannot be installed, if there is one. */
    private Optional<StepState> lack(List<NodeProgram> needed) throws InterruptedException {
        String architecture = node.host().facts().releaseArchitecture();
        for (NodeProgram program : needed) {
            PackedProgram source = program.source().of(architecture);
            if (!Files.exists(source.file())) {
                return Optional.of(version.untilFetched());
            }
            if (!source.architecture().equals(Optional.of(architecture))) {
                return Optional.of(StepState.blocked(
                        "%s was built for %s, but the host is %s"
                                .formatted(
                                        source.file(),
                                        source.architecture().orElse("a different architecture"),
                                        architecture),
                        "provide a binary that was built for " + architecture));
            }
        }
        return Optional.empty();
    }

    static Optional<StepState.Blocked> missingSource(Node node, List<NodeProgram> programs)
            throws InterruptedException {
        String architecture = node.host().facts().releaseArchitecture();
        return programs.stream()
                .map(program -> program.source().of(architecture).file())
                .filter(file -> !Files.exists(file))
                .findFirst()
                .map(file -> new StepState.Blocked(
                        file + " does not exist on this machine",
                        "put that binary there, or correct etcd.source or etcd.programs in the cluster file"));
    }

    /** Whether the member's etcd, if it is one of {@code programs}, is the version it should be. None of them may be missing. */
    static StepState theRightOne(Node node, List<NodeProgram> programs) throws InterruptedException {
        if (programs.stream()
                .noneMatch(each -> each.target().equals(node.program().etcd()))) {
            return StepState.done();
        }
        EtcdVersion wanted = node.version();
        Optional<EtcdVersion> version =
                EtcdProgram.versionOfPresent(node.host(), node.program().etcd());
        if (version.equals(Optional.of(wanted))) {
            return StepState.done("etcd " + wanted + " at " + node.program().etcd());
        }
        return StepState.blocked(
                "%s is %s, not etcd %s"
                        .formatted(
                                node.program().etcd(),
                                version.map(found -> "etcd " + found).orElse("something that does not run"),
                                wanted),
                "set the version of these binaries in the cluster file, or provide different binaries");
    }

    private List<NodeProgram> missing() throws InterruptedException {
        Set<NodeProgram> untouched = untouched();
        String architecture = node.host().facts().releaseArchitecture();
        List<NodeProgram> others =
                programs.stream().filter(each -> !untouched.contains(each)).toList();
        PresentFiles present =
                PresentFiles.of(node, others.stream().map(NodeProgram::target).toList());
        List<NodeProgram> missing = new ArrayList<>();
        Set<Path> different = new HashSet<>();
        for (NodeProgram program : others) {
            Path target = program.target();
            PackedProgram source = program.source().of(architecture);
            var installed = new InstalledBuild(node, program);
            boolean permitted = node.adopted() || present.has(target, program.access());
            boolean right = (Files.exists(source.file()) && present.has(target, source.sha256()))
                    || (permitted && present.exists(target) && installed.hasVersion() && installed.isIntact(present));
            if (present.exists(target) && !right) {
                different.add(target);
            }
            if (!right || !permitted) {
                missing.add(program);
            }
        }
        replaced = different;
        return missing;
    }

    /** The programs that have not changed since they were copied. */
    private Set<NodeProgram> untouched() throws InterruptedException {
        if (arrived.isEmpty()) {
            return Set.of();
        }
        Object[] targets = arrived.keySet().stream().map(NodeProgram::target).toArray();
        Set<String> present = node.run(IDENTITY.reads(targets)).text().lines().collect(Collectors.toSet());
        return arrived.keySet().stream()
                .filter(program -> present.contains(arrived.get(program)))
                .collect(Collectors.toSet());
    }

    @Override
    protected void change(List<NodeProgram> missing) throws InterruptedException {
        String architecture = node.host().facts().releaseArchitecture();
        for (NodeProgram program : missing) {
            Path target = program.target();
            Path place = isForeign(program)
                    ? target.resolveSibling("." + target.getFileName() + ".quorate-content")
                    : target;
            PackedProgram source = program.source().of(architecture);
            CommandResult result = node.run(receive(node, program, place));
            if (result.status() == DOES_NOT_RUN) {
                throw notRunning(source.file(), result);
            }
            if (!result.succeeded()) {
                throw OperatorException.of(
                        ExitCode.IO,
                        "cannot copy %s to the host: %s"
                                .formatted(program.target(), result.errorText().strip()));
            }
            if (isForeign(program)) {
                new AdoptedFile(node.host(), target).moveFrom(place);
            } else {
                arrived.put(program, result.text().strip());
            }
        }
    }

    private OperatorException notRunning(Path source, CommandResult result) {
        EtcdBuild build = EtcdBuild.in(source.resolveSibling(""));
        String reason = result.errorText().strip().lines().findFirst().orElse("it exited without a message");
        String remedy = build == EtcdBuild.OFFICIAL
                ? "check that the host allows programs to run from that directory"
                : "set QUORATE_ETCD_RELEASES to a mirror of the official releases, or copy the official binaries into "
                        + source.resolveSibling(EtcdBuild.OFFICIAL_DIRECTORY);
        return OperatorException.of(
                ExitCode.ERROR,
                "%s %s was not installed, because %s does not run on this host: %s"
                        .formatted(source.getFileName(), node.version(), build.description(), reason),
                remedy);
    }

    /** The command that puts {@code program} at {@code place}. An adopted host gets no list of checksums, because nothing would remove it. */
    static ShellCommand receive(Node node, NodeProgram program, Path place) throws InterruptedException {
        PackedProgram source = program.source().of(node.host().facts().releaseArchitecture());
        boolean release = program.source().isRelease();
        String trial = program.target().equals(node.program().etcd()) ? "--version" : "version";
        return RECEIVE.changes(
                        place,
                        source.sha256(),
                        program.access().octal(),
                        program.access().owner().map(String::valueOf).orElse(""),
                        release ? trial : "",
                        release && !node.adopted() ? InstalledBuild.checksums(place) : "")
                .withInput(source.packed())
                .within(LIMIT);
    }
}
