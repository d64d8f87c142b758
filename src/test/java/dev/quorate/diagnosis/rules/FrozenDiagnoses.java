package dev.quorate.diagnosis.rules;

import dev.quorate.backup.snapshot.LastSnapshot;
import dev.quorate.change.recovery.RecoveryPhase;
import dev.quorate.change.recovery.UnfinishedRecovery;
import dev.quorate.cluster.advice.Advice;
import dev.quorate.diagnosis.result.Diagnosis;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Records the diagnoses of all generated clusters, so that a change to the rules shows all its effects. Clusters whose diagnoses
 * differ only in the names of members share a line, which begins with their number.
 */
final class FrozenDiagnoses {
    private static final List<UnaryOperator<BrokenCluster>> MEMBERS = List.of(
            BrokenCluster::serving, cluster -> cluster.stopped(2, 9), BrokenCluster::withoutData, BrokenCluster::off);

    private final Map<String, Integer> outcomes = new TreeMap<>();
    private final Set<String> sentences = new TreeSet<>();

    /** The text for {@code assessed} and for some variants of a smaller set of clusters. */
    String of(List<Assessment> assessed) {
        for (Assessment found : assessed) {
            add("recover", found.diagnosis());
            add("status", MemberFixtures.ofEndpoints(found.evidence()));
        }
        var snapshot = new LastSnapshot(Path.of("a.db"), Instant.EPOCH, 5);
        vary("snapshot", cluster -> cluster.saved(snapshot).assessment());
        vary("no file", cluster -> cluster.withoutFile().assessment());
        vary("pods", cluster -> cluster.with(MemberFixtures.PODS).assessment());
        vary(
                "API server stopped",
                cluster -> cluster.with(MemberFixtures.API_SERVER_STOPPED).assessment());
        vary(
                "kubeadm expired",
                cluster -> cluster.with(MemberFixtures.KUBEADM_EXPIRED).assessment());
        for (RecoveryPhase phase : RecoveryPhase.values()) {
            var recovery = new UnfinishedRecovery(
                    "recover restore /a.db", Duration.ofMinutes(5), phase, List.of(), Optional.empty());
            vary(phase.name(), cluster -> cluster.during(recovery).assessment());
        }

        List<String> lines = new ArrayList<>();
        outcomes.forEach((outcome, count) -> lines.add("%4d %s".formatted(count, outcome)));
        lines.addAll(sentences);
        return String.join("\n", lines) + "\n";
    }

    private void vary(String variant, Function<BrokenCluster, Assessment> assess) {
        for (var first : MEMBERS) {
            for (var second : MEMBERS) {
                for (var third : MEMBERS) {
                    add(
                            variant,
                            assess.apply(third.apply(second.apply(first.apply(new BrokenCluster()))))
                                    .diagnosis());
                }
            }
        }
    }

    private void add(String variant, Diagnosis found) {
        String advice = found.options().all().stream()
                .map(option -> option.steps().stream()
                        .map(FrozenDiagnoses::brief)
                        .collect(Collectors.joining(" > ", " | ", "")))
                .collect(Collectors.joining());
        String outcome = "%s: %s %s%s".formatted(variant, found.condition(), found.severityWord(), advice);
        outcomes.merge(withoutNames(outcome), 1, Integer::sum);
        found.reasons().forEach(reason -> sentences.add("reason: " + withoutNames(reason)));
        found.advice().forEach(each -> sentences.add("effect: " + withoutNames(each.effect())));
    }

    private static String brief(Advice advice) {
        String words = advice.command().isEmpty()
                ? advice.effect().replaceFirst("^((\\S+ ){2}\\S+).*", "($1)")
                : advice.command();
        return words.replace(" --context prod", "").replace(" prod", "");
    }

    private static String withoutNames(String text) {
        return text.replaceAll("etcd\\d((, | --without )etcd\\d)*", "M");
    }
}
