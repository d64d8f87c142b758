package dev.quorate.feature.rescue.disasters;

import dev.quorate.feature.rescue.disasters.Clients.Write;
import dev.quorate.feature.rescue.disasters.Fault.Kind;
import dev.quorate.testing.Transcript;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.DynamicTest;
import org.opentest4j.TestAbortedException;

/** Runs seeds, several at a time as they mostly wait, and prints one line for each. */
final class Seeds implements AutoCloseable {

    static final Path TRANSCRIPTS = Path.of("target", "disasters");
    private static final Duration MAX_DURATION = Duration.ofMinutes(15);

    /** Makes the site for a scenario. */
    @FunctionalInterface
    interface Sites {
        Site open(Scenario scenario, Path home) throws IOException;
    }

    /** Runs a seed, and returns what has happened. */
    @FunctionalInterface
    interface Trial {
        String run(Lab lab, long seed) throws IOException, InterruptedException;
    }

    /** How many kinds of fault a seed has injected, and how many of them {@code recover} has named. */
    private record Naming(int injected, int named) {}

    private final String prefix;
    private final LongFunction<Scenario> scenarios;
    private final Sites sites;
    private final ExecutorService threads;
    private final List<Duration> outages = new CopyOnWriteArrayList<>();
    private final List<Naming> namings = new CopyOnWriteArrayList<>();
    private final Map<Long, Site> open = new ConcurrentHashMap<>();
    private final Thread atExit = new Thread(this::stop);

    Seeds(boolean hosts, int together, Sites sites) {
        this(hosts ? "hosts-" : "sandbox-", seed -> Scenario.of(seed, hosts), together, sites);
    }

    /** @param prefix of the names of the transcripts */
    Seeds(String prefix, LongFunction<Scenario> scenarios, int together, Sites sites) {
        this.prefix = prefix;
        this.scenarios = scenarios;
        this.sites = sites;
        this.threads = Executors.newFixedThreadPool(together);
        Runtime.getRuntime().addShutdownHook(atExit);
    }

    Stream<DynamicTest> tests(List<Long> seeds) {
        return tests(seeds, this::rescue, MAX_DURATION);
    }

    Stream<DynamicTest> tests(List<Long> seeds, Trial trial, Duration limit) {
        List<DynamicTest> tests = new ArrayList<>();
        for (long seed : seeds) {
            Future<?> run = threads.submit(() -> {
                run(seed, trial);
                return null;
            });
            tests.add(DynamicTest.dynamicTest("seed " + seed, () -> {
                try {
                    run.get(limit.toSeconds(), TimeUnit.SECONDS);
                } catch (ExecutionException e) {
                    throw e.getCause();
                } finally {
                    run.cancel(true);
                }
            }));
        }
        return tests.stream();
    }

    private void run(long seed, Trial trial) throws IOException {
        Scenario scenario = scenarios.apply(seed);
        String name = prefix + seed;
        var transcript = new Transcript(Files.createDirectories(TRANSCRIPTS).resolve(name + ".log"));
        Files.writeString(transcript.file(), scenario + "\n");
        Path home = Files.createTempDirectory(name + "-");
        Instant start = Instant.now();
        try (Site site = sites.open(scenario, home)) {
            open.put(seed, site);
            String outcome = withLogs(trial, new Lab(scenario, site, home, transcript), seed);
            report(
                    transcript,
                    "%s passed in %d s: %s => %s"
                            .formatted(
                                    name, Duration.between(start, Instant.now()).toSeconds(), scenario, outcome));
        } catch (TestAbortedException e) {
            throw e;
        } catch (AssertionError | Exception e) {
            if (threads.isShutdown()) {
                throw new TestAbortedException("the run was ended", e);
            }
            String failure = "%s failed: %s => %s".formatted(name, scenario, e);
            report(transcript, failure);
            throw new AssertionError(
                    "%s%nrepeat it with -Dseed=%d; see %s".formatted(failure, seed, transcript.file()), e);
        } finally {
            open.remove(seed);
            delete(home);
        }
    }

    private static void report(Transcript transcript, String line) {
        transcript.add(line);
        System.out.println(line);
    }

    private String rescue(Lab lab, long seed) throws IOException, InterruptedException {
        lab.build();
        try (var clients = new Clients(lab);
                var incident = new Incident(lab, clients)) {
            clients.start();
            incident.live();
            Optional<Change> change = lab.scenario().change();
            Optional<Halfway> halfway =
                    change.isPresent() ? Optional.of(new Halfway(lab, change.get())) : Optional.empty();
            incident.happen(
                    halfway.isPresent() ? halfway.get().stop() : lab.scenario().faults());
            var rules = new Rules(lab, incident, clients);
            var operator = new Operator(lab, incident, rules, isGuided(lab, seed));
            Instant start = Instant.now();
            boolean rescued = operator.rescue();
            lab.site().requireNoTraces();
            String outcome = operator.typed() + count(incident.injected(), rules.named());
            if (!rescued) {
                return outcome + ", then a person is needed";
            }
            if (halfway.isPresent()) {
                outcome += ", then " + halfway.get().end();
                rules.judgeEndOfOperation();
            }
            Optional<Duration> outage = clients.writes().stream()
                    .filter(write -> write.begun().isAfter(start) && !write.stray())
                    .findFirst()
                    .filter(write -> operator.firstLine()
                            .filter(write.acknowledged()::isAfter)
                            .isPresent())
                    .map(Write::acknowledged)
                    .map(first -> Duration.between(start, first));
            outage.ifPresent(outages::add);
            return outcome
                    + outage.map(time -> ", first write after " + time.toMillis() + " ms")
                            .orElse("");
        }
    }

    private static String withLogs(Trial trial, Lab lab, long seed) throws IOException, InterruptedException {
        try {
            return trial.run(lab, seed);
        } catch (AssertionError | ConditionTimeoutException e) {
            for (String member : lab.scenario().members()) {
                lab.transcript()
                        .add("the log of %s ends with:%n%s"
                                .formatted(member, lab.site().logEnd(member)));
            }
            throw e;
        }
    }

    /** Odd seeds on processes use {@code recover --repair}, unless {@code -Drepair} decides. Rule 8 needs the commands one by one. */
    private static boolean isGuided(Lab lab, long seed) {
        boolean usually = lab.site() instanceof SandboxSite && seed % 2 == 1;
        return lab.scenario().change().isEmpty()
                && Boolean.parseBoolean(System.getProperty("repair", Boolean.toString(usually)));
    }

    /** Counts the faults that {@code recover} has named, and lists the others. A killed console is no fault of the cluster. */
    private String count(Set<Kind> faults, Set<Kind> named) {
        List<Kind> injected =
                faults.stream().filter(kind -> kind != Kind.KILLED_CONSOLE).toList();
        List<Kind> missed =
                injected.stream().filter(kind -> !named.contains(kind)).toList();
        namings.add(new Naming(injected.size(), injected.size() - missed.size()));
        return missed.isEmpty() ? "" : ", not named: " + missed;
    }

    private static void delete(Path home) throws IOException {
        try (Stream<Path> tree = Files.walk(home)) {
            for (Path each : tree.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(each);
            }
        }
    }

    /** Members outlive this process, so none may be left. */
    private void stop() {
        threads.shutdownNow();
        open.values().forEach(Site::close);
        threads.close();
    }

    @Override
    public void close() {
        stop();
        Runtime.getRuntime().removeShutdownHook(atExit);
        if (namings.isEmpty()) {
            return;
        }
        System.out.printf(
                "recover named a true cause in %d of %d incidents, and %d of %d faults%n",
                namings.stream().filter(each -> each.named() > 0).count(),
                namings.size(),
                namings.stream().mapToInt(Naming::named).sum(),
                namings.stream().mapToInt(Naming::injected).sum());
        List<Duration> sorted = outages.stream().sorted().toList();
        if (!sorted.isEmpty()) {
            System.out.printf(
                    "time to a first write, in %d outages: median %d ms, worst %d ms%n",
                    sorted.size(),
                    sorted.get(sorted.size() / 2).toMillis(),
                    sorted.getLast().toMillis());
        }
    }
}
