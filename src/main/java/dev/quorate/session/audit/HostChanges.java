package dev.quorate.session.audit;

import dev.quorate.adapter.remote.HostAudit;
import dev.quorate.adapter.remote.HostChange;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.kernel.command.Secrecy;
import dev.quorate.kernel.command.UndeclaredWords;
import java.io.IOException;
import java.time.Instant;
import java.util.List;

/**
 * Records each change to a host in the audit log when it ends, whether it succeeded or not: the cluster and the host, the
 * harmless words of the command, and how long it took. If the log cannot be opened, the change is not started.
 *
 * @param plan identifies the run of the plan that makes the changes; empty if there is none
 */
record HostChanges(Auditor auditor, String plan) implements HostAudit {

    @Override
    public Ending changing(String cluster, HostChange change) {
        try {
            auditor.log().prepare();
        } catch (IOException e) {
            throw failed("cannot write the audit log, so nothing was changed on " + change.host(), e);
        }
        Instant start = auditor.clock().instant();
        HarmlessText words = HarmlessText.knowing(List.of(cluster, change.host()));
        String text = change.withCommand(UndeclaredWords.shown(change.command()).stream()
                        .map(word -> harmless(word, words))
                        .toList())
                .text();
        AuditEvent event = new AuditEvent(AuditEvent.Kind.HOST, plan, change.host(), text, List.of());
        return status -> {
            try {
                auditor.record(start, cluster, event, status);
            } catch (IOException e) {
                throw failed("cannot write the audit log after '%s'".formatted(text), e);
            }
        };
    }

    /** A word with spaces is a script or a document. */
    private static String harmless(String word, HarmlessText words) {
        if (!word.matches("\\S*")) {
            return Secrecy.HIDDEN;
        }
        return word.matches("/[\\w./@-]*") ? word : words.of(word);
    }

    private static OperatorException failed(String what, IOException e) {
        return OperatorException.of(
                ExitCode.IO,
                what + ": " + e.getMessage(),
                "free some disk space in Quorate's state directory (QUORATE_HOME, or ~/.quorate)",
                e);
    }
}
