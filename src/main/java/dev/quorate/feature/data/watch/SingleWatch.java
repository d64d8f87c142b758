package dev.quorate.feature.data.watch;

import dev.quorate.adapter.etcd.WatchRequest;
import dev.quorate.adapter.etcd.WatchResponse;
import dev.quorate.adapter.etcd.Watches;
import dev.quorate.base.job.ProgressMeter;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.output.OutputFormat;
import java.util.function.Consumer;

/** Runs one watch. After a gap it continues for an operator, who sees the message, but fails for a program, as etcdctl does. */
record SingleWatch(Invocation invocation, Watches watches, WatchArguments watch) {

    /** Returns when the server has canceled the watch. */
    void run() throws InterruptedException {
        var coverage = new WatchCoverage(watch.request());
        var printer = new WatchPrinter(invocation);
        try (ProgressMeter meter = ProgressMeter.start()) {
            Consumer<WatchResponse> listener = response -> {
                coverage.add(response).ifPresent(invocation::note);
                meter.report(coverage.summary());
                if (!continues(coverage)) {
                    printer.accept(response, watch.command());
                }
            };
            await(watch.request(), listener);
            while (continues(coverage)) {
                long revision = coverage.resumption().orElseThrow();
                invocation.note(
                        "the watch continues at revision " + revision + "; run get KEY to see the current values");
                await(watch.request().withStartRevision(revision), listener);
            }
        }
    }

    private boolean continues(WatchCoverage coverage) {
        boolean readByOperator = invocation.interactive()
                && invocation.format() == (invocation.redirectedAtPrompt() ? OutputFormat.SIMPLE : OutputFormat.AUTO);
        return readByOperator
                && watch.command().isEmpty()
                && coverage.resumption().isPresent();
    }

    private void await(WatchRequest request, Consumer<WatchResponse> listener) throws InterruptedException {
        try (var running = watches.open(request, listener)) {
            running.await();
        }
    }
}
