package dev.quorate.feature.data.watch;

import dev.quorate.adapter.etcd.WatchEvent;
import dev.quorate.adapter.etcd.WatchResponse;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.command.Subprocess;
import dev.quorate.kernel.output.Compat;
import dev.quorate.kernel.output.GoText;
import java.util.List;
import java.util.Map;

/** Prints the responses of one or more watches, one at a time, and runs the command for each event. */
final class WatchPrinter {

    private final Invocation invocation;

    WatchPrinter(Invocation invocation) {
        this.invocation = invocation;
    }

    /** @param command to run for each event; may be empty */
    synchronized void accept(WatchResponse response, List<String> command) {
        if (response.created() && !response.canceled()) {
            return;
        }
        if (response.canceled()) {
            invocation.note("watch was canceled (" + reason(response) + ")");
        }
        if (tellsProgress(response)) {
            invocation.print(new ProgressView(response.header().revision()));
        }
        invocation.print(new WatchView(response, invocation.hex(), Compat.AUTO));
        if (!command.isEmpty()) {
            run(command, response);
        }
    }

    private void run(List<String> command, WatchResponse response) {
        var eventCommand = new EventCommand(command, invocation);
        for (WatchEvent event : response.events()) {
            eventCommand.run(event, response.header().revision());
        }
    }

    private static boolean tellsProgress(WatchResponse response) {
        return response.events().isEmpty()
                && !response.canceled()
                && response.compactRevision() == 0
                && response.header().revision() != 0;
    }

    private static String reason(WatchResponse response) {
        if (response.compactRevision() != 0) {
            return "the requested revision has been compacted; the oldest available revision is "
                    + response.compactRevision();
        }
        return response.cancelReason().isEmpty() ? "etcd gave no reason" : response.cancelReason();
    }

    /**
     * The command after {@code --}, which runs once for each event. It gets the event in {@code ETCD_WATCH_*} variables, quoted
     * as etcdctl quotes them. It has no standard input, and its output goes to the output of {@code watch}.
     */
    private static final class EventCommand {

        private final List<String> words;
        private final Invocation invocation;

        EventCommand(List<String> words, Invocation invocation) {
            this.words = words;
            this.invocation = invocation;
        }

        /** @throws OperatorException if it cannot be run or fails */
        void run(WatchEvent event, long revision) {
            try (Subprocess process = Subprocess.start(words, variables(event, revision), invocation.output())) {
                int status = process.await();
                if (status != 0) {
                    throw new OperatorException(Subprocess.failure(words, "exit status " + status));
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new OperatorException(Subprocess.failure(words, "interrupted"), e);
            }
        }

        private static Map<String, String> variables(WatchEvent event, long revision) {
            return Map.of(
                    "ETCD_WATCH_REVISION", Long.toString(revision),
                    "ETCD_WATCH_EVENT_TYPE", GoText.quote(event.type().name()),
                    "ETCD_WATCH_KEY", GoText.quote(event.keyValue().key().unsafeArray()),
                    "ETCD_WATCH_VALUE", GoText.quote(event.keyValue().value().unsafeArray()));
        }
    }
}
