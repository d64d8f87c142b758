package dev.quorate.adapter.remote.ssh;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The program that KnownHostsCommand names, which prints further lines of {@code known_hosts}. */
final class KnownHostsCommand {

    /** Takes the place of a file name in entries and messages. */
    static final Path SOURCE = Path.of("KnownHostsCommand");

    private KnownHostsCommand() {}

    /**
     * @param name as in {@code known_hosts}
     * @param reason what the name is, or {@code ORDER} before the server has presented a key
     * @throws OperatorException if the program fails: as in ssh, no key is then accepted
     */
    static List<String> lines(SshHop hop, String name, String reason, Optional<HostKey> key)
            throws InterruptedException {
        Optional<String> line = hop.options().enabled("knownhostscommand");
        if (line.isEmpty()) {
            return List.of();
        }
        hop.tokens().requirePlain("KnownHostsCommand");
        Map<String, String> tokens = Map.of(
                "H", name,
                "I", reason,
                "t", key.map(HostKey::type).orElse("NONE"),
                "f", key.map(each -> HostKey.of(each.blob()).fingerprint()).orElse("NONE"),
                "K",
                        key.map(each -> Base64.getEncoder().encodeToString(each.blob()))
                                .orElse("NONE"));
        List<String> command = SshConfigFiles.words(line.get()).stream()
                .map(word -> hop.tokens().word(word, tokens))
                .toList();
        if (command.isEmpty()) {
            throw failed(hop, line.get(), "no program is specified");
        }
        try {
            HelperProgram.Ended answer = HelperProgram.run(command, hop.tokens().environment());
            if (answer.status() != 0) {
                throw failed(hop, command.getFirst(), answer.reason());
            }
            return answer.output().lines().toList();
        } catch (IOException e) {
            throw failed(hop, command.getFirst(), String.valueOf(e.getMessage()));
        }
    }

    private static OperatorException failed(SshHop hop, String program, String reason) {
        return OperatorException.of(
                ExitCode.BAD_CONNECTION,
                "KnownHostsCommand %s failed for %s: %s".formatted(program, hop, reason),
                "fix the command in ~/.ssh/config, or specify a file of host keys with UserKnownHostsFile");
    }
}
