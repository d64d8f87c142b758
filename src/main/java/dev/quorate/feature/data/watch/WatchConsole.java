package dev.quorate.feature.data.watch;

import dev.quorate.adapter.etcd.Watches;
import dev.quorate.adapter.etcd.Watches.Watch;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.command.RequestWords;
import dev.quorate.kernel.command.Values;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * {@code watch -i}: reads {@code watch …}, {@code progress} and {@code cancel ID} line by line, and runs any number of
 * watches. An invalid line is reported and skipped, while etcdctl would exit. Ends at the end of the input.
 */
final class WatchConsole implements AutoCloseable {

    private static final CommandSpec WATCH = WatchArguments.declaration().runs(invocation -> {});
    private static final String HELP = "type watch KEY, progress or cancel ID";

    private final Invocation invocation;
    private final Map<String, String> environment;
    private final Watches watches;
    private final WatchPrinter printer;
    private final Map<String, Watch> running = new LinkedHashMap<>();
    private int started;

    WatchConsole(Invocation invocation, Map<String, String> environment, Watches watches) {
        this.invocation = invocation;
        this.environment = environment;
        this.watches = watches;
        this.printer = new WatchPrinter(invocation);
    }

    void run() {
        while (true) {
            String text = invocation.readLine("watch> ");
            try {
                obey(RequestWords.split(text));
            } catch (OperatorException e) {
                invocation.note(
                        "invalid command \"" + text + "\": " + e.failure().what());
            }
        }
    }

    private void obey(List<String> words) {
        switch (words.isEmpty() ? "" : words.getFirst()) {
            case "watch" -> watch(words);
            case "progress" -> running.values().forEach(Watch::requestProgress);
            case "cancel" -> cancel(words);
            default -> throw OperatorException.of(ExitCode.INVALID_INPUT, HELP);
        }
    }

    private void watch(List<String> words) {
        Values values = invocation.bind(List.of(WATCH), words);
        WatchArguments watch = WatchArguments.of(values, environment);
        String id = Integer.toString(++started);
        var coverage = new WatchCoverage(watch.request());
        running.put(id, watches.open(watch.request(), response -> {
            coverage.add(response).ifPresent(invocation::note);
            printer.accept(response, watch.command());
        }));
        invocation.note("watch " + id + " is watching " + String.join(" ", watch.keys()));
    }

    private void cancel(List<String> words) {
        Watch watch = words.size() == 2 ? running.remove(words.get(1)) : null;
        if (watch == null) {
            String ids = running.isEmpty() ? "no watch is running" : String.join(", ", running.keySet());
            throw OperatorException.of(ExitCode.INVALID_INPUT, "cancel requires the number of a watch: " + ids);
        }
        watch.close();
    }

    @Override
    public void close() {
        running.values().forEach(Watch::close);
    }
}
