package dev.quorate.diagnosis.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.Catalogs;
import dev.quorate.cluster.advice.Action;
import dev.quorate.cluster.advice.Advice;
import dev.quorate.cluster.advice.Option;
import dev.quorate.console.line.BindException;
import dev.quorate.console.line.Binder;
import dev.quorate.console.line.SourceText;
import dev.quorate.diagnosis.evidence.ExpiredCertificate;
import dev.quorate.diagnosis.evidence.MemberCondition;
import dev.quorate.diagnosis.result.ClusterCondition;
import dev.quorate.diagnosis.result.Diagnosis;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Assesses every combination of three members in their known conditions. */
class EveryAdviceTest {

    private static final Set<Action> REPAIRS = Set.of(Action.REPLACE_MEMBER, Action.REBUILD_MEMBER);

    static final List<Assessment> ALL = assessAll();

    private static List<Assessment> assessAll() {
        List<Assessment> all = new ArrayList<>();
        for (var first : KnownMembers.ALL) {
            for (var second : KnownMembers.ALL) {
                for (var third : KnownMembers.ALL) {
                    BrokenCluster cluster = third.apply(second.apply(first.apply(new BrokenCluster())));
                    all.add(cluster.assessment());
                    all.add(cluster.expired(new ExpiredCertificate("this machine", "ca.crt", Instant.EPOCH))
                            .assessment());
                }
            }
        }
        return all;
    }

    @Test
    void isALineThatRunsAsPrinted(@TempDir Path home) throws BindException {
        Binder binder = new Binder(Catalogs.real(home));
        Set<String> lines = new TreeSet<>();
        ALL.forEach(found -> found.diagnosis().advice().forEach(advice -> lines.add(advice.command())));
        lines.remove("");

        assertThat(lines).hasSizeGreaterThan(30);
        for (String line : lines) {
            binder.bind(SourceText.ofArguments(List.of(line.split(" "))));
        }
    }

    @Test
    void agreesWithWhatTheEndpointsShow() {
        for (Assessment found : ALL) {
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
        for (Assessment found : ALL) {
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
        for (Assessment found : ALL) {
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
    void putsAnOptionThatLosesNothingFirst() {
        for (Assessment found : ALL) {
            List<Boolean> loses = found.diagnosis().options().all().stream()
                    .map(Option::first)
                    .filter(step -> !step.conditional())
                    .map(step -> step.loss().writes())
                    .toList();

            assertThat(loses).as("%s", found).isSorted();
        }
    }
}
