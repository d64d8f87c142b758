package dev.quorate.feature.admin.hosts;

import dev.quorate.adapter.remote.CommandOutput;
import dev.quorate.adapter.remote.Host;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.FailureException;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.time.Sleeper;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Follows the journal of one host, even if the host is unreachable for a time: it continues after the last complete entry, so
 * that no entry is lost or repeated.
 */
final class JournalTail {

    private static final Duration BETWEEN_TRIES = Duration.ofSeconds(2);

    /** The exit status of a command that a signal ended is higher: a host that shuts down ends its users' commands. */
    private static final int SIGNALLED = 128;

    private final Host host;
    private final Journals.Request request;
    private final JournalMerger merging;
    private final Consumer<String> note;
    private final JournalExport journal;
    private final PodLog pod;
    private boolean followed;
    private boolean lost;

    JournalTail(Host host, Journals.Request request, JournalMerger merging, Consumer<String> note) {
        this.host = host;
        this.request = request;
        this.merging = merging;
        this.note = note;
        this.journal = new JournalExport(host.name());
        this.pod = new PodLog(host, request);
    }

    /** Runs until interrupted. Fails if the host cannot be reached at the beginning. */
    int run() throws InterruptedException {
        while (true) {
            try {
                once();
                lose("journalctl was terminated");
            } catch (FailureException e) {
                if (!followed || e.failure().exitCode() != ExitCode.BAD_CONNECTION) {
                    note.accept("stopped reading the journal of %s: %s"
                            .formatted(host.name(), e.failure().what()));
                    throw e;
                }
                lose(e.failure().what());
            }
            Sleeper.real().sleep(BETWEEN_TRIES);
        }
    }

    /** Returns when a signal has ended journalctl. */
    private void once() throws InterruptedException {
        if (request.ownLogs().containsKey(host.name())) {
            pod.follow(merging::add, note);
        }
        Taking taking = new Taking();
        int status = host.stream(request.command(journal.cursor()), taking);
        JournalAccess.of(taking.all()).ifPresent(access -> access.require(host.name()));
        if (JournalAccess.of(taking.all()).filter(JournalAccess::isPod).isPresent()) {
            pod.follow(merging::add, note);
        }
        if (status < SIGNALLED) {
            throw OperatorException.of(
                    ExitCode.ERROR,
                    "journalctl exited with status %d on %s%s"
                            .formatted(status, host.name(), taking.text().isEmpty() ? "" : ": " + taking.text()));
        }
    }

    private void lose(String why) {
        journal.breakOff();
        if (!lost) {
            lost = true;
            note.accept("retrying %s until it responds: %s".formatted(host.name(), why));
        }
    }

    private void begin(JournalAccess access) {
        if (access.state() != JournalAccess.State.READABLE && !access.isPod()) {
            return;
        }
        if (!followed && !access.knowsUnit() && !access.isPod()) {
            note.accept("%s: systemd has no unit %s; waiting for its entries".formatted(host.name(), request.unit()));
        }
        followed = true;
        if (lost) {
            lost = false;
            note.accept("reading the journal of " + host.name() + " again");
        }
    }

    /** Passes on entries, and keeps the messages of journalctl. */
    private final class Taking implements CommandOutput {

        private final ByteArrayOutputStream remarks = new ByteArrayOutputStream();
        private boolean warned;

        @Override
        public void output(byte[] bytes) {
            merging.add(journal.add(bytes));
        }

        @Override
        public void errors(byte[] bytes) {
            remarks.writeBytes(bytes);
            Optional<JournalAccess> access = JournalAccess.of(all());
            if (!warned && access.isPresent()) {
                warned = true;
                begin(access.get());
            }
        }

        String text() {
            return JournalAccess.of(all())
                    .map(JournalAccess::rest)
                    .orElseGet(this::all)
                    .strip();
        }

        String all() {
            return remarks.toString(StandardCharsets.UTF_8);
        }
    }
}
