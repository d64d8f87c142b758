package dev.quorate.adapter.etcd.grpc;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.Readiness;
import dev.quorate.base.failure.Interruption;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.time.FairStopwatch;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Reads a member's own health checks, at {@code /livez} and {@code /readyz} of its client URL (etcd 3.4.29, 3.5.11 and
 * newer). A check that cannot be completed gets no answer instead of a bad one: etcd waits as long as its client does.
 */
record HealthChecks(HttpPages pages) {

    private static final Pattern FAILED = Pattern.compile("(?m)^\\[-](\\w+) failed: (.*)$");

    /** Fails on every learner. Not reported, because the member's role already shows it. */
    private static final String LEARNS = "non_learner";

    /** An election ends the reads that wait on all members. That is no fault of the member, which has a leader again. */
    private static final String ELECTED = "etcdserver: leader changed";

    private static final int OK = 200;
    private static final int NOT_FOUND = 404;
    private static final int UNAVAILABLE = 503;
    private static final int MAX_PAGE_BYTES = 1 << 16;

    /** The result of reading one page. */
    private record Page(Outcome outcome, String text) {
        static final Page SILENT = new Page(Outcome.SILENT, "");
        static final Page UNKNOWN = new Page(Outcome.UNKNOWN, "");
    }

    private enum Outcome {
        GOOD,
        BAD,
        SILENT,
        MISSING,
        UNKNOWN
    }

    /** Unknown also if this process could not run for long enough to receive the answer. */
    Readiness readiness(Endpoint endpoint, Duration timeout) {
        long end = System.nanoTime() + timeout.toNanos();
        FairStopwatch watch = FairStopwatch.start();
        HttpClient client = pages.client(endpoint, timeout);
        try {
            var ready = get(client, endpoint, "/readyz");
            var alive = get(client, endpoint, "/livez");
            Page readiness = await(ready, end);
            if (readiness.outcome() == Outcome.SILENT && watch.elapsed().compareTo(timeout.dividedBy(2)) < 0) {
                return Readiness.UNKNOWN;
            }
            return switch (readiness.outcome()) {
                case GOOD -> Readiness.READY;
                case MISSING -> Readiness.NOT_OFFERED;
                case UNKNOWN -> Readiness.UNKNOWN;
                case BAD -> failures(readiness);
                case SILENT -> silence(await(alive, end), EndpointProbe.seconds(timeout));
            };
        } finally {
            client.shutdownNow();
        }
    }

    private static Readiness silence(Page life, String waited) {
        return switch (life.outcome()) {
            case GOOD ->
                Readiness.notReady(
                        "the member can read its local data, but a linearizable read did not finish within " + waited);
            case BAD -> failures(life);
            case SILENT ->
                Readiness.notReady("even a read of the member's local data did not finish within " + waited
                        + "; a defragmentation may be running, or the disk may be slow");
            case MISSING, UNKNOWN -> Readiness.UNKNOWN;
        };
    }

    private static Readiness failures(Page page) {
        String failures = FAILED.matcher(page.text())
                .results()
                .filter(check ->
                        !check.group(1).equals(LEARNS) && !check.group(2).contains(ELECTED))
                .map(check -> check.group(1).replace('_', ' ') + ": " + check.group(2))
                .sorted()
                .collect(Collectors.joining("; "));
        return failures.isEmpty() ? Readiness.READY : Readiness.notReady(failures);
    }

    private CompletableFuture<HttpResponse<String>> get(HttpClient client, Endpoint endpoint, String path) {
        URI page;
        try {
            page = pages.address(endpoint, path);
        } catch (OperatorException e) {
            return CompletableFuture.failedFuture(e);
        }
        HttpRequest request = HttpRequest.newBuilder(page).build();
        return client.sendAsync(request, BodyHandlers.limiting(BodyHandlers.ofString(), MAX_PAGE_BYTES));
    }

    private static Page await(CompletableFuture<HttpResponse<String>> answer, long end) {
        try {
            HttpResponse<String> page = answer.get(Math.max(0, end - System.nanoTime()), TimeUnit.NANOSECONDS);
            return switch (page.statusCode()) {
                case OK -> new Page(Outcome.GOOD, page.body());
                case UNAVAILABLE -> new Page(Outcome.BAD, page.body());
                case NOT_FOUND -> new Page(Outcome.MISSING, "");
                default -> Page.UNKNOWN;
            };
        } catch (TimeoutException e) {
            return Page.SILENT;
        } catch (ExecutionException e) {
            return Page.UNKNOWN;
        } catch (InterruptedException e) {
            throw new Interruption(e);
        }
    }
}
