package dev.quorate.cluster.records;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.cluster.home.AppliedJournal;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.home.JoinedMembers;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.migration.Migration;
import dev.quorate.cluster.records.UnfinishedOperation.Kind;
import dev.quorate.cluster.records.UnfinishedOperation.State;
import dev.quorate.cluster.state.StateFile;
import dev.quorate.model.spec.file.ClusterDocument;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OperationJournalTest {

    private static final UnfinishedOperation UPGRADE = UnfinishedOperation.of(
                    Kind.VERSION, "cluster upgrade 3.6.16", "prod")
            .in(State.RUNNING, "ann@desk")
            .completedOn("etcd2");

    private ClusterDirectory cluster;
    private OperationJournal journal;

    @BeforeEach
    void create(@TempDir Path home) throws IOException {
        cluster = new ClusterDirectory(home.resolve("prod"));
        journal = new OperationJournal(cluster);
        Files.createDirectories(cluster.state(StateFile.OPERATIONS).path().getParent());
    }

    @Test
    void anOperationWhoseConsoleIsGoneHasNotFinished() throws IOException {
        journal.put(UPGRADE);

        assertThat(journal.read()).containsExactly(UPGRADE);
        assertThat(UnfinishedOperations.of(cluster))
                .map(UnfinishedOperation::note)
                .containsExactly(
                        "warning: 'cluster upgrade 3.6.16' has not finished: it was started by ann@desk; it is complete on etcd2."
                                + " To continue it, run 'cluster upgrade 3.6.16 prod'; to abandon it, run 'cluster abort prod'");
    }

    @Test
    void anUpgradeCannotBeAbandonedOnceNoMemberHasTheOldVersion() throws IOException {
        String text = """
                name: prod
                members: [{name: etcd1, address: 192.0.2.1}, {name: etcd2, address: 192.0.2.2}]
                etcd: {version: 3.5.30}
                """;
        ClusterDocument old = ClusterDocument.parse(cluster.file(), text);
        ClusterDocument next = ClusterDocument.parse(cluster.file(), text.replace("3.5.30", "3.6.16"));
        Files.writeString(cluster.file(), text);
        JoinedMembers.keep(cluster, old.spec());
        new KnownCluster(old, old.spec(), cluster).recordApplied();
        journal.put(UPGRADE);
        var applied = new AppliedJournal(cluster);

        applied.update(settings -> settings.towards(next).with("etcd2", next));
        assertThat(UnfinishedOperations.of(cluster).getFirst().remedy()).contains("cluster abort");

        applied.update(settings -> settings.with("etcd1", next));
        assertThat(UnfinishedOperations.of(cluster).getFirst().remedy()).contains("cannot be abandoned");
    }

    @Test
    void aPauseIsNoWarning() throws IOException {
        journal.put(UPGRADE.in(State.PAUSED, "bob@home"));

        assertThat(UnfinishedOperations.of(cluster).getFirst().note())
                .startsWith("'cluster upgrade 3.6.16' has not finished: it was paused by bob@home");
    }

    @Test
    void aDamagedLineHidesNoOther() throws IOException {
        journal.put(UPGRADE);
        Files.writeString(
                cluster.state(StateFile.OPERATIONS).path(),
                "GROW\tcluster gr\n" + "LATER\t".repeat(12) + "\n",
                StandardOpenOption.APPEND);

        assertThat(journal.read()).containsExactly(UPGRADE);
    }

    @Test
    void entriesOfFormat7AreConverted() throws IOException {
        Files.writeString(
                cluster.state(StateFile.EARLIER_OPERATIONS).path(),
                "etcd3 cluster shrink etcd3 prod\n* pki rotate-ca prod --until-step 2\n");

        Migration.convert(cluster);
        journal.put(UPGRADE);

        assertThat(cluster.state(StateFile.EARLIER_OPERATIONS).path()).doesNotExist();
        assertThat(journal.read())
                .filteredOn(operation -> operation.progress().exclusive())
                .map(operation -> operation.commands().toContinue())
                .containsExactly("cluster shrink etcd3 prod", "pki rotate-ca prod --until-step 2");
    }
}
