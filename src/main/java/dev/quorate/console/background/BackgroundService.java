package dev.quorate.console.background;

import dev.quorate.base.environment.NamedFile;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.console.line.ParsedCommand;
import dev.quorate.session.Session;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Runs the lines that launchers offer, or refuses them before anything has happened.
 *
 * @param serves whether this process is the right one for a launcher
 */
record BackgroundService(
        PreparedCommand.Factory program, ClientPool clients, IdleTimer timer, Predicate<ProcessTraits> serves)
        implements Slot.Service {

    @Override
    public void serve(Offer offer, SlotFiles slot, LauncherLink link) {
        try {
            Caller caller = offer.caller(slot);
            if (serves.test(ProcessTraits.of(caller))) {
                serve(caller, new LauncherDescriptors(link, slot, offer.streams()), link);
            } else {
                link.refuse(Admission.OTHER);
            }
        } catch (IOException | OperatorException | InvalidPathException _) {
            // A new process reports what is wrong with the line.
        } finally {
            link.refuse(Admission.NEVER);
        }
    }

    private void serve(Caller caller, LauncherDescriptors files, LauncherLink link) throws IOException {
        ClientPool.Loan loan = clients.new Loan(caller.directory());
        try (PreparedCommand prepared = program.prepare(caller, files, loan)) {
            Admission admission = admit(prepared, caller);
            if (!admission.accepts()) {
                link.refuse(admission);
            } else if (timer.enter(PersistTime.of(caller.environment()))) {
                int status = ExitCode.ERROR.status();
                try (files) {
                    link.ask(admission.message());
                    status = link.isInterrupted()
                            ? ExitCode.INTERRUPTED.status()
                            : NamedFile.namedBy(caller.process(), prepared::run);
                } finally {
                    end(status, loan, link);
                }
            }
        }
    }

    private Admission admit(PreparedCommand prepared, Caller caller) throws IOException {
        Optional<ParsedCommand> line = prepared.line();
        if (line.isEmpty()) {
            return Admission.NEVER;
        }
        Session session = prepared.session(line.get());
        Admission admission = CommandFilter.admit(line.get(), session, caller);
        return admission.accepts() && prepared.needsTunnel(session, clients.hasClientOf(session.etcd()))
                ? Admission.NEVER
                : admission;
    }

    /** The clients go back first, because the next line follows the status at once. */
    private void end(int status, ClientPool.Loan loan, LauncherLink link) {
        try {
            loan.end(status == ExitCode.OK.status());
        } finally {
            link.exit(status);
            timer.leave();
        }
    }
}
