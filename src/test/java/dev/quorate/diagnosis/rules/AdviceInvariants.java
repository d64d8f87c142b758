package dev.quorate.diagnosis.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.Catalogs;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.Hint;
import dev.quorate.cluster.advice.Action;
import dev.quorate.cluster.advice.Advice;
import dev.quorate.cluster.advice.Option;
import dev.quorate.console.line.BindException;
import dev.quorate.console.line.Binder;
import dev.quorate.console.line.SourceText;
import dev.quorate.diagnosis.evidence.ClusterEvidence;
import dev.quorate.diagnosis.evidence.ExpiredCertificate;
import dev.quorate.diagnosis.evidence.MemberCondition;
import dev.quorate.diagnosis.result.ClusterCondition;
import dev.quorate.diagnosis.result.Diagnosis;
import dev.quorate.kernel.command.DryRunResult;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** What must be true of the advice for any three members in their known conditions. A subclass chooses the clusters. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class AdviceInvariants {

    private static final Set<Action> REPAIRS = Set.of(Action.REPLACE_MEMBER, Action.REBUILD_MEMBER);
    private static final Failure CIRCULAR =
            new Failure("it is not safe", Hint.diagnose("run 'recover prod'"), ExitCode.ERROR);

    final List<Assessment> assessed;

    /** About 400 of the clusters, for the rules that assess a variant of each. */
    private final List<Supplier<BrokenCluster>> varied;

    AdviceInvariants(List<Supplier<BrokenCluster>> clusters) {
        assessed = clusters.stream().map(cluster -> cluster.get().assessment()).toList();
        varied = IntStream.iterate(0, index -> index < clusters.size(), index -> index + (clusters.size() / 400 | 1))
                .mapToObj(clusters::get)
                .toList();
    }

    /** Every combination of three members, with and without an expired certificate on this machine. */
    static List<Supplier<BrokenCluster>> everyCluster() {
        var expired = new ExpiredCertificate("this machine", "ca.crt", Instant.EPOCH);
        List<Supplier<BrokenCluster>> all = new ArrayList<>();
        for (var first : KnownMembers.ALL) {
            for (var second : KnownMembers.ALL) {
                for (var third : KnownMembers.ALL) {
                    Supplier<BrokenCluster> cluster = () -> third.apply(second.apply(first.apply(new BrokenCluster())));
                    all.add(cluster);
                    all.add(() -> cluster.get().expired(expired));
                }
            }
        }
        return all;
    }

    @Test
    void isALineThatRunsAsPrinted(@TempDir Path home) throws BindException {
        Binder binder = new Binder(Catalogs.real(home));
        Set<String> lines = new TreeSet<>();
        assessed.forEach(found -> found.diagnosis().advice().forEach(advice -> lines.add(advice.command())));
        lines.remove("");

        assertThat(lines).hasSizeGreaterThan(30);
        for (String line : lines) {
            binder.bind(SourceText.ofArguments(List.of(line.split(" "))));
        }
    }

    @Test
    void agreesWithWhatTheEndpointsShow() {
        for (Assessment found : assessed) {
            Diagnosis exact = found.diagnosis();
            Diagnosis seen = MemberFixtures.ofEndpoints(found.evidence());

            assertThat(exact.healthy() && !seen.healthy()).as("%s", found).isFalse();
            assertThat(exact.severity()).isGreaterThanOrEqualTo(seen.severity());
            if (!seen.healthy() && !seen.next().startsWith("recover") && exact.condition() == seen.condition()) {
                assertThat(exact.next().replace(" --context prod", "")).isEqualTo(seen.next());
            }
            assertThat(exact.healthy()).as("%s", found).isEqualTo(exact.steps().isEmpty());
        }
    }

    @Test
    void namesTheRepairOfEveryMemberThatLacksItsData() {
        for (Assessment found : assessed) {
            if (Set.of(
                            ClusterCondition.STOPPED,
                            ClusterCondition.DEGRADED,
                            ClusterCondition.DAMAGED_MEMBER,
                            ClusterCondition.NO_SPACE)
                    .contains(found.condition())) {
                found.evidence()
                        .members(MemberCondition::needsData)
                        .forEach(member -> assertThat(found.diagnosis().advice())
                                .as("%s", found)
                                .anyMatch(step -> REPAIRS.contains(step.action())
                                        && step.members().contains(member.name())));
            }
        }
    }

    @Test
    void givesUpNoHostWithoutConfirmation() {
        for (Assessment found : assessed) {
            List<Advice> next = found.diagnosis().steps();

            assertThat(next).as("%s", found).noneMatch(Advice::conditional);
            if (!found.evidence().names(MemberCondition.HOST_SILENT).isEmpty()
                    && !found.evidence().quorum()) {
                assertThat(next)
                        .as("%s", found)
                        .noneMatch(step -> step.loss().writes() && step.action() != Action.REBUILD_MEMBER);
            }
        }
    }

    @Test
    void startsNoMemberThatARecoveryExcluded() {
        Set<Action> safe =
                Set.of(Action.KEEP_EXCLUDED, Action.REPLACE_HOST, Action.REMOVE_MEMBER, Action.SHRINK_CLUSTER);
        List<Action> advised = varied.stream()
                .flatMap(cluster -> cluster.get().withExcluded(true).diagnosis().advice().stream())
                .filter(step -> step.members().contains("etcd4"))
                .map(Advice::action)
                .distinct()
                .toList();

        assertThat(advised).isSubsetOf(safe).contains(Action.KEEP_EXCLUDED);
    }

    @Test
    void fencesAnExcludedMemberThatRunsBeforeAnythingElse() {
        for (Supplier<BrokenCluster> cluster : varied) {
            Diagnosis found = cluster.get().withExcluded(false).diagnosis();

            assertThat(found.next()).as("%s", found).startsWith("recover fence prod");
        }
    }

    @Test
    void putsAnOptionThatLosesNothingFirst() {
        for (Assessment found : assessed) {
            List<Boolean> loses = found.diagnosis().options().all().stream()
                    .map(Option::first)
                    .filter(step -> !step.conditional())
                    .map(step -> step.loss().writes())
                    .toList();

            assertThat(loses).as("%s", found).isSorted();
        }
    }

    /** Whatever the cluster and the refusal: nothing refused is offered, something is left to do, and no new step loses writes. */
    @Test
    void noRefusalLeadsInACircleOrToALoss() {
        for (Assessment first : assessed) {
            List<String> commands = first.untriedCommands();
            for (Failure refusal : commands.isEmpty() ? List.<Failure>of() : List.of(DryRunRulesTest.NO_CA, CIRCULAR)) {
                ClusterEvidence evidence = first.evidence();
                Map<String, DryRunResult> results = Map.of(commands.getFirst(), DryRunResult.refused(refusal));
                Diagnosis found = DiagnosisRules.assess(
                                evidence.with(evidence.records().with(List.of(), results)))
                        .diagnosis();

                assertThat(found.options().all())
                        .noneMatch(option -> results.containsKey(option.first().command()));
                assertThat(found.steps())
                        .isNotEmpty()
                        .noneMatch(step -> step.effect().contains("command again"));
                assertThat(found.steps())
                        .filteredOn(
                                step -> step.loss().writes() && !step.command().isEmpty())
                        .allMatch(step -> first.diagnosis().steps().stream().anyMatch(step::repeats));
            }
        }
    }
}
