package dev.quorate.feature.rescue.recover;

import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.PresentFile;
import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.model.nodeconfig.RenderedFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * What the host of a member has that explains a failure later, when it has been repaired.
 *
 * @param files their content by name
 */
record MemberDiagnostics(Map<String, byte[]> files) {

    private static final int LOG_LINES = 5000;

    static MemberDiagnostics of(NodeLayout layout) throws InterruptedException {
        Node node = layout.node();
        Host host = layout.host();
        Map<String, byte[]> files = new LinkedHashMap<>();
        String log = String.join("\n", host.services().logTail(node.service(), LOG_LINES));
        files.put("log.txt", SecretLines.removedFrom(text(log)));
        files.put(
                "data-directory.txt",
                host.run(ShellCommand.reads("ls", "-lanR", node.dataDirectory()))
                        .output());
        Optional<Path> configuration = layout.configurationFile().map(RenderedFile::path);
        if (configuration.isPresent()) {
            add(files, host, configuration.get());
        }
        add(files, host, layout.spec().service().file());
        return new MemberDiagnostics(files);
    }

    private static void add(Map<String, byte[]> files, Host host, Path file) throws InterruptedException {
        Optional<PresentFile> present = host.files().present(file);
        present.ifPresent(
                found -> files.put(String.valueOf(file.getFileName()), SecretLines.removedFrom(found.content())));
    }

    /** For a host that does not answer. */
    static MemberDiagnostics missing(String trouble) {
        return new MemberDiagnostics(Map.of("no-answer.txt", text(trouble)));
    }

    private static byte[] text(String lines) {
        return (lines + "\n").getBytes(StandardCharsets.UTF_8);
    }
}
