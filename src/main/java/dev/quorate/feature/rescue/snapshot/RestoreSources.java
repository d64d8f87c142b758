package dev.quorate.feature.rescue.snapshot;

import dev.quorate.backup.destination.ContinuousBackups;
import dev.quorate.backup.destination.DestinationSurvey;
import dev.quorate.backup.destination.KnownDestinations;
import dev.quorate.backup.destination.Span;
import dev.quorate.backup.snapshot.DataLoss;
import dev.quorate.backup.snapshot.LastSnapshot;
import dev.quorate.base.failure.Interruption;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.records.RevisionRecord;
import dev.quorate.kernel.output.Quoting;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Chooses what {@code recover} proposes to restore: the newest snapshot on this machine, or a point of a continuous backup. */
record RestoreSources(ContinuousBackups backups) {

    /**
     * The newest data, unless the cluster had lost most of it by then: a follower saves that loss too.
     *
     * @param snapshot the newest one on this machine
     */
    Optional<LastSnapshot> best(ClusterDirectory cluster, Optional<LastSnapshot> snapshot) {

        Instant created = RevisionRecord.of(cluster).map(RevisionRecord::time).orElse(Instant.MIN);
        List<LastSnapshot> points = KnownDestinations.of(cluster).all().stream()
                .flatMap(place -> ends(place, created))
                .toList();
        List<LastSnapshot> all =
                Stream.concat(points.stream(), snapshot.stream()).toList();
        Optional<LastSnapshot> newest = all.stream().max(Comparator.comparing(LastSnapshot::saved));
        return newest.filter(points::contains)
                .flatMap(latest -> all.stream()
                        .filter(each -> each.saved().isAfter(created)
                                && RevisionRecord.isFarLess(latest.revision(), each.revision()))
                        .max(Comparator.comparingLong(LastSnapshot::revision)))
                .or(() -> newest);
    }

    /** The end of each span. A destination that cannot be read has none, and {@code status} says why. */
    private Stream<LastSnapshot> ends(String place, Instant created) {
        try {
            return backups.quickly(place, opened -> {
                DestinationSurvey survey = opened.survey();
                return survey.spans().stream()
                        .filter(span -> !opened.isEmptied(span, created))
                        .map(span -> end(place, survey, span));
            });
        } catch (InterruptedException e) {
            throw new Interruption(e);
        } catch (OperatorException e) {
            return Stream.empty();
        }
    }

    /** A revision means the newest series that has it, so an earlier span whose last revision occurs again is chosen by its time. */
    private static LastSnapshot end(String place, DestinationSurvey survey, Span span) {
        List<Span> later = survey.spans()
                .subList(survey.spans().indexOf(span) + 1, survey.spans().size());
        boolean repeated = later.stream()
                .anyMatch(other ->
                        other.firstRevision() <= span.lastRevision() && span.lastRevision() <= other.lastRevision());
        String choice = repeated ? " --at " + span.to() : " --rev " + span.lastRevision();
        boolean latest = survey.problems().isEmpty()
                && later.isEmpty()
                && survey.spans().stream()
                        .noneMatch(other -> DataLoss.isEmptied(other.lastRevision(), span.lastRevision()));
        return new LastSnapshot(
                Path.of(place),
                span.to(),
                span.lastRevision(),
                Optional.of(Quoting.of(place) + (latest ? "" : choice)));
    }
}
