package dev.quorate;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static dev.quorate.ArchitectureTest.PROGRAM;
import static dev.quorate.ArchitectureTest.inPackage;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaCall;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.node.UsableHints;
import dev.quorate.diagnosis.detect.Problems;
import dev.quorate.diagnosis.evidence.FailedRepair;
import dev.quorate.diagnosis.plan.Planner;
import dev.quorate.diagnosis.result.Diagnosis;
import dev.quorate.kernel.command.DryRunResult;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** The rules of {@link ArchitectureTest} that keep the three stages of the diagnosis apart. */
abstract class DiagnosisStageRules {

    private static final String[] STAGES = {
        "..diagnosis.detect", "..diagnosis.repair", "..diagnosis.plan", "..diagnosis.vet", "..diagnosis.rules"
    };

    @Test
    void noStageWaitsOrTouchesAFile() {
        DescribedPredicate<JavaCall<?>> blocks = DescribedPredicate.describe(
                "waits, or reads or writes a file",
                call -> call.getTarget().getThrowsClause().containsType(InterruptedException.class)
                        || call.getTarget().getThrowsClause().containsType(IOException.class)
                        || call.getTarget().getRawParameterTypes().stream()
                                .anyMatch(type -> type.isEquivalentTo(ClusterDirectory.class)));

        noClasses()
                .that()
                .resideInAnyPackage(STAGES)
                .should()
                .callCodeUnitWhere(blocks)
                .because("a diagnosis is a function of its evidence")
                .check(PROGRAM);
    }

    @Test
    void noDetectorSeesAnotherResult() {
        noClasses()
                .that()
                .haveSimpleNameEndingWith("Detectors")
                .should()
                .dependOnClassesThat()
                .belongToAnyOf(Problems.class, Diagnosis.class, Planner.class)
                .because("the only relation between problems is their position in Ladder")
                .check(PROGRAM);
    }

    @Test
    void noDetectorCallsAnother() {
        noClasses()
                .that()
                .haveNameMatching(".*\\.\\w+(Detectors?|Checks)(\\$.*)?")
                .and(inPackage("diagnosis"))
                .should()
                .accessTargetWhere(DescribedPredicate.describe(
                        "another detector",
                        access -> access.getTargetOwner()
                                        .getName()
                                        .matches("dev\\.quorate\\.diagnosis\\.\\w+\\.\\w+(Detectors?|Checks)")
                                && !access.getOriginOwner()
                                        .getName()
                                        .startsWith(access.getTargetOwner().getName())))
                .because("only Ladder and CheckTable know them all")
                .check(PROGRAM);
    }

    @Test
    void collectorsReturnFactsAndVettingCreatesNoAdvice() {
        noClasses()
                .that(inPackage("diagnosis.collect").or(inPackage("diagnosis.vet")))
                .should()
                .accessTargetWhere(DescribedPredicate.describe(
                        "a source of advice",
                        access -> (access.getTargetOwner().getSimpleName() + "." + access.getName())
                                .matches("AdviceTarget\\.advise|Advice\\.<init>|HostFact\\.remedy")))
                .check(PROGRAM);
    }

    @Test
    void onlyVettingKnowsDryRunsAndFailedRepairs() {
        noClasses()
                .that()
                .resideInAnyPackage("..diagnosis.detect", "..diagnosis.repair", "..diagnosis.plan")
                .should()
                .dependOnClassesThat()
                .belongToAnyOf(DryRunResult.class, FailedRepair.class, UsableHints.class)
                .because("only that stage withdraws advice")
                .check(PROGRAM);
    }
}
