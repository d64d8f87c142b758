package dev.quorate.feature.practice.sandbox;

import dev.quorate.adapter.etcd.Quorum;
import dev.quorate.adapter.remote.FileFacts;
import dev.quorate.adapter.remote.HostFiles;
import dev.quorate.adapter.remote.ServiceStatus;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.hosts.ClusterHosts;
import dev.quorate.cluster.hosts.ClusterHosts.Hosts;
import dev.quorate.cluster.node.MemberRuntime;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.MemberSettings.State;
import dev.quorate.model.spec.MemberUrls;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.model.spec.file.ClusterDocument;
import dev.quorate.model.spec.file.ClusterFile;
import dev.quorate.model.spec.file.ClusterFiles;
import dev.quorate.model.spec.file.SpecWriter;
import dev.quorate.session.StateDirectory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The sandbox. It is a cluster like any other, so every command for clusters works on it. This class creates its
 * cluster file in the home directory.
 *
 * @param design designs a new sandbox
 */
public record Sandbox(StateDirectory stateDirectory, ClusterHosts hosts, NewSandbox design) {

    /** Its name as a cluster and as a context. */
    public static final String NAME = ClusterFiles.PRACTICE;

    private static final String HEADING = """
        The sandbox: etcd processes on this machine, created by 'sandbox up'.
        To change it, edit this file, then run 'cluster plan sandbox' and 'cluster up sandbox'.
        """;

    ClusterDirectory clusterDirectory() {
        return new ClusterDirectory(stateDirectory.cluster(NAME));
    }

    /**
     * The sandbox, as described by its cluster file; empty if there is none. One of an earlier version is returned as it
     * will be after the conversion.
     */
    Optional<KnownCluster> find() {
        return find(file -> KnownCluster.of(ClusterFile.read(file), stateDirectory));
    }

    private Optional<KnownCluster> find(Function<Path, KnownCluster> reader) {
        Path file = clusterDirectory().file();
        if (!Files.exists(file)) {
            return EarlierSandbox.in(clusterDirectory().directory()).map(earlier -> known(earlier.spec(design)));
        }
        KnownCluster known = reader.apply(file);
        if (!MemberRuntime.of(known.spec()).site().isLocal()) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    "the cluster named sandbox runs on hosts, so the sandbox commands cannot manage it",
                    "run the cluster commands instead, such as cluster up sandbox");
        }
        return Optional.of(known);
    }

    /**
     * The sandbox as its members run it.
     *
     * @throws OperatorException if there is no sandbox
     */
    KnownCluster required() {
        return find(file -> KnownCluster.withoutDraft(file, stateDirectory))
                .orElseThrow(() -> OperatorException.of(
                        ExitCode.INVALID_INPUT, "there is no sandbox", "create one with sandbox up"));
    }

    /** The cluster that {@code spec} describes. Its cluster file need not exist yet. */
    private KnownCluster known(ClusterSpec spec) {
        String text = SpecWriter.write(spec, HEADING);
        return KnownCluster.of(ClusterDocument.parse(clusterDirectory().file(), text), stateDirectory);
    }

    /** The existing sandbox, which must match {@code request}, or a new one that is designed but not created yet. */
    KnownCluster wanted(SandboxRequest request) throws InterruptedException {
        Optional<KnownCluster> present = find();
        if (present.isEmpty()) {
            return known(design.spec(request)).toCreate();
        }
        ClusterSpec spec = present.get().spec();
        request.requireMatch(spec, clusterDirectory().file());
        return present.get().isNew() && !hasBegun(spec)
                ? known(design.withFreePorts(present.get().document().spec())).toCreate()
                : present.get();
    }

    /**
     * Says what a new sandbox must download, if anything. A requested version is downloaded by the plan.
     *
     * @param mayFetch whether etcd may be downloaded now, to find out its version
     */
    void provideEtcd(SandboxRequest request, boolean mayFetch, Consumer<String> notes) throws InterruptedException {
        Optional<String> download =
                find().isPresent() ? Optional.empty() : design.binaries().download(request.version());
        download.ifPresent(notes);
        if (download.isPresent() && mayFetch && request.version().isEmpty()) {
            design.binaries().obtain(Optional.empty(), notes);
        }
    }

    /** Whether any member has ever run. After that its address is part of its identity, and the ports must not change. */
    private boolean hasBegun(ClusterSpec spec) throws InterruptedException {
        return status(spec).stream().anyMatch(member -> member.service().alive() || member.dataSize() > 0);
    }

    /**
     * Writes the cluster file of {@code cluster} if it is missing or different. Returns a message if it replaces the file of
     * an earlier version.
     */
    Optional<String> keep(KnownCluster cluster) {
        Path file = clusterDirectory().file();
        Optional<EarlierSandbox> earlier = Files.exists(file)
                ? Optional.empty()
                : EarlierSandbox.in(clusterDirectory().directory());
        if (!Files.exists(file)
                || (cluster.bases().isEmpty()
                        && !ClusterFile.read(file)
                                .text()
                                .equals(cluster.document().text()))) {
            ClusterFile.write(file, cluster.document().text(), true);
        }
        earlier.ifPresent(each -> each.takeOver(clusterDirectory(), cluster.spec()));
        return earlier.map(_ -> "the sandbox now has a cluster file like any other cluster: " + file);
    }

    /** Whether a member has data but no start script, as in a sandbox of an earlier version. */
    boolean isIncomplete(ClusterSpec spec) {
        return spec.members().stream()
                .map(member -> spec.below(clusterDirectory().members().resolve(member.name())))
                .anyMatch(member -> Files.exists(member.configuration().dataDirectory())
                        && !Files.exists(member.service().file()));
    }

    /** Describes how many members run, and whether that is a quorum. */
    String votes(ClusterSpec spec) throws InterruptedException {
        List<MemberStatus> members = status(spec);
        int running = (int) members.stream()
                .filter(member -> member.service().state() == ServiceStatus.State.RUNNING)
                .count();
        Quorum votes = new Quorum(members.size(), running);
        String verdict = votes.present()
                ? "the cluster has quorum"
                : "the cluster has no quorum (it needs " + votes.needed() + ")";
        return "%d of %d members are running: %s".formatted(running, members.size(), verdict);
    }

    /** The status of each member, without asking etcd. */
    List<MemberStatus> status(ClusterSpec spec) throws InterruptedException {
        List<MemberStatus> members = new ArrayList<>();
        try (Hosts open = hosts.open(spec)) {
            for (NodeSpec member : spec.members()) {
                members.add(status(new NodeLayout(spec, member, open.of(member), State.NEW, false)));
            }
        }
        return members;
    }

    private static MemberStatus status(NodeLayout layout) throws InterruptedException {
        Node node = layout.node();
        MemberUrls urls = new MemberUrls(layout.spec());
        return new MemberStatus(
                node.name(),
                node.status(),
                urls.advertiseClients(layout.member()),
                urls.advertisePeers(layout.member()),
                TreeSize.of(node.host().files(), node.dataDirectory()));
    }

    /** Computes the size of a directory. */
    private static final class TreeSize {

        /** The total size in bytes of all files below {@code path}; 0 if it does not exist. */
        static long of(HostFiles files, Path path) throws InterruptedException {
            Optional<FileFacts> facts = files.stat(path);
            if (facts.isEmpty() || !facts.get().isDirectory()) {
                return facts.map(FileFacts::size).orElse(0L);
            }
            long size = 0;
            for (String name : files.list(path)) {
                size += of(files, path.resolve(name));
            }
            return size;
        }
    }
}
