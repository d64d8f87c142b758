package dev.quorate;

import dev.quorate.console.completion.ClusterSources;
import dev.quorate.console.completion.CompletionSource;
import dev.quorate.console.completion.FileOrNameSource;
import dev.quorate.console.completion.LineCompletion;
import dev.quorate.console.completion.LineHints;
import dev.quorate.console.completion.Lookups;
import dev.quorate.console.completion.NameSource;
import dev.quorate.console.completion.QuerySource;
import dev.quorate.console.line.Binder;
import dev.quorate.console.run.DebugLog;
import dev.quorate.console.terminal.Fence;
import dev.quorate.console.terminal.LineAssistance;
import dev.quorate.feature.Feature;
import dev.quorate.feature.SharedServices;
import dev.quorate.kernel.command.CompletionKind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Builds the completion of lines, at the prompt and in shells.
 *
 * @param features supply names to complete
 */
record CompletionWiring(SharedServices shared, Supplier<Binder> binder, List<Feature> features) {

    /** How long Tab in a shell waits for names, not counting the start of the program. */
    private static final Duration MAX_TAB_TIME = Duration.ofMillis(1500);

    LineAssistance assistance() {
        return new LineAssistance(
                completion(new Lookups(shared.sessions(), shared.clock())),
                new LineHints(binder.get()),
                new Fence(new DebugLog(shared.stateDirectory().debugLog(), shared.clock())));
    }

    /** For Tab in a shell, which may wait longer: it has to start the program and connect first anyway. */
    LineCompletion inShells() {
        return completion(new Lookups(shared.sessions(), shared.clock(), MAX_TAB_TIME));
    }

    LineCompletion completion(Lookups lookups) {
        Map<CompletionKind, Supplier<List<String>>> names = new HashMap<>();
        features.forEach(feature -> names.putAll(feature.names()));
        Supplier<List<String>> membersInFiles = names.getOrDefault(CompletionKind.HOST, List::of);
        List<CompletionSource> sources = new ArrayList<>(
                new ClusterSources(shared.sessions(), shared.connections(), shared.contexts(), lookups, membersInFiles)
                        .all());
        names.forEach((kind, known) -> sources.add(source(kind, known)));
        for (Feature feature : features) {
            feature.nameQueries()
                    .forEach((kind, query) -> sources.add(new QuerySource(kind, query, shared.connections(), lookups)));
        }
        return new LineCompletion(binder.get(), sources);
    }

    /** A snapshot can be given as any file, or by the name of one that is kept in the cluster's directory. */
    private static CompletionSource source(CompletionKind kind, Supplier<List<String>> names) {
        return kind == CompletionKind.SNAPSHOT ? new FileOrNameSource(kind, names) : new NameSource(kind, names);
    }
}
