package dev.quorate;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static dev.quorate.ArchitectureTest.PROGRAM;
import static dev.quorate.ArchitectureTest.inPackage;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import dev.quorate.adapter.remote.FileChange;
import dev.quorate.change.operation.ClusterOperation;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** The rules of {@link ArchitectureTest} about who may touch a member, and how. */
abstract class MemberRules {

    /** The cluster file has the kind of its members, and adoption finds it out in order to write that file. */
    @Test
    void onlyTheClusterFileKnowsTheKindOfAMember() {
        DescribedPredicate<JavaAccess<?>> kind = DescribedPredicate.describe(
                "the kind of a member",
                access -> (access.getTargetOwner().getSimpleName() + "." + access.getName())
                        .matches(
                                "Manager\\..*|(ServiceSpec|MemberRuntime)\\.(manager|onHosts|has(Units|Pods|Containers)|container)|NodeSpec\\.container|ContainerName\\.ofService"));

        noClasses()
                .that(not(inPackage("model.spec")
                        .or(inPackage("change.runtime"))
                        .or(resideInAnyPackage("..adoption..", "..cluster.lint"))
                        .or(inPackage("adapter.remote"))))
                .and()
                .haveNameNotMatching(".*\\.MemberRuntimes?")
                .should()
                .accessTargetWhere(kind)
                .because("what differs between the kinds is a method of MemberRuntime")
                .check(PROGRAM);
    }

    /** The runner refuses these for some owners. {@code OwnerTask} must know their commands, or advice would name them. */
    @Test
    void theOperationsThatNeedToConfigureMembersAreKnown() {
        assertThat(PROGRAM.stream()
                        .filter(type -> type.isAssignableTo(ClusterOperation.class) && !type.isInterface())
                        .filter(type -> type.tryGetMethod("access").isEmpty())
                        .map(JavaClass::getSimpleName))
                .as("add the command of a new one to OwnerTask.CONFIGURE, unless another task refuses it first")
                .isSubsetOf("""
        AddAuthority BackupAgentChange ChangeVersion ClusterDown CompleteSandbox EndDrill ForceInPlace GuardCluster
        InstallCertificates IssueForAdopted KubeadmRenewal MemberChange PurgeSandbox RecoverAuthentication
        RecoverCertificates RemoveDropIn ReplaceExpiredAuthority RestartApiServers RotateAuthority SandboxUp
        ShrinkCluster StartDrill TrustOldAuthority
        """.split("\\s+"));
    }

    @Test
    void aRuntimeIsUsedOnlyThroughItsInterface() {
        slices().matching("dev.quorate.change.runtime.(*)..")
                .should()
                .notDependOnEachOther()
                .check(PROGRAM);
        noClasses()
                .that(not(inPackage("change.runtime")))
                .and()
                .doNotHaveSimpleName("SharedServices") // creates the tunnels to containers
                .should()
                .dependOnClassesThat(inPackage("change.runtime"))
                .because("a new kind of member must not touch the code that works with members")
                .check(PROGRAM);
    }

    /** Each class in the list writes only files that Quorate has created, or asks {@code AdoptedFile} if the file may be another's. */
    @Test
    void filesOfOthersAreWrittenOnlyByAdoptedFile() {
        Set<String> writing = new TreeSet<>();
        for (JavaClass type : PROGRAM.that(not(inPackage("adapter")))) {
            if (type.getAccessesFromSelf().stream()
                    .anyMatch(access -> (access.getTargetOwner().getSimpleName().equals("HostFiles")
                                    && access.getName().matches("write.*|upload.*|link"))
                            || access.getTargetOwner().isEquivalentTo(FileChange.Write.class))) {
                writing.add(type.getName().replaceAll(".*\\.|\\$.*", ""));
            }
        }

        assertThat(writing)
                .as("a file that somebody else wrote keeps its owner, mode and label, and a copy of it is saved")
                .isSubsetOf("""
                        AdoptedFile ChangeRecords CopyLogin CopyRevocationList DataSalvage DistributeCertificates ForcedUnitStart HostRestoreTools HostStorage InstallBackupAgent
                        KeepRecord LinkBinaries MemberSources PartialSalvage ReconnectBackups RecordCopies RecoveryMeans ReplacedManifest RestoreInput Revocation SecondCluster
                        ServiceFiles StagedData TakeOutOfService TrialRun UpdateClusterFile WantedFile
                        """.split("\\s+"));
    }
}
