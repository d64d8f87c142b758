package dev.quorate.cluster.home;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.local.LocalHost;
import dev.quorate.adapter.remote.local.Supervisor;
import dev.quorate.base.files.AtomicFile;
import dev.quorate.base.time.Sleeper;
import dev.quorate.change.operation.MemberAccess;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.change.operation.OperationTools;
import dev.quorate.change.operation.PlanOptions;
import dev.quorate.change.up.ClusterUp;
import dev.quorate.cluster.migration.Migration;
import dev.quorate.cluster.records.OperationJournal;
import dev.quorate.cluster.records.UnfinishedOperation;
import dev.quorate.cluster.state.StateFile;
import dev.quorate.kernel.plan.Step;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.file.ClusterFile;
import dev.quorate.session.StateDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClusterDraftTest {

    private static final String APPLIED = """
        name: prod
        token: house
        etcd:
          version: 3.5.30
        members:
          - name: etcd1
            address: 10.0.0.1
          - name: etcd2
            address: 10.0.0.2
            host: old-alias
        configuration:
          tls: {clients: none, peers: none}
        """;
    private static final String LIMIT = "  options: {max-request-bytes: 2000}\n";

    @TempDir
    Path home;

    private ClusterDirectory directory;

    @BeforeEach
    void aClusterThatMatchesItsFile() {
        directory = new ClusterDirectory(new StateDirectory(home).cluster("prod"));
        KnownCluster cluster = drafted(APPLIED);
        JoinedMembers.keep(directory, cluster.spec());
        cluster.recordApplied();
    }

    @Test
    void noEditChangesWhatRuns() throws IOException {
        ClusterSpec applied = running().spec();

        for (String draft : List.of(
                APPLIED + LIMIT,
                APPLIED + "  ports: {client: 2479}\n",
                APPLIED.replace("3.5.30", "3.6.16\n  source: /opt/etcd-3.6"),
                APPLIED.replace("none", "mutual"),
                APPLIED.replace("prod", "other"),
                moved(),
                APPLIED.replace("etcd2", "etcd3"),
                APPLIED.replace("host:", "hots:"),
                APPLIED + "typo: [\n",
                "")) {
            assertThat(beside(draft).spec()).as(draft).isEqualTo(applied);
        }
    }

    @Test
    void howThisMachineReachesTheHostsCountsAtOnce() throws IOException {
        KnownCluster cluster = beside(APPLIED.replace("old-alias", "new-alias") + LIMIT + "ssh: {user: alice}\n");

        assertThat(cluster.document().text()).contains("new-alias", "alice").doesNotContain("2000");
        assertThat(ClusterDraft.listed(cluster.draft().leftOut())).isEqualTo("configuration.options.max-request-bytes");
    }

    @Test
    void aClusterThatWasRenamedWithItsDirectoryHasTheNewName() throws IOException {
        directory = new ClusterDirectory(
                Files.move(directory.directory(), directory.directory().resolveSibling("other")));

        assertThat(beside(APPLIED.replace("prod", "other") + LIMIT).name()).isEqualTo("other");
    }

    @Test
    void aFileOfAnotherClusterWithTheSameNameIsNoDraft() throws IOException {
        Path other = Files.writeString(home.resolve("other.yaml"), APPLIED.replace("10.0.0.", "10.9.9."));

        assertThat(KnownCluster.withoutDraft(other, new StateDirectory(home))
                        .member("etcd1")
                        .address())
                .isEqualTo("10.9.9.1");
    }

    @Test
    void anInvalidArgumentIsNotBlamedOnTheFile() {
        assertThatThrownBy(() -> running().with(text -> text.withAddress("etcd2", "ADDRESS")))
                .hasMessageContainingAll("would make the cluster file of prod invalid", "ADDRESS")
                .hasMessageNotContaining(directory.file().toString());
    }

    @Test
    void aReplacementTakesOnlyTheNewHostAndSaysSo() throws IOException {
        KnownCluster cluster = beside(moved() + LIMIT).draft().takeNewHostOf("etcd2");

        assertThat(cluster.document().text()).isEqualTo(moved());
        assertThat(cluster.draft().notes()).contains("  + members.etcd2.address: 10.0.0.9");
    }

    @Test
    void aRecoveryTakesTheDraftOnlyForOtherHosts() throws IOException {
        assertThat(beside(APPLIED + LIMIT).draft().takeIfRebuilding().document().text())
                .isEqualTo(APPLIED);
        assertThat(beside(moved()).draft().takeIfRebuilding().document().text()).isEqualTo(moved());
    }

    @Test
    void aRecoveryOnOtherHostsKeepsTheVersionAndTheOptions() throws IOException {
        ClusterDraft draft = beside(moved().replace("3.5.30", "3.6.16") + LIMIT).draft();

        assertThat(draft.takeIfRebuilding().document().text()).isEqualTo(moved());
    }

    @Test
    void anEditThatIsInvalidAloneDoesNotBringTheOthers() throws IOException {
        ClusterDraft draft = beside(moved().replace("10.0.0.1", "10.0.0.2").replace("3.5.30", "3.6.16"))
                .draft();

        assertThat(draft.take(path -> path.isIn("members", "etcd1")).document().text())
                .isEqualTo(APPLIED);
        assertThatThrownBy(() -> draft.takeNewHostOf("etcd1")).hasMessageContaining("members.etcd1.address");
    }

    @Test
    void anUnfinishedRestoreKeepsItsOptions() throws IOException {
        KnownCluster cluster = beside(moved() + LIMIT);
        assertThat(cluster.draft().takeForRestore().document().text()).isEqualTo(moved() + LIMIT);

        Files.writeString(cluster.clusterDirectory().state(StateFile.RECOVERY).path(), "");

        assertThat(cluster.draft().takeForRestore().document().text()).isEqualTo(moved());
    }

    @Test
    void anUnattendedRepairTakesNothing() throws IOException {
        ClusterDraft draft = beside(moved()).draft();

        try (var _ = new UnattendedRepair(true)) {
            assertThat(draft.takeNewHostOf("etcd2").document().text()).isEqualTo(APPLIED);
        }
        assertThat(draft.takeAll().document().text()).isEqualTo(moved());
    }

    @Test
    void aCommandWritesItsChangeIntoTheDraftAndKeepsTheEdits() throws IOException {
        beside("# mine\n" + APPLIED + LIMIT)
                .with(text -> text.withAddress("etcd2", "10.0.0.9"))
                .keep();

        assertThat(directory.file())
                .content()
                .contains("# mine", "10.0.0.9", LIMIT)
                .doesNotContain("old-alias");
        assertThat(running().document().text()).contains("10.0.0.9").doesNotContain("2000");
    }

    @Test
    void aMemberThatOnlyTheDraftHasCanBeRemovedFromIt() throws IOException {
        String larger = APPLIED.replace("configuration:", "  - name: etcd3\n    address: 10.0.0.3\nconfiguration:");

        KnownCluster cluster = beside(larger + LIMIT).draft().takeIfNew("etcd3");

        assertThat(cluster.draft().filesWith(APPLIED)).containsEntry(directory.file(), APPLIED + LIMIT);
    }

    @Test
    void anEditThatACommandTakesAndSetsBackIsUndoneInTheDraft() throws IOException {
        KnownCluster cluster = beside(APPLIED.replace("3.5.30", "3.6.16") + LIMIT)
                .draft()
                .take(path -> path.isIn("etcd"))
                .with(text -> text.with("etcd", "version", "3.5.30"));

        assertThat(cluster.draft().taken()).isEmpty();
        assertThat(ClusterDraft.listed(cluster.draft().leftOut())).isEqualTo("configuration.options.max-request-bytes");
        assertThat(cluster.draft().filesWith(cluster.document().text()))
                .containsEntry(directory.file(), APPLIED + LIMIT);
    }

    @Test
    void aCommandThatChangesNoSettingLeavesABrokenDraftAlone() throws IOException {
        beside("typo: [").keep();

        assertThat(directory.file()).hasContent("typo: [");
    }

    @Test
    void aChangeWhoseFileCouldNotBeWrittenIsWrittenTheNextTime() throws IOException {
        Path obstacle = Files.createDirectories(directory.directory().resolve("cluster.yaml.before/in-the-way"));
        assertThatThrownBy(() -> upgraded().keep()).hasMessageContaining("cannot write");
        Files.delete(obstacle);

        upgraded().keep();

        assertThat(directory.file()).content().contains("3.6.16");
    }

    @ParameterizedTest
    @CsvSource({"1, true", "1, false", "2, false", "3, false"})
    void aChangeThatIsKilledWhileItSavesItsFileLeavesNoEditThatUndoesIt(int steps, boolean hasJournal)
            throws Exception {
        if (!hasJournal) {
            Files.delete(directory.state(StateFile.APPLIED).path());
            Files.delete(directory.state(StateFile.TARGET).path());
        }
        for (Step step : savingSteps().subList(0, steps)) {
            step.apply();
        }

        for (Step step : savingSteps()) {
            step.apply();
        }

        assertThat(directory.file()).content().contains("3.6.16");
        assertThat(running().spec().etcd().version()).hasToString("3.6.16");
        assertThat(directory.state(StateFile.APPLIED).path()).hasContent(APPLIED);
    }

    private KnownCluster upgraded() {
        return running().draft().takeAll().with(text -> text.with("etcd", "version", "3.6.16"));
    }

    private List<? extends Step> savingSteps() {
        Host here = new LocalHost("this machine", new Supervisor(Map.of(), Sleeper.real()));
        var tools = new OperationTools(here, null, null, null, null);
        return new OperationContext(upgraded(), List.of(), List.of(), _ -> here, tools, _ -> Optional.empty(), "")
                .updateFileToApply()
                .steps();
    }

    @Test
    void aMemberIsRebuiltWithTheOptionsThatItHad() {
        KnownCluster change = drafted(APPLIED + LIMIT);
        change.keep();
        new AppliedJournal(directory).update(settings -> settings.with("etcd1", change.document()));

        assertThat(running().withOptionsOf("etcd1").document().text()).contains("2000");
        assertThat(running().withOptionsOf("etcd2").document().text()).doesNotContain("2000");
    }

    @Test
    void aCompleteChangeLeavesNoFileOfAMember() {
        KnownCluster change = drafted(moved());
        new AppliedJournal(directory).update(settings -> settings.with("etcd2", change.document()));

        change.recordApplied();

        assertThat(directory.files(StateFile.MOVES)).isEmpty();
    }

    @Test
    void theDraftOfAnEarlierReleaseStaysOne() throws IOException {
        Files.delete(directory.state(StateFile.TARGET).path());
        new OperationJournal(directory)
                .put(UnfinishedOperation.of(UnfinishedOperation.Kind.RESTART, "cluster restart", "prod"));
        drafted(moved() + LIMIT);

        Migration.convert(directory);

        assertThat(beside(moved() + LIMIT).document().text()).isEqualTo(APPLIED);
    }

    @Test
    void theUnfinishedChangeOfAnEarlierReleaseKeepsItsTarget() throws IOException {
        Files.delete(directory.state(StateFile.TARGET).path());
        new OperationJournal(directory)
                .put(UnfinishedOperation.of(UnfinishedOperation.Kind.SETTINGS, "cluster up", "prod"));
        drafted(moved());

        Migration.convert(directory);

        assertThat(beside(APPLIED + LIMIT).document().text()).isEqualTo(moved());
    }

    @Test
    void anUpgradeThatAnEarlierReleaseWroteOnlyIntoTheDraftIsApplied() throws IOException {
        Files.delete(directory.state(StateFile.TARGET).path());
        Files.setLastModifiedTime(directory.state(StateFile.APPLIED).path(), FileTime.fromMillis(1000));
        drafted(APPLIED + LIMIT);
        drafted(APPLIED.replace("3.5.30", "3.6.16") + LIMIT);

        Migration.convert(directory);

        assertThat(running().document().text()).contains("3.6.16").doesNotContain("2000");
    }

    @Test
    void aReplacementByAnEarlierReleaseAppliesNoOtherEdit() throws IOException {
        String draft = moved().replace("3.5.30", "3.6.16")
                .replace("10.0.0.1", "10.0.0.8")
                .replace("configuration:", "  - name: etcd3\n    address: 10.0.0.3\nconfiguration:");

        leftByEarlierRelease(
                draft,
                "member replace etcd2",
                "etcd.version: 3.6.16, members.etcd1.address: 10.0.0.8, members.etcd2.address: 10.0.0.9");

        Migration.convert(directory);

        assertThat(running().document().text()).isEqualTo(moved());
    }

    @Test
    void editsAfterTheUpgradeOfAnEarlierReleaseStayADraft() throws IOException {
        leftByEarlierRelease(
                withoutSecond().replace("3.5.30", "3.7.0"), "cluster upgrade 3.6.16", "etcd.version: 3.6.16");

        Migration.convert(directory);

        assertThat(running().document().text()).isEqualTo(APPLIED.replace("3.5.30", "3.6.16"));
    }

    @Test
    void aShrinkByAnEarlierReleaseAppliesNoVersion() throws IOException {
        leftByEarlierRelease(
                withoutSecond().replace("3.5.30", "3.6.16"), "cluster shrink etcd2", "etcd.version: 3.6.16");
        Files.writeString(directory.state(StateFile.JOINED).path(), "etcd1\n");

        Migration.convert(directory);

        assertThat(running().document().text()).isEqualTo(withoutSecond());
    }

    private void leftByEarlierRelease(String file, String command, String details) throws IOException {
        Files.delete(directory.state(StateFile.TARGET).path());
        Files.setLastModifiedTime(directory.state(StateFile.APPLIED).path(), FileTime.fromMillis(1000));
        drafted(APPLIED + LIMIT);
        drafted(file);
        Files.writeString(
                directory.state(StateFile.SHARED_BASE).path(),
                "change 2026-01-01T00:00:00Z\talice\tc\t%s\tDONE\t%s\t1\n".formatted(command, details));
    }

    private static String withoutSecond() {
        return APPLIED.replaceFirst("(?s)  - name: etcd2.*old-alias\n", "");
    }

    private static String moved() {
        return APPLIED.replace("10.0.0.2", "10.0.0.9").replace("old-alias", "new-alias");
    }

    private KnownCluster beside(String draft) throws IOException {
        Files.writeString(directory.file(), draft);
        return running();
    }

    private KnownCluster drafted(String text) {
        ClusterFile.write(directory.file(), text, true);
        return KnownCluster.of(ClusterFile.read(directory.file()), directory);
    }

    private KnownCluster running() {
        return KnownCluster.withoutDraft(directory.file(), new StateDirectory(home));
    }

    @Test
    void aHostThatAnIncompleteAdoptionHasReadIsNotComparedWithAGuess() {
        directory.recordAdoption("prod", List.of("10.0.0.1"));

        assertThat(running().spec().members())
                .map(member -> running().unverified(member).isPresent())
                .containsExactly(false, true);
    }

    @Test
    void aDraftedAuthorityIsNoSettingOfThisMachine() throws IOException {
        KnownCluster cluster = beside(APPLIED + "certificates:\n  authority:\n    import: /new/ca\n");

        assertThat(cluster.document().text()).isEqualTo(APPLIED);
    }

    @Test
    void anEditThatIsSavedWhileAPlanWaitsStays() throws IOException {
        KnownCluster waiting = drafted(APPLIED + LIMIT);
        String later = APPLIED + LIMIT.replace("2000", "3000") + "# see the ticket\n";
        Files.writeString(directory.file(), later);

        assertThat(waiting.draft().filesWith(waiting.document().text())).containsEntry(directory.file(), later);
    }

    @ParameterizedTest
    @CsvSource({
        "applied.yaml, 'name: prod\nof-a-later-release: 1', is damaged",
        "applied.yaml, '', is damaged",
        "target.yaml, '{', is damaged",
        "moves/etcd1, x, is damaged",
        "joined, 'etcd1\n???', is damaged",
        "tls-switch, clients NONE, is damaged",
        "operations, 'SHRINK\tcluster shr', is damaged",
        "operations, 'SPLIT\ta\tb\tRUNNING\tc\td\te\ttrue\tf\tg', was written by a newer release",
    })
    void anUnusableEssentialFileStopsAChangeAndNoLook(String name, String text, String error) throws IOException {
        AtomicFile.write(directory.journal().resolve(name), text);

        KnownCluster cluster = beside(APPLIED + LIMIT);

        assertThat(cluster.isNew()).isFalse();
        assertThatThrownBy(() -> MemberAccess.require(new ClusterUp(PlanOptions.NONE), cluster))
                .hasMessageContaining(name + " " + error);
    }

    @Test
    void aPlanSaysThatTheFileFromWhichTheClusterWasBuiltDiffers() throws IOException {
        Path mine = Files.writeString(home.resolve("mine.yaml"), APPLIED);
        KnownCluster.of(ClusterFile.read(mine), directory).keep();
        Files.writeString(mine, "# a comment\n" + APPLIED);
        assertThat(running().draft().noteOnSource()).isEmpty();

        Files.writeString(mine, APPLIED + LIMIT);
        assertThat(running().draft().noteOnSource().orElseThrow())
                .contains(mine + " differs", "max-request-bytes", "--file " + mine);
        assertThat(KnownCluster.of(ClusterFile.read(mine), directory).draft().noteOnSource())
                .isEmpty();

        Files.writeString(mine, APPLIED + "typo: [\n");
        assertThat(running().draft().noteOnSource().orElseThrow()).contains("has errors");

        Files.writeString(mine, APPLIED.replace("prod", "staging"));
        assertThat(running().draft().noteOnSource()).isEmpty();
        Files.delete(mine);
        assertThat(running().draft().noteOnSource()).isEmpty();
    }
}
