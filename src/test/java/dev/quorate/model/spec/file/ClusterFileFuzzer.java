package dev.quorate.model.spec.file;

import dev.quorate.kernel.output.Visible;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.testing.fuzz.FuzzRound;
import dev.quorate.testing.fuzz.Fuzzer;
import dev.quorate.testing.fuzz.TextMutations;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/** A damaged cluster file has faults, or is written and read again as it is. */
public final class ClusterFileFuzzer implements Fuzzer {

    private static final String SMALL = """
        name: prod
        members:
          - {name: etcd1, address: 10.0.0.1, host: a.example, ssh: {user: ops, identity: [/a, /b], jump: "ops@b:22"}}
          - {name: etcd2, address: fd00::2, names: [b.example], public: [203.0.113.1], zone: z}
        ssh: {port: 22, known-hosts: /x, sudo: auto, accept-new: false}
        service: {description: "d", user: etcd, after: [network-online.target]}
        configuration: {options: {quota-backend-bytes: 8589934592, log-level: info}}
        """;

    private static final List<String> WHOLE = Stream.concat(
                    Stream.of(SMALL), Arrays.stream(Example.values()).map(Example::text))
            .toList();

    @Override
    public String name() {
        return "cluster-files";
    }

    @Override
    public void round(FuzzRound round) {
        String text = new TextMutations(round.random()).of(round.random().nextInt(4) > 0 ? List.of(SMALL) : WHOLE);
        round.input(text);

        ClusterDocument document =
                ClusterDocument.parse(Path.of("cluster.yaml"), FileText.of(text.getBytes(StandardCharsets.UTF_8)));
        document.faults().forEach(fault -> round.shown(Visible.text(fault.toString())));
        if (!document.faults().isEmpty()) {
            return;
        }
        ClusterSpec spec = document.spec();
        String written = SpecWriter.write(spec, "written");
        round.shown(written);
        ClusterDocument again = ClusterDocument.parse(Path.of("cluster.yaml"), written);
        if (!again.faults().isEmpty() || !again.spec().equals(spec)) {
            throw new AssertionError("written and read it is another: " + again.faults());
        }
    }
}
