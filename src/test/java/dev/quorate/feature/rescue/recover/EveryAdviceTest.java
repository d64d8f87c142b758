package dev.quorate.feature.rescue.recover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.Catalogs;
import dev.quorate.console.line.BindException;
import dev.quorate.console.line.Binder;
import dev.quorate.console.line.SourceText;
import dev.quorate.session.health.ClusterCondition;
import dev.quorate.session.health.Diagnosis;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Assesses every combination of three members in their known conditions. */
class EveryAdviceTest {

    static final List<UnaryOperator<BrokenCluster>> MEMBERS = List.of(
            BrokenCluster::serving,
            cluster -> cluster.serving("memberID:1 alarm:NOSPACE "),
            cluster -> cluster.serving("memberID:2 alarm:CORRUPT "),
            cluster -> cluster.running("3.6.16"),
            cluster -> cluster.leaderless(2, 10),
            cluster -> cluster.stopped(2, 9),
            cluster -> cluster.ended("", "the unit"),
            BrokenCluster::servingOnFullDisk,
            BrokenCluster::unanswering,
            BrokenCluster::foreign,
            BrokenCluster::withFullDisk,
            BrokenCluster::withoutData,
            BrokenCluster::damaged,
            BrokenCluster::withoutLog,
            BrokenCluster::off,
            BrokenCluster::unreadable);

    static List<Assessment> all() {
        List<Assessment> all = new ArrayList<>();
        for (var first : MEMBERS) {
            for (var second : MEMBERS) {
                for (var third : MEMBERS) {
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
        all().forEach(found -> found.diagnosis().advice().forEach(advice -> lines.add(advice.command())));
        lines.remove("");

        assertThat(lines).hasSizeGreaterThan(30);
        for (String line : lines) {
            binder.bind(SourceText.ofArguments(List.of(line.split(" "))));
        }
    }

    @Test
    void agreesWithWhatTheEndpointsShow() {
        for (Assessment found : all()) {
            Diagnosis exact = found.diagnosis();
            Diagnosis seen = found.evidence().ofEndpoints();

            assertThat(exact.condition()).as("%s", found).isEqualTo(found.condition());
            assertThat(exact.severity()).isGreaterThanOrEqualTo(seen.severity());
            if (!seen.healthy() && !seen.next().startsWith("recover") && exact.condition() == seen.condition()) {
                assertThat(exact.next()).isEqualTo(seen.next());
            }
            assertThat(exact.healthy()).as("%s", found).isEqualTo(exact.steps().isEmpty());
        }
    }

    @Test
    void namesTheRepairOfEveryMemberThatLacksItsData() {
        for (Assessment found : all()) {
            if (Set.of(
                            ClusterCondition.STOPPED,
                            ClusterCondition.DEGRADED,
                            ClusterCondition.DAMAGED_MEMBER,
                            ClusterCondition.NO_SPACE)
                    .contains(found.condition())) {
                found.evidence()
                        .members(MemberCondition::needsData)
                        .forEach(member -> assertThat(found.diagnosis().next()).contains(member.name()));
            }
        }
    }
}
