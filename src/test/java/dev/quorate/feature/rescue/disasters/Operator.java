package dev.quorate.feature.rescue.disasters;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.quorate.Program;
import dev.quorate.base.concurrent.ParallelWork;
import dev.quorate.feature.rescue.disasters.Fault.Kind;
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
 * know only what a person on site knows: whether a host is gone for good, and how to mend a network or make room on a disk.
 */
final class Operator {

    private static final int MOST_ROUNDS = 16;
    private static final Duration WHEN_ASKED_TO_WAIT = Duration.ofSeconds(8);
    private static final Pattern NEW_HOST = Pattern.compile("(etcd\\d)(=| --host )ADDRESS");
    private static final Pattern IF_LOG_IS_GONE = Pattern.compile("If the log is gone, run (.+)");

    private final Lab lab;
    private final Incident incident;
    private final Rules rules;
    private final List<String> typed = new ArrayList<>();
    private Optional<Fault> consoleKill;

    /** Whether something has happened since the advice was given. */
    private boolean outdated;

    private Optional<Instant> firstLine = Optional.empty();

    Operator(Lab lab, Incident incident, Rules rules) {
        this.lab = lab;
        this.incident = incident;
        this.rules = rules;
        this.consoleKill = lab.scenario().faults().stream()
                .filter(fault -> fault.kind() == Kind.KILLED_CONSOLE)
                .findFirst();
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
        for (int round = 0; round < MOST_ROUNDS; round++) {
            JsonNode said = diagnose(round == 0);
            if (said.get("condition").asText().equals("healthy")) {
                rules.judgeHealthy("recover");
                if (!ended(Kind.HOST_BACK_LATER)) {
                    return true;
                }
            } else if (!followAny(said.get("advice"))) {
                rules.judgeEnd(said.get("advice").toString());
                return false;
            }
        }
        throw Rules.broken(1, "the advice does not end");
    }

    /** Runs {@code recover}, and meanwhile {@code status}, as monitoring would. The slow {@code doctor} runs once, if the cluster serves. */
    private JsonNode diagnose(boolean first) throws IOException, InterruptedException {
        List<Program.Result> results = new ParallelWork(2).all(List.of("status", "recover -w json"), lab::type);
        rules.judgeClaim("status", results.getFirst());
        if (first && results.getFirst().status() == 0) {
            rules.judgeClaim("doctor", lab.type("doctor --period 1ms"));
        }
        JsonNode said = new ObjectMapper().readTree(results.getLast().output());
        Rules.require(
                1,
                said.has("condition"),
                "recover gives no diagnosis: " + results.getLast().error());
        return said;
    }

    /** Follows the first alternative that can be done, with its further steps. */
    private boolean followAny(JsonNode advice) throws IOException, InterruptedException {
        boolean begun = false;
        outdated = false;
        for (JsonNode each : advice) {
            boolean further = each.path("further").asBoolean();
            if (begun && (!further || outdated)) {
                break;
            }
            if (begun == further) {
                begun |= follow(each.get("command").asText(), each.get("effect").asText());
            }
        }
        return begun;
    }

    /** False if it cannot be done. */
    private boolean follow(String line, String effect) throws IOException, InterruptedException {
        if (helps(line, effect)) {
            return true;
        }
        if (line.isEmpty()) {
            Matcher otherwise = IF_LOG_IS_GONE.matcher(effect);
            return otherwise.find() && follow(otherwise.group(1), effect);
        }
        if ((line + effect).contains(" FILE")
                || (line.startsWith("host facts") && incident.present().isEmpty())) {
            return false; // there is no other snapshot, and no host that could answer
        }
        type(withHosts(line), effect);
        return true;
    }

    /** Does what the advice asks of a person, if it applies. */
    private boolean helps(String line, String effect) throws IOException, InterruptedException {
        if (line.isEmpty() && effect.startsWith("wait")) {
            Thread.sleep(WHEN_ASKED_TO_WAIT);
            return true;
        }
        boolean asksForHost = line.contains("ADDRESS")
                || effect.contains("no host answers")
                || (line.isEmpty() && effect.matches(".*(start|make) .*hosts? of.*") && !effect.contains("room"));
        return (effect.matches(".*(make room|free disk space).*") && ended(Kind.FULL_DISK))
                || (effect.matches(".*(network|firewall|peer port).*") && ended(Kind.PARTITION))
                || (asksForHost && ended(Kind.HOST_BACK_LATER));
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

    private void type(String line, String effect) throws IOException, InterruptedException {
        rules.beforeLine(line, effect);
        typed.add(line);
        firstLine = firstLine.or(() -> Optional.of(Instant.now()));
        String agreed = Lab.withFlag(line, "--yes");
        OldFiles old = OldFiles.of(lab, incident.present());
        Program.Result result;
        if (consoleKill.isPresent()) {
            result = KilledLine.run(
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
        rules.afterLine(line, result);
    }
}
