package dev.quorate;

import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.console.completion.LineContext;
import dev.quorate.console.completion.Lookups;
import dev.quorate.console.completion.TypedLine;
import dev.quorate.console.line.CommandCatalog;
import dev.quorate.console.run.StreamQuestions;
import dev.quorate.console.run.Streams;
import dev.quorate.feature.Feature;
import dev.quorate.feature.SharedServices;
import dev.quorate.kernel.output.Surface;
import dev.quorate.session.Session;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.springframework.shell.core.command.completion.CompletionProposal;

/** The commands of the program as it is wired. */
public final class Catalogs {

    private Catalogs() {}

    public static CommandCatalog real(Path home) {
        try (var program = wiring(home)) {
            return program.console().catalog();
        }
    }

    /** What Tab proposes for {@code line} with the names that one feature finds in a cluster. */
    public static List<String> proposals(
            Path home, EtcdSettings etcd, Function<SharedServices, Feature> feature, String line) {
        try (QuorateWiring wiring = wiring(home)) {
            SharedServices shared = wiring.shared();
            shared.sessions().change(new Session(Optional.empty(), etcd, Session.Options.DEFAULT));
            return new CompletionWiring(shared, wiring.console()::binder, List.of(feature.apply(shared)))
                            .completion(new Lookups(shared.sessions(), shared.clock(), Duration.ofMinutes(1)))
                            .apply(new LineContext(TypedLine.of(line).orElseThrow()))
                            .stream()
                            .map(CompletionProposal::value)
                            .toList();
        }
    }

    static QuorateWiring wiring(Path home) {
        var nothing = new ByteArrayInputStream(new byte[0]);
        var streams = new Streams(
                nothing, new ByteArrayOutputStream(), line -> {}, Surface.PIPE, new StreamQuestions(nothing, false));
        var launch = new ProgramStart(List.of(), Map.of("QUORATE_HOME", home.toString()), streams, false);
        return QuorateWiring.of(launch);
    }
}
