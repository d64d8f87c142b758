package dev.quorate.feature.rescue.disasters;

import dev.quorate.Program;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.cluster.advice.Action;
import dev.quorate.feature.rescue.disasters.Change.Operation;
import dev.quorate.feature.rescue.disasters.Fault.Kind;
import dev.quorate.feature.rescue.disasters.Fault.Part;
import dev.quorate.feature.rescue.disasters.Report.Unfinished;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.testing.etcd.EtcdBinaries;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Begins the {@link Change} of a scenario, stops it halfway, and ends it after the rescue. It judges rules 7, 9 and 10 of {@link Rules}. */
final class Halfway {

    /** The member that a cluster of three grows by, and one of four shrinks by. */
    static final String FOURTH = "etcd4";

    private static final String UP = "cluster up lab";
    private static final String PLAIN = "tls: {clients: none, peers: none}";
    private static final Pattern QUESTION =
            Pattern.compile(".*clients.*(: continuing because of --yes|and continues without asking)");

    private final Lab lab;
    private final Change change;
    private final Path file;
    private final String before;
    private final FormerClient client;
    private final Optional<Colleague> colleague;

    /** Whether a question has said that clients will be refused. */
    private boolean asked;

    private boolean handedOver;

    Halfway(Lab lab, Change change) throws IOException {
        this.lab = lab;
        this.change = change;
        this.file = Lab.clusterIn(lab.home()).file();
        this.before = Files.readString(file);
        this.client = new FormerClient(lab);
        this.colleague =
                change.event().isTakeover() ? Optional.of(new Colleague(lab, change.event())) : Optional.empty();
    }

    /** Returns the faults of the event. */
    List<Fault> stop() throws IOException, InterruptedException {
        if (!begin()) {
            Rules.require(7, change.paused(), "the operation was complete before it could be killed");
            lab.transcript().add("the pause came after the last member");
            takeOver(false);
            return faults();
        }
        takeOver(true);
        requireNamed(colleague.isPresent() ? List.of("status") : List.of("status", "doctor --period 1ms"));
        if (colleague.isPresent() && change.operation() == Operation.RESTORE && !change.abandoned()) {
            Rules.require(
                    10, lab.type(unattended(command())).status() == 0, "the colleague cannot continue the restore");
        }
        return event();
    }

    /** Returns whether the operation is unfinished. */
    boolean begin() throws IOException, InterruptedException {
        Files.writeString(file, edited());
        if (change.operation() == Operation.NEW_HOST) {
            lab.site().readdress(moving());
        }
        String line = unattended(command());
        Program.Result result = lab.followingHints(line, () -> run(line));
        heed(result);
        boolean asIntended = switch (change.stop()) {
            case KILLED -> result.status() == KilledCommand.KILLED;
            case INTERRUPTED -> result.status() == ExitCode.INTERRUPTED.status();
            case PAUSED -> !result.text().contains("Error:");
            case COMPLETED -> false;
        };
        Rules.require(7, result.status() == 0 || asIntended || isHalted(result), "the operation has failed by itself");
        return result.status() != 0;
    }

    private Program.Result run(String line) throws IOException, InterruptedException {
        Thread console = Thread.currentThread();
        return switch (change.stop()) {
            case KILLED -> KilledCommand.run(lab, line, change.steps());
            case PAUSED -> stopped(line, this::pause);
            case INTERRUPTED -> {
                Program.Result result = stopped(line, console::interrupt);
                Thread.interrupted(); // it was meant for the command
                yield result;
            }
            case COMPLETED -> lab.type(line, Lab.console(lab.home()));
        };
    }

    /** Returns the faults that belong to the event. */
    List<Fault> event() throws IOException, InterruptedException {
        if (change.event() == Change.Event.OTHER_CHANGE) {
            heed(lab.type(unattended(otherChange())));
        }
        return faults();
    }

    /** From now on, somebody else than the one who began it is at the console. */
    void handOver() {
        handedOver = true;
    }

    private String moving() {
        return "etcd" + (1 + change.detail() % 3);
    }

    private void takeOver(boolean unfinished) throws IOException, InterruptedException {
        if (colleague.isEmpty()) {
            return;
        }
        colleague.get().takeOver();
        if (change.event() == Change.Event.COLLEAGUE_WITH_STALE_COPY) {
            Rules.require(7, unfinished().isEmpty() != unfinished, "the colleague is not told what is unfinished");
            colleague.get().updateCopy();
        }
    }

    private String edited() {
        return switch (change.operation()) {
            case SETTINGS ->
                before.replace(
                        "bcrypt-cost: 4",
                        Draft.withOption(
                                before, before.contains("snapshot-count") ? "max-wals: 7" : "snapshot-count: 5000"));
            case MOVE -> before.replace("configuration:\n", "configuration:\n  ports: {peer: 2390}\n");
            case TLS_SWITCH -> before.replace(PLAIN, "tls: {clients: mutual, peers: mutual}");
            case UPGRADE, RENEWAL, ROTATION, GROW, SHRINK, RESTORE, NEW_HOST -> before;
        };
    }

    private String command() throws IOException {
        return switch (change.operation()) {
            case SETTINGS, MOVE, TLS_SWITCH -> UP;
            case UPGRADE -> "cluster upgrade %s lab".formatted(EtcdBinaries.V3_6);
            case RENEWAL -> "pki renew --all --install";
            case ROTATION -> "pki rotate-ca lab";
            case GROW -> "cluster grow %s=%s lab".formatted(FOURTH, lab.site().address(FOURTH));
            case SHRINK -> "cluster shrink %s lab".formatted(FOURTH);
            case NEW_HOST ->
                "member replace %s lab --host %s".formatted(moving(), lab.site().address(moving()));
            case RESTORE -> "recover restore %s lab".formatted(snapshot());
        };
    }

    private Path snapshot() throws IOException {
        try (Stream<Path> files =
                Files.list(Colleague.firstOperatorsDirectory(lab.home()).resolve("snapshots"))) {
            return files.filter(each -> each.getFileName().toString().matches("\\d+T\\d+Z\\.db"))
                    .findFirst()
                    .orElseThrow();
        }
    }

    /** It may be refused. */
    private String otherChange() throws IOException {
        List<String> others = new ArrayList<>(List.of("cluster restart lab", "member replace etcd2 lab", UP));
        others.remove(command());
        return others.get(change.detail() % others.size());
    }

    private static String unattended(String line) {
        boolean soaks = line.matches("(cluster (upgrade|downgrade|restart)|pki rotate-ca) .*");
        return line + (soaks ? " --soak 0s" : "") + " --yes";
    }

    /** The pause comes from another console, as soon as the hosts know of the change. */
    private void pause() {
        lab.transcript()
                .add(Lab.console(lab.home())
                        .runCommand(lab.loggedIn("cluster pause lab"))
                        .text());
    }

    private Program.Result stopped(String line, Runnable stop) {
        var left = new AtomicInteger(change.steps());
        Program.Result result = Lab.console(lab.home())
                .noting(note -> {
                    if (KilledCommand.counts(line, note, lab.scenario().layout().tls())
                            && left.decrementAndGet() == 0) {
                        stop.run();
                    }
                })
                .runScript(lab.loggedIn(line + " --debug"));
        lab.transcript()
                .add("> %s (%s after %d steps)%nstatus %d%n%s"
                        .formatted(line, change.stop(), change.steps(), result.status(), result.text()));
        return result;
    }

    /** The applications follow a question about them, as their owners would. */
    private void heed(Program.Result result) {
        if (result.text().lines().anyMatch(QUESTION.asMatchPredicate())) {
            asked = true;
            if (change.operation() == Operation.TLS_SWITCH) {
                lab.clientsUseTls().set(!result.text().contains("already changed to TLS"));
            }
        }
    }

    /** After a question, the applications may need a moment to reconnect. The change halts meanwhile, and is repeated. */
    private boolean isHalted(Program.Result result) {
        return asked && result.text().contains("is now refused");
    }

    private List<Fault> faults() throws InterruptedException {
        List<String> voters = new ArrayList<>(List.of("etcd1", "etcd2", "etcd3"));
        Collections.shuffle(voters, new Random(change.detail()));
        List<String> all = new ArrayList<>(voters);
        if (lab.site().runs(FOURTH)) {
            all.add(FOURTH);
        }
        return switch (change.event()) {
            case CRASH -> List.of(new Fault(Kind.KILL, Part.ALL, voters.subList(0, 1), false, 0));
            case TWO_CRASHES -> List.of(new Fault(Kind.KILL, Part.ALL, voters.subList(0, 2), false, 0));
            case LOST_DATA -> List.of(new Fault(Kind.WIPE, Part.ALL, voters.subList(0, 1), false, 0));
            case RESTART_OF_ALL -> List.of(new Fault(Kind.KILL, Part.ALL, all, true, 0));
            case UNAPPLIED_EDIT ->
                List.of(new Fault(
                        change.detail() % 3 == 0 ? Kind.KILL : Kind.WIPE, Part.ALL, voters.subList(0, 1), false, 0));
            case EXCLUDED_HOSTS_RETURN -> List.of(new Fault(Kind.HOST_GONE, Part.ALL, voters.subList(0, 2), false, 0));
            case NOTHING, OTHER_CHANGE, COLLEAGUE_WITH_EMPTY_HOME, COLLEAGUE_WITH_STALE_COPY -> List.of();
        };
    }

    private List<Unfinished> unfinished() throws IOException, InterruptedException {
        return Report.of(lab.type("recover -w json").output()).unfinished();
    }

    /** Rule 7: {@code recover} names the operation, and {@code commands} give the same ways to end it. */
    private void requireNamed(List<String> commands) throws IOException, InterruptedException {
        List<Unfinished> named = unfinished();
        Rules.require(7, named.size() == 1, "recover names these as unfinished: " + named);
        for (String command : commands) {
            String said = lab.type(command).text().replaceAll("\\s+", " ");
            Rules.require(
                    7,
                    said.contains(named.getFirst().toContinue())
                            && said.contains(named.getFirst().toAbandon()),
                    "'%s' does not say how to end %s".formatted(command, named));
        }
    }

    /** Continues or abandons the operation, as {@code recover} says. Returns the lines that were typed. */
    List<String> end() throws IOException, InterruptedException {
        return end(unfinished());
    }

    List<String> end(List<Unfinished> named) throws IOException, InterruptedException {
        requireServed("after the advice");
        List<String> lines = new ArrayList<>();
        for (Unfinished operation : named) {
            boolean abandons = change.abandoned() && !operation.toAbandon().isEmpty();
            lines.addAll(abandons ? abandoning(operation) : List.of(continuing(operation)));
        }
        for (String line : lines) {
            Program.Result result = lab.type(line.startsWith("cluster abort") ? line : unattended(line));
            if (colleague.isPresent()
                    && change.issuesCertificates()
                    && colleague.get().getsAuthorityAfter(result)) {
                result = lab.type(unattended(line));
            }
            heed(result);
            if (isHalted(result)) {
                result = lab.type(unattended(line));
            }
            Rules.require(10, result.status() == 0, "'%s' has failed: %s".formatted(line, result.errorText()));
        }
        Rules.require(10, lines.isEmpty() || unfinished().isEmpty(), "something is still unfinished after " + lines);
        Rules.require(10, lab.type("cluster drift lab").status() == 0, "the hosts differ from the file after " + lines);
        requireServed("after " + lines);
        return lines;
    }

    /** The command that continues a recovery is in the advice. Somebody else is told to repeat it with their own copy of the snapshot. */
    private String continuing(Unfinished operation) throws IOException, InterruptedException {
        if (change.operation() != Operation.RESTORE) {
            return operation.toContinue();
        }
        Optional<String> advised = Report.of(
                        lab.type(operation.toContinue() + " -w json").output())
                .advice()
                .stream()
                .filter(step -> step.action() == Action.CONTINUE_RECOVERY)
                .map(Report.Step::command)
                .findFirst();
        Rules.require(7, advised.isPresent() || handedOver, "recover does not say how to continue the recovery");
        return advised.isPresent() ? advised.get() : command();
    }

    /** {@code cluster abort} undoes nothing, so the operator then applies the former file. */
    private List<String> abandoning(Unfinished operation) throws IOException {
        if (!operation.editFirst().isEmpty()) {
            boolean partly = operation.editFirst().contains("tls.clients");
            Files.writeString(file, partly ? before.replace("peers: none", "peers: mutual") : before);
        }
        if (!operation.toAbandon().startsWith("cluster abort")) {
            return List.of(operation.toAbandon());
        }
        if (change.operation() == Operation.UPGRADE) {
            return List.of(
                    operation.toAbandon(),
                    "cluster downgrade %s lab".formatted(lab.scenario().version()));
        }
        Files.writeString(file, before);
        return List.of(operation.toAbandon(), UP);
    }

    private void requireServed(String when) throws IOException, InterruptedException {
        for (var member : asked ? List.<NodeSpec>of() : lab.known().spec().members()) {
            Rules.require(
                    9,
                    !lab.site().runs(member.name()) || client.isServedBy(member.name()),
                    "%s, %s refuses a client that was served before, and no question has said so"
                            .formatted(when, member.name()));
        }
    }
}
