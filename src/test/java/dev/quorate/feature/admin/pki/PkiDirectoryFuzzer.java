package dev.quorate.feature.admin.pki;

import dev.quorate.testing.fuzz.FuzzRound;
import dev.quorate.testing.fuzz.Fuzzer;
import dev.quorate.testing.fuzz.Mutations;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Damages one file of a PKI, which may be a certificate, a key, the revocation list or the index, and reads the directory. */
public final class PkiDirectoryFuzzer implements Fuzzer {

    private static final List<String> LINES = List.of(
            "pki list",
            "pki lint --offline --member etcd1=10.0.0.1",
            "pki expiring",
            "pki show etcd1-server",
            "pki show ca",
            "pki issue --mode per-member --member etcd1=10.0.0.1 --client root,new",
            "pki renew etcd1-peer",
            "pki revoke root",
            "pki crl",
            "pki export etcd1-peer --format pem");

    private final Map<String, byte[]> files = new TreeMap<>();

    @Override
    public String name() {
        return "pki-folder";
    }

    @Override
    public void prepare(Path directory) throws IOException {
        var console = new PkiConsole(directory, Clock.systemUTC());
        PkiLines.require(console, "pki init");
        PkiLines.require(console, "pki issue --mode per-member --member etcd1=10.0.0.1");
        PkiLines.require(console, "pki issue --client root,gone");
        PkiLines.require(console, "pki revoke gone");
        for (String line : LINES.subList(0, 4)) {
            PkiLines.require(console, line);
        }
        try (Stream<Path> all = Files.list(console.pki())) {
            for (Path file : all.filter(Files::isRegularFile).toList()) {
                files.put(file.getFileName().toString(), Files.readAllBytes(file));
            }
        }
    }

    @Override
    public void round(FuzzRound round) throws Exception {
        List<String> names = List.copyOf(files.keySet());
        String damaged = names.get(round.random().nextInt(names.size()));
        byte[] content = new Mutations(round.random()).ofPemOrText(files.get(damaged));
        String line = LINES.get(round.random().nextInt(LINES.size()));
        round.input(line + " with " + damaged + ": " + new String(content, StandardCharsets.ISO_8859_1));

        var console = new PkiConsole(round.directory(), Clock.systemUTC());
        Files.createDirectories(console.pki());
        for (String name : names) {
            Files.write(console.file(name), name.equals(damaged) ? content : files.get(name));
        }
        boolean exports = line.startsWith("pki export");
        PkiLines.run(
                round, console, exports ? line + " --to " + round.directory().resolve("exported") : line);
    }
}
