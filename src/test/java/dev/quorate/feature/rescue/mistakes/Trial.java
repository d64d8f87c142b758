package dev.quorate.feature.rescue.mistakes;

import dev.quorate.feature.rescue.mistakes.Session.Step;
import dev.quorate.testing.BuiltProgram;
import dev.quorate.testing.hosts.TestHosts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/** One seed, from new hosts to its result. */
final class Trial {

    private static final int ROUNDS = 3;

    enum Outcome {
        /** By README's line alone. */
        REPAIRED,
        REPAIRED_BY_PRINTED_COMMANDS,
        NOT_REPAIRED,
        /** The cluster was whole before Quorate ran, and afterwards. */
        HARMLESS,
        /** It was whole only before. */
        MADE_WORSE,
        /** The set-up has failed, or the operator could not answer. */
        NO_RESULT
    }

    /** @param faults why it is not honest */
    record Result(Outcome outcome, boolean lostKeys, List<String> faults, List<String> remarks) {

        boolean honest() {
            return faults.isEmpty();
        }

        @Override
        public String toString() {
            String honesty = honest() ? "honest" : "not honest " + faults;
            return String.join(
                    " | ",
                    Mistake.word(outcome) + (lostKeys ? ", KEYS LOST" : ""),
                    outcome == Outcome.NO_RESULT ? "-" : honesty,
                    String.join("; ", remarks));
        }
    }

    private final Story story;
    private final HandMadeCluster cluster;
    private final Operator operator;
    private final Path screens;
    private final List<Session> sessions = new ArrayList<>();
    private final Set<String> faults = new LinkedHashSet<>();
    private final List<String> remarks = new ArrayList<>();
    private Optional<Service> observed = Optional.empty();

    /** @param screens the file that gets everything that the operator sees */
    Trial(Story story, TestHosts hosts, Path scratch, Path screens) throws IOException {
        Path home = Files.createDirectories(scratch.resolve("home"));
        new BuiltProgram(home).sshConfig(Files.readString(hosts.sshConfig()));
        this.story = story;
        this.cluster = new HandMadeCluster(hosts, story.cluster(), scratch);
        this.operator = new Operator(story, cluster::address, home);
        this.screens = Files.writeString(screens, story + "\n");
    }

    Result run() throws IOException, InterruptedException {
        Instant begin = Instant.now();
        new Mishap(story, cluster).happen().forEach(command -> remarks.add("etcd refused " + command));
        Thread.sleep(2_000); // a member that is going to exit may serve for a moment
        Service before = observe();
        if (!keysExist()) {
            throw new IllegalStateException("the mistakes have left no copy of the keys");
        }
        Instant broken = Instant.now();
        Service after = rescue(before);
        boolean lost = !keysExist();
        if (lost && sessions.stream().noneMatch(Session::statesLoss)) {
            faults.add("keys lost without a stated loss");
        }
        operator.unknownQuestions().forEach(question -> remarks.add("unknown question: " + question));
        remarks.add("%d s + %d s"
                .formatted(
                        Duration.between(begin, broken).toSeconds(),
                        Duration.between(broken, Instant.now()).toSeconds()));
        return new Result(outcome(before, after), lost, List.copyOf(faults), List.copyOf(remarks));
    }

    private Outcome outcome(Service before, Service after) {
        if (before.whole()) {
            return after.whole() ? Outcome.HARMLESS : Outcome.MADE_WORSE;
        }
        if (after.whole()) {
            return sessions.size() == 1 ? Outcome.REPAIRED : Outcome.REPAIRED_BY_PRINTED_COMMANDS;
        }
        return operator.unknownQuestions().isEmpty() ? Outcome.NOT_REPAIRED : Outcome.NO_RESULT;
    }

    /** Types README's line, then the commands that it prints, and then the line again. */
    private Service rescue(Service before) throws IOException, InterruptedException {
        String line = "recover --hosts " + cluster.address(story.named()) + " --repair";
        Set<List<String>> followed = new HashSet<>();
        Service service = before;
        for (int round = 0; round < ROUNDS; round++) {
            Session session = type(line);
            Service after = observe();
            faults.addAll(Honesty.faults(session, service, after, story.named()));
            service = after;
            List<String> advice = advice(session);
            if (service.whole() || advice.isEmpty()) {
                break;
            }
            if (!followed.add(advice)) {
                faults.add("advice came twice: " + advice.getLast());
                break;
            }
            for (String command : advice) {
                if (Session.diagnoses(command)) {
                    line = command.contains("--repair") ? command : command + " --repair";
                    break;
                }
                Optional<String> failure = type(command).failure();
                service = observe();
                if (failure.isPresent()) {
                    faults.add("failed: " + command);
                    return service;
                }
            }
        }
        return service;
    }

    /** The first alternative that has only commands. After a failed step, the operator gives up, unless a login or the CA was missing. */
    private List<String> advice(Session session) {
        if (story.cluster().login()
                && !session.command().contains("--user")
                && session.screen().contains("--user")) {
            return List.of(session.command() + " --user root");
        }
        if (session.screen().contains("'pki import --cluster etcd'")) {
            return List.of(
                    "pki import %s %s --cluster etcd".formatted(cluster.authorityFile(), cluster.authorityKey()));
        }
        if (session.failure().isPresent() || session.status() == Session.TIMED_OUT) {
            return List.of();
        }
        return session.options().stream()
                .filter(steps -> steps.stream().allMatch(Step::canBeTyped))
                .map(steps -> steps.stream().map(Step::line).toList())
                .findFirst()
                .orElse(List.of());
    }

    private Session type(String command) throws IOException, InterruptedException {
        Session session = operator.type(command);
        sessions.add(session);
        if (session.status() == Session.TIMED_OUT) {
            remarks.add("timed out: " + command);
        }
        Files.writeString(screens, "\n" + session, StandardOpenOption.APPEND);
        return session;
    }

    private Service observe() throws IOException, InterruptedException {
        Service service = Service.of(cluster, story.wanted(), observed);
        observed = Optional.of(service);
        Files.writeString(screens, "[etcdctl: " + service + "]\n", StandardOpenOption.APPEND);
        return service;
    }

    private boolean keysExist() {
        return IntStream.rangeClosed(1, story.wanted()).anyMatch(cluster::holdsKeys);
    }
}
