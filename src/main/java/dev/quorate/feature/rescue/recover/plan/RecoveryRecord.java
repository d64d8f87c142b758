package dev.quorate.feature.rescue.recover.plan;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.change.step.host.KeepRecord;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.kernel.plan.Step;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * What an interrupted recovery needs to continue.
 *
 * @param begun when it began
 * @param subject what it restores: only the same command with the same file continues it
 * @param mark a timestamp, part of the names of directories on the hosts
 * @param token the token of the new cluster
 * @param verified whether the new cluster is complete, so that only temporary files are left to delete
 * @param highest the highest revision that the old cluster was known to have; all members must get the same new one
 */
record RecoveryRecord(
        Instant begun,
        String subject,
        String mark,
        String token,
        boolean verified,
        RecoveryRequest request,
        long highest) {

    /** After this time, a recovery begins again: the hosts may have changed too much. */
    private static final Duration VALID = Duration.ofHours(24);

    /** The record in {@code home} if it continues {@code fresh}, else {@code fresh}. */
    static RecoveryRecord of(ClusterDirectory home, RecoveryRecord fresh) {
        return read(home)
                .filter(found -> found.subject.equals(fresh.subject))
                .filter(found -> found.isValidAt(fresh.begun))
                .orElse(fresh);
    }

    boolean isValidAt(Instant time) {
        return begun.plus(VALID).isAfter(time);
    }

    static Path file(ClusterDirectory home) {
        return home.recovery();
    }

    /** Ends the recovery: the next one begins anew. Belongs after the operator was told that it is complete. */
    static void delete(ClusterDirectory home) {
        delete(file(home));
    }

    static void delete(Path journal) {
        try {
            Files.deleteIfExists(journal);
        } catch (IOException e) {
            throw new OperatorException(Failure.of(ExitCode.IO, "cannot delete " + journal), e);
        }
    }

    /** Empty if there is none, or if it is damaged. */
    static Optional<RecoveryRecord> read(ClusterDirectory home) {
        Path file = file(home);
        try {
            return Files.exists(file) ? parse(Files.readAllLines(file)) : Optional.empty();
        } catch (IllegalArgumentException | DateTimeException | CharacterCodingException _) {
            return Optional.empty();
        } catch (IOException e) {
            throw new OperatorException(Failure.of(ExitCode.IO, "cannot read " + file), e);
        }
    }

    /** Returns nothing if the file is incomplete. The last line is optional. */
    private static Optional<RecoveryRecord> parse(List<String> lines) {
        return lines.size() == 10 || lines.size() == 11
                ? Optional.of(new RecoveryRecord(
                        Instant.ofEpochSecond(Long.parseLong(lines.getFirst())),
                        lines.get(1),
                        lines.get(2),
                        lines.get(3),
                        Boolean.parseBoolean(lines.get(4)),
                        RecoveryRequest.parse(lines.subList(5, 10)),
                        lines.size() == 11 ? Long.parseLong(lines.getLast()) : 0))
                : Optional.empty();
    }

    RecoveryRecord afterVerification() {
        return new RecoveryRecord(begun, subject, mark, token, true, request, highest);
    }

    /** The step that writes it. */
    Step keep(String title, OperationContext context) {
        return new KeepRecord(context.tools().here(), title, file(context.home()), Optional.of(text()));
    }

    String text() {
        return begun.getEpochSecond() + "\n" + subject + "\n" + mark + "\n" + token + "\n" + verified + "\n"
                + request.text() + highest + "\n";
    }
}
