package dev.quorate.feature.rescue.disasters;

import dev.quorate.Program;
import dev.quorate.base.concurrent.ParallelWork;
import dev.quorate.cluster.advice.Action;
import dev.quorate.feature.rescue.disasters.Fault.Kind;
import dev.quorate.feature.rescue.disasters.Report.Step;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A tired operator, who runs {@code recover} and does the first thing in its advice that can be done, until it says "healthy". They
 * know only what a person on site knows: whether a host is gone for good, and how to repair a network, a name or a clock, or
 * make room on a disk. They decide from the typed fields of the JSON output.
 */
final class Operator {

    private static final int MAX_ROUNDS = 16;
    private static final Duration WHEN_ASKED_TO_WAIT = Duration.ofSeconds(8);
    private static final Pattern NEW_HOST = Pattern.compile("(etcd\\d)(=|(?: \\S+)*? --host )ADDRESS");

    private final Lab lab;
    private final Incident incident;
    private final Rules rules;
    private final boolean guided;
    private final List<String> typed = new ArrayList<>();
    private Optional<Fault> consoleKill;

    /** Whether something has happened since the advice was given. */
    private boolean outdated;

    private Optional<Instant> firstLine = Optional.empty();

    private final ReturningHosts returning;
    private final List<Report> reports = new ArrayList<>();
    private boolean readsOn;

    /** What {@code recover --repair} has said at its end. */
    private Optional<Report> afterRepair = Optional.empty();

    /** @param guided whether they let {@code recover --repair} run the commands that it can */
    Operator(Lab lab, Incident incident, Rules rules, boolean guided) {
        this.guided = guided;
        this.returning = new ReturningHosts(lab, incident);
        this.lab = lab;
        this.incident = incident;
        this.rules = rules;
        this.consoleKill = lab.scenario().faults().stream()
                .filter(fault -> fault.kind() == Kind.KILLED_CONSOLE)
                .findFirst();
    }

    /** They also follow the advice at the end of a repair, and that for a healthy cluster. */
    Operator followingLaterAdvice() {
        readsOn = true;
        return this;
    }

    List<Report> reports() {
        return Collections.unmodifiableList(reports);
    }

    /** The advised lines so far. */
    List<String> typed() {
        return Collections.unmodifiableList(typed);
    }

    /** When the first of them was typed. */
    Optional<Instant> firstLine() {
        return firstLine;
    }

    /** Returns whether the cluster is healthy in the end. If not, the rest is up to a person. */
    boolean rescue() throws IOException, InterruptedException {
        for (int round = 0; round < MAX_ROUNDS; round++) {
            Report said = readsOn ? latest() : diagnose(round == 0);
            reports.add(said);
            if (returning.comeBackAfter(said)) {
                rules.countAgain();
            } else if (said.healthy()) {
                rules.judgeHealthy("recover");
                if (!ended(Kind.HOST_BACK_LATER) && !(readsOn && followAny(untried(said.advice())))) {
                    return true;
                }
            } else if (!followAny(said.advice())) {
                rules.judgeEnd(said.advice());
                return false;
            }
        }
        throw Rules.broken(1, "the advice does not end");
    }

    private Report latest() throws IOException, InterruptedException {
        Report said = afterRepair.isPresent()
                ? afterRepair.get()
                : Report.of(lab.type("recover -w json").output());
        afterRepair = Optional.empty();
        Rules.require(1, !said.condition().isEmpty(), "recover gives no diagnosis");
        rules.judgeDiagnosis(said, !typed.isEmpty());
        return said;
    }

    private List<Step> untried(List<Step> advice) {
        return advice.stream().filter(step -> !typed.contains(step.command())).toList();
    }

    /** Runs {@code recover}, and meanwhile {@code status}, as monitoring would. The slow {@code doctor} runs once, if the cluster serves. */
    private Report diagnose(boolean first) throws IOException, InterruptedException {
        String flags = " -w json" + incident.endpointsFlag();
        List<Program.Result> results = new ParallelWork(2).all(List.of("status" + flags, "recover" + flags), lab::type);
        Report said = Report.of(results.getLast().output());
        Rules.require(
                1,
                !said.condition().isEmpty(),
                "recover gives no diagnosis: " + results.getLast().error());
        rules.judgeDiagnosis(said, !typed.isEmpty());
        rules.judgeClaim("status", results.getFirst());
        if (first && results.getFirst().status() == 0) {
            rules.judgeClaim("doctor", lab.type("doctor --period 1ms -w json"));
        }
        return said;
    }

    /** Follows the first alternative that can be done, with its further steps. */
    private boolean followAny(List<Step> advice) throws IOException, InterruptedException {
        boolean begun = false;
        outdated = false;
        for (Step step : advice) {
            if (begun && (!step.further() || outdated)) {
                break;
            }
            if (begun == step.further()) {
                begun |= follow(step);
            }
        }
        return begun;
    }

    /** False if it cannot be done. */
    private boolean follow(Step step) throws IOException, InterruptedException {
        if (helps(step)) {
            return true;
        }
        boolean noHost =
                step.action() == Action.CHECK_HOSTS && incident.present().isEmpty();
        boolean noSpare =
                returning.areAway() && NEW_HOST.matcher(step.command()).find();
        if (noSpare || step.command().isEmpty() || step.needsOtherSnapshot() || noHost) {
            return false;
        }
        if (!repairs(step)) {
            type(withHosts(step.command()), step);
            outdated |= step.action() == Action.UPDATE_COPY;
        }
        return true;
    }

    /** False if the command must be typed. One that is killed is typed too, because it leaves no report of its steps. */
    private boolean repairs(Step step) throws IOException, InterruptedException {
        if (!guided
                || consoleKill.isPresent()
                || NEW_HOST.matcher(step.command()).find()) {
            return false;
        }
        firstLine = firstLine.or(() -> Optional.of(Instant.now()));
        var repair = new GuidedRepair(lab, incident, rules);
        List<String> commands = repair.run();
        afterRepair = commands.isEmpty() ? Optional.empty() : repair.last();
        commands.forEach(command -> typed.add("--repair: " + command));
        outdated |= !commands.isEmpty();
        return !commands.isEmpty();
    }

    /** Does what the advice asks of a person, if it applies. */
    private boolean helps(Step step) throws IOException, InterruptedException {
        if (!Collections.disjoint(step.goneHosts(), incident.hitBy(Kind.HOST_BACK_LATER))) {
            return ended(Kind.HOST_BACK_LATER);
        }
        return switch (step.action()) {
            case WAIT, WAIT_FOR_CONNECTIONS, WAIT_FOR_TRANSFER, NAME_ENDPOINTS -> {
                Thread.sleep(WHEN_ASKED_TO_WAIT);
                yield true;
            }
            case START_HOSTS, CHECK_HOSTS -> ended(Kind.HOST_BACK_LATER);
            case FREE_DISK_SPACE, FREE_DISK_SPACE_IN_TIME, MAKE_ROOM_FOR_RECOVERY -> ended(Kind.FULL_DISK);
            case REPAIR_NETWORK -> ended(Kind.PARTITION) || ended(Kind.ONE_WAY_BLOCK);
            case REPAIR_NAMES -> ended(Kind.UNRESOLVED_NAMES);
            case CORRECT_CLOCK -> ended(Kind.CLOCK_SKEW);
            case STOP_DAMAGED -> {
                for (String member : incident.present()) {
                    if (lab.site().runs(member)) {
                        lab.site().kill(member);
                    }
                }
                outdated = true;
                yield true;
            }
            case ENABLE_COMMAND -> {
                outdated = lab.hints().follow("recover", step.effect());
                yield outdated;
            }
            case COMPARE_SLOWLY -> ended(Kind.SLOW_HASH);
            default -> false;
        };
    }

    private boolean ended(Kind kind) throws IOException, InterruptedException {
        boolean ended = incident.end(kind);
        if (ended) {
            outdated = kind == Kind.HOST_BACK_LATER;
            rules.countAgain();
        }
        return ended;
    }

    private String withHosts(String line) throws IOException {
        var filled = new StringBuilder();
        Matcher wanted = NEW_HOST.matcher(line);
        while (wanted.find()) {
            wanted.appendReplacement(filled, "$1$2" + incident.provideHost(wanted.group(1)));
        }
        return wanted.appendTail(filled).toString();
    }

    private void type(String line, Step step) throws IOException, InterruptedException {
        rules.beforeLine(line);
        typed.add(line);
        firstLine = firstLine.or(() -> Optional.of(Instant.now()));
        String agreed = Lab.withFlag(line, "--yes -w json");
        OldFiles old = OldFiles.of(lab, incident.present());
        Installations installed = Installations.of(lab);
        Program.Result result;
        if (consoleKill.isPresent()) {
            result = KilledCommand.run(
                    lab,
                    agreed,
                    1
                            + consoleKill.get().detail()
                                    % (4 * lab.scenario().members().size()));
            consoleKill = Optional.empty();
            outdated = true;
            rules.countAgain();
        } else {
            result = lab.type(agreed);
        }
        old.requireKept();
        installed.requireKeptBy(step);
        rules.afterLine(step, result);
    }
}
