package dev.quorate.change.program;

import dev.quorate.adapter.remote.Host;
import dev.quorate.base.concurrent.ParallelWork;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.change.operation.OperationTools;
import dev.quorate.change.step.host.CheckArchive;
import dev.quorate.change.step.host.CheckBinaries;
import dev.quorate.change.step.host.CheckPackage;
import dev.quorate.change.step.host.FetchBinaries;
import dev.quorate.change.step.host.ForArchitecture;
import dev.quorate.change.step.host.InstallBinaries;
import dev.quorate.change.step.host.InstallPackage;
import dev.quorate.change.step.host.SupplyEtcd;
import dev.quorate.change.step.host.UnpackArchive;
import dev.quorate.cluster.binary.EtcdBinaries;
import dev.quorate.cluster.binary.HostRelease;
import dev.quorate.cluster.binary.InstalledEtcd;
import dev.quorate.cluster.binary.ProgramChoice;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.cluster.node.NodeProgram;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.spec.EtcdSpec;
import dev.quorate.model.spec.EtcdSpec.Source;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** How etcd gets onto the hosts of a cluster. */
public final class EtcdSource {

    /** The program that a member runs. The others are tools for people. */
    private static final String MEMBER = "etcd";

    /** The architectures that etcd is released for, as its file names spell them. */
    public static final List<String> ARCHITECTURES = List.of("amd64", "arm64", "ppc64le", "s390x");

    private final EtcdSpec spec;
    private final EtcdBinaries binaries;
    private final Host here;
    private final Map<String, ProgramChoice> packed = new LinkedHashMap<>();
    private final Map<String, CheckPackage> packageChecks = new HashMap<>();
    private final Map<String, Step> uploads = new HashMap<>();
    private final Map<String, HostRelease> releases = new ConcurrentHashMap<>();

    public EtcdSource(EtcdSpec spec, OperationTools tools) {
        this.spec = spec;
        this.binaries = tools.binaries();
        this.here = tools.here();
        for (String program : spec.programs()) {
            packed.put(
                    program,
                    new ProgramChoice(
                            architecture -> directory(architecture).resolve(program), binaries.packed(), !isFile()));
        }
    }

    /** The directory on the operator's machine with the programs for an architecture. */
    private Path directory(String architecture) {
        return switch (spec.source()) {
            case Source.File file
            when Files.isRegularFile(file.of(architecture)) -> binaries.unpacked(file.of(architecture));
            case Source.File file -> file.of(architecture);
            case Source.Release _, Source.Package _, Source.Present _ -> binaries.place(spec.version(), architecture);
        };
    }

    /** Downloads or unpacks etcd on the operator's machine, for the architectures of {@code members}. */
    public Stage preparation(List<NodeLayout> members) {
        List<Host> hosts = members.stream().map(NodeLayout::host).toList();
        List<Step> steps = new ArrayList<>();
        for (String architecture : ARCHITECTURES) {
            if (spec.source() instanceof Source.Release && !hosts.isEmpty()) {
                var fetch = new FetchBinaries(
                        release(architecture),
                        hosts.getFirst(),
                        () -> ParallelWork.onHosts(members, layout -> lacksPrograms(layout, architecture))
                                .contains(true));
                steps.add(new ForArchitecture(architecture, hosts, fetch));
            }
            unpacking(architecture).ifPresent(archive -> steps.add(new ForArchitecture(architecture, hosts, archive)));
        }
        return new Stage(FetchBinaries.TITLE, Stage.Order.ONE_BY_ONE, steps);
    }

    private HostRelease release(String architecture) {
        return releases.computeIfAbsent(architecture, _ -> binaries.release(spec.version(), architecture));
    }

    private boolean lacksPrograms(NodeLayout layout, String architecture) throws InterruptedException {
        try {
            Optional<Step> tools = toolsFor(layout);
            return layout.host().facts().releaseArchitecture().equals(architecture)
                    && (isOpen(stepFor(layout)) || (tools.isPresent() && isOpen(tools.get())));
        } catch (OperatorException _) {
            return true; // the step that installs them reports the error
        }
    }

    private static boolean isOpen(Step step) throws InterruptedException {
        return !(step.inspect() instanceof StepState.Done);
    }

    private Optional<UnpackArchive> unpacking(String architecture) {
        return spec.source() instanceof Source.File file && Files.isRegularFile(file.of(architecture))
                ? Optional.of(new UnpackArchive(here, file.of(architecture), binaries.unpacked(file.of(architecture))))
                : Optional.empty();
    }

    /** Checks the archives before anything is changed. */
    public List<Step> checks(List<Host> hosts) {
        List<Step> steps = new ArrayList<>();
        for (String architecture : ARCHITECTURES) {
            unpacking(architecture)
                    .ifPresent(
                            archive -> steps.add(new ForArchitecture(architecture, hosts, new CheckArchive(archive))));
        }
        return steps;
    }

    public Step stepFor(NodeLayout layout) {
        Node node = layout.node();
        return switch (spec.source()) {
            case Source.Release _, Source.File _ -> InstallBinaries.of(node, programs(layout, true));
            case Source.Package(List<String> names) -> new InstallPackage(node, names, checkPackage(node, names));
            case Source.Present _ ->
                layout.runtime().installation().installsOnHosts() && (layout.joins() || layout.joined())
                        ? new SupplyEtcd(
                                node,
                                Stream.of(true, false)
                                        .flatMap(member -> programs(layout, member).stream())
                                        .toList(),
                                this::release)
                        : new CheckBinaries(node);
        };
    }

    /** Checks the packages of all hosts before any is installed. */
    public List<Step> packageChecks(List<NodeLayout> members) {
        return spec.source() instanceof Source.Package(List<String> names)
                ? members.stream()
                        .<Step>map(layout -> checkPackage(layout.node(), names))
                        .toList()
                : List.of();
    }

    private CheckPackage checkPackage(Node node, List<String> names) {
        return packageChecks.computeIfAbsent(node.name(), _ -> new CheckPackage(node, names.getFirst()));
    }

    /** Installs only the member's etcd, at {@code place} instead of its usual path. */
    public Step stepFor(NodeLayout layout, Path place) {
        Node node = layout.node().running(new InstalledEtcd(place, spec.version()));
        NodeProgram program =
                new NodeProgram(Objects.requireNonNull(packed.get(MEMBER), MEMBER), place, layout.programAccess());
        return InstallBinaries.of(node, List.of(program));
    }

    /** Like {@link #stepFor(NodeLayout)}, but uses what {@link #upload} has put on the host. */
    public Step stepAfterUpload(NodeLayout layout) {
        return areOurs() && layout.joined()
                ? new ReplaceProgram(layout.node(), uploaded(layout), upload(layout), stepFor(layout))
                : stepFor(layout);
    }

    /** Puts the member's etcd at {@link #uploaded}. The step is shared, because it recognizes its own copy without a checksum. */
    public Step upload(NodeLayout layout) {
        return uploads.computeIfAbsent(layout.name(), _ -> stepFor(layout, uploaded(layout)));
    }

    /** Where a new etcd waits for the restart of its member. */
    public static Path uploaded(NodeLayout layout) {
        Path program = layout.node().program().etcd();
        return program.resolveSibling(program.getFileName() + ".quorate-next");
    }

    /** Installs the programs that members do not need to run; empty if there are none. */
    public Optional<Step> toolsFor(NodeLayout layout) {
        List<NodeProgram> tools = areOurs() ? programs(layout, false) : List.of();
        return tools.isEmpty() ? Optional.empty() : Optional.of(InstallBinaries.ofTools(layout.node(), tools));
    }

    private List<NodeProgram> programs(NodeLayout layout, boolean member) {
        List<NodeProgram> programs = new ArrayList<>();
        packed.forEach((name, program) -> {
            if (name.equals(MEMBER) == member) {
                Path directory = layout.spec().etcd().directory();
                programs.add(new NodeProgram(program, directory.resolve(name), layout.programAccess()));
            }
        });
        return programs;
    }

    /** Whether the programs are files of the operator, whose content can change while the cluster file does not. */
    public boolean isFile() {
        return spec.source() instanceof Source.File;
    }

    /** Whether quorate installs the programs itself, file by file, and so may remove them again. */
    public boolean areOurs() {
        return spec.source() instanceof Source.Release || spec.source() instanceof Source.File;
    }
}
