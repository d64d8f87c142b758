package dev.quorate.feature.rescue.recover;

import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.PresentFile;
import dev.quorate.adapter.remote.ReadOnlyHost;
import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.base.environment.ProgramVersion;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.files.AtomicFile;
import dev.quorate.base.files.PrivateFiles;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.hosts.ClusterHosts;
import dev.quorate.cluster.hosts.ClusterHosts.Hosts;
import dev.quorate.cluster.hosts.HostReply;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.diagnosis.collect.AssessedCluster;
import dev.quorate.diagnosis.collect.HostAnswers;
import dev.quorate.diagnosis.rules.Assessment;
import dev.quorate.format.snapshot.TarFile;
import dev.quorate.kernel.command.Secrecy;
import dev.quorate.kernel.output.JsonRenderer;
import dev.quorate.kernel.output.OutputFormat;
import dev.quorate.kernel.output.Surface;
import dev.quorate.kernel.output.Tree;
import dev.quorate.kernel.output.View;
import dev.quorate.kernel.output.ViewWriter;
import dev.quorate.model.nodeconfig.RenderedFile;
import dev.quorate.session.audit.HarmlessText;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Saves what is known about a broken cluster in one file, before anything is repaired. The file is meant for others, so every entry
 * has only what is known to be harmless.
 *
 * @param working stops while the operator answers a question
 */
record EvidenceArchive(ClusterHosts hosts, Clock clock, Clock working) {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    /** Fails if {@code file} exists: the evidence in it may be all that is left. */
    static void requireNew(Path file) {
        if (Files.exists(file)) {
            throw OperatorException.of(ExitCode.IO, file + " already exists", "specify a new file with --to");
        }
    }

    /** Writes the archive. A host that does not answer is left out; its file says why. */
    void save(AssessedCluster cluster, Assessment assessment, Path file) throws InterruptedException {
        var evidence = new EvidenceView(assessment.evidence());
        Map<String, HostReply<MemberDiagnostics>> diagnostics = cluster.known().isPresent()
                ? diagnostics(cluster.known().get(), new HarmlessFiles(evidence.words()))
                : Map.of();
        Instant now = clock.instant();
        try {
            PrivateFiles.createDirectory(file.toAbsolutePath().resolveSibling(""));
            AtomicFile.replace(file, draft -> {
                try (TarFile archive = new TarFile(Channels.newOutputStream(PrivateFiles.open(draft)), now)) {
                    write(archive, assessment, evidence, diagnostics);
                }
            });
        } catch (IOException e) {
            throw new OperatorException(
                    new Failure(
                            "cannot write " + file + ": " + e.getMessage(),
                            "choose another location with --to",
                            ExitCode.IO),
                    e);
        }
    }

    private Map<String, HostReply<MemberDiagnostics>> diagnostics(KnownCluster cluster, HarmlessFiles harmless)
            throws InterruptedException {
        try (Hosts open = hosts.open(cluster.spec())) {
            List<NodeLayout> layouts = cluster.layouts(member -> new ReadOnlyHost(open.of(member)));
            return HostAnswers.await(layouts, working, TIMEOUT, layout -> MemberDiagnostics.of(layout, harmless));
        }
    }

    private static void write(
            TarFile archive,
            Assessment assessment,
            EvidenceView evidence,
            Map<String, HostReply<MemberDiagnostics>> diagnostics)
            throws IOException {
        View view = new AssessmentView(assessment);
        archive.add("version.txt", text(ProgramVersion.description()));
        HarmlessText words = evidence.words();
        archive.add(
                "assessment.txt",
                text(words.of(new String(written(view, OutputFormat.TABLE), StandardCharsets.UTF_8).stripTrailing())));
        var json = new ByteArrayOutputStream();
        new JsonRenderer(json::writeBytes, false).write(harmless(view.tree(), words));
        archive.add("assessment.json", text(json.toString(StandardCharsets.UTF_8)));
        archive.add("evidence.json", written(evidence, OutputFormat.JSON));
        for (Map.Entry<String, HostReply<MemberDiagnostics>> member : diagnostics.entrySet()) {
            HostReply<MemberDiagnostics> answer = member.getValue();
            MemberDiagnostics found =
                    answer.value().orElseGet(() -> MemberDiagnostics.missing(words.of(answer.problem())));
            for (Map.Entry<String, byte[]> each : found.files().entrySet()) {
                archive.add(member.getKey() + "/" + each.getKey(), each.getValue());
            }
        }
    }

    private static Tree harmless(Tree tree, HarmlessText words) {
        return switch (tree) {
            case Tree.Text(String text) -> Tree.of(words.of(text));
            case Tree.Binary _ -> Tree.of(Secrecy.HIDDEN);
            case Tree.Array array -> {
                List<Tree> items = new ArrayList<>();
                array.items().forEach(item -> items.add(harmless(item, words)));
                yield Tree.array(items);
            }
            case Tree.Fields fields -> {
                Tree.Builder kept = Tree.fields();
                fields.entries().forEach(field -> kept.put(field.getKey(), harmless(field.getValue(), words)));
                yield kept.build();
            }
            case Tree.Number _, Tree.Bool _, Tree.Null _ -> tree;
        };
    }

    private static byte[] written(View view, OutputFormat format) {
        var out = new ByteArrayOutputStream();
        new ViewWriter(out, Surface.PIPE).write(view, format);
        return out.toByteArray();
    }

    /**
     * What the host of a member has that explains a failure later, when it has been repaired.
     *
     * @param files their content by name
     */
    private record MemberDiagnostics(Map<String, byte[]> files) {

        private static final int LOG_LINES = 5000;

        static MemberDiagnostics of(NodeLayout layout, HarmlessFiles harmless) throws InterruptedException {
            Node node = layout.node();
            Host host = layout.host();
            Map<String, byte[]> files = new LinkedHashMap<>();
            files.put("log.txt", text(harmless.log(host.services().logTail(node.service(), LOG_LINES))));
            files.put(
                    "data-directory.txt",
                    host.run(ShellCommand.reads("ls", "-lanR", node.dataDirectory()))
                            .output());
            Optional<Path> configuration = layout.configurationFile().map(RenderedFile::path);
            if (configuration.isPresent()) {
                add(files, host, configuration.get(), harmless);
            }
            add(files, host, layout.spec().service().file(), harmless);
            return new MemberDiagnostics(files);
        }

        private static void add(Map<String, byte[]> files, Host host, Path file, HarmlessFiles harmless)
                throws InterruptedException {
            Optional<PresentFile> present = host.files().present(file);
            present.ifPresent(found -> files.put(
                    String.valueOf(file.getFileName()),
                    text(harmless.configuration(new String(found.content(), StandardCharsets.UTF_8)))));
        }

        /** For a host that does not answer. */
        static MemberDiagnostics missing(String problem) {
            return new MemberDiagnostics(Map.of("no-answer.txt", text(problem)));
        }
    }

    private static byte[] text(String lines) {
        return (lines + "\n").getBytes(StandardCharsets.UTF_8);
    }
}
