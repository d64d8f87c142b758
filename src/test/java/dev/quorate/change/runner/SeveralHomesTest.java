package dev.quorate.change.runner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.adapter.x509.AlternativeName;
import dev.quorate.adapter.x509.AuthorityRequest;
import dev.quorate.adapter.x509.CertificateProfile;
import dev.quorate.adapter.x509.CertificateRequest;
import dev.quorate.adapter.x509.Subject;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Interruption;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.files.Sha256;
import dev.quorate.base.time.Sleeper;
import dev.quorate.base.time.WorkingClock;
import dev.quorate.change.journal.ChangeOrder;
import dev.quorate.change.journal.ChangeRecord;
import dev.quorate.change.journal.ChangeRecords;
import dev.quorate.change.operation.ClusterOperation;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.change.operation.OperationKind;
import dev.quorate.change.operation.OperationRules;
import dev.quorate.change.operation.OperationTools;
import dev.quorate.change.operation.PlanOptions;
import dev.quorate.change.operation.RecordUse;
import dev.quorate.change.step.host.KeepRecord;
import dev.quorate.change.up.ClusterUp;
import dev.quorate.cluster.binary.EtcdBinaries;
import dev.quorate.cluster.home.AppliedSettings;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.home.JoinedMembers;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.home.SavedConnection;
import dev.quorate.cluster.hosts.AbsentHost;
import dev.quorate.cluster.hosts.ClusterHosts;
import dev.quorate.cluster.identity.RecordCopies;
import dev.quorate.cluster.node.MemberRuntime;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.records.OperationJournal;
import dev.quorate.cluster.records.UnfinishedOperation;
import dev.quorate.cluster.records.UnfinishedOperations;
import dev.quorate.cluster.shared.ClusterAccess;
import dev.quorate.cluster.shared.CopyComparison;
import dev.quorate.cluster.shared.CopyUpdate;
import dev.quorate.cluster.shared.HostRecords;
import dev.quorate.cluster.shared.LocalCopy;
import dev.quorate.cluster.shared.RecordedChange;
import dev.quorate.cluster.state.JournalFile;
import dev.quorate.cluster.state.StateFile;
import dev.quorate.diagnosis.evidence.EndedCluster;
import dev.quorate.diagnosis.result.SeenDiagnosis;
import dev.quorate.kernel.command.CommandRestart;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.guard.Risk;
import dev.quorate.kernel.plan.PlanReport;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.pki.AuthorityRotation;
import dev.quorate.model.pki.PkiStore;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.model.spec.file.ClusterFile;
import dev.quorate.testing.Auditors;
import dev.quorate.testing.FakeHost;
import dev.quorate.testing.FakeInvocation;
import dev.quorate.testing.etcd.Shell;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Operators with homes of their own change one cluster. Its hosts are directories with a real shell, and have no etcd. */
class SeveralHomesTest {

    private static final String FILE = """
            name: prod
            token: kX2vTq8LmZ4wRb7NcY1s
            members:
              - {name: etcd1, address: 127.0.0.1}
              - {name: etcd2, address: 127.0.0.2}
              - {name: etcd3, address: 127.0.0.3}
            etcd:
              version: 3.5.16 # pinned
            service: {manager: process}
            configuration:
              tls: {clients: none, peers: none}
              options:
                snapshot-count: 50000
            """;
    private static final List<String> ALL = List.of("etcd1", "etcd2", "etcd3");

    @TempDir
    private Path root;

    private Home alice;
    private Home bob;
    private List<String> reachable = ALL;
    private SavedConnection contexts = _ -> Optional.empty();
    private UnaryOperator<Host> view = UnaryOperator.identity();

    /** Applies the cluster file, by writing it to each host. */
    private record Apply(RecordUse recordUse, Runnable halfway) implements ClusterOperation {

        @Override
        public String name() {
            return "cluster up";
        }

        @Override
        public List<Stage> plan(OperationContext cluster) {
            String text = cluster.cluster().document().text() + "# " + UUID.randomUUID();
            return List.of(Stage.parallel(
                    cluster.reached(),
                    member -> new KeepRecord(
                            member.host(),
                            "raise flag",
                            member.node().configuration().file(),
                            Optional.of(text))));
        }

        @Override
        public Risk risk(PlanReport preview) {
            return new Risk.Disruption("the file will be applied");
        }

        @Override
        public boolean needs(NodeSpec member, KnownCluster cluster) {
            return false;
        }

        @Override
        public boolean succeedsWithout(NodeSpec member) {
            return true;
        }

        @Override
        public Optional<UnfinishedOperation> record(KnownCluster cluster) {
            return Optional.of(UnfinishedOperation.of(UnfinishedOperation.Kind.SETTINGS, name(), cluster.name()));
        }

        @Override
        public void begin(KnownCluster cluster) {
            cluster.keep();
        }

        @Override
        public void done(Invocation invocation, KnownCluster cluster, PlanReport report) {
            halfway.run();
            cluster.recordApplied();
        }
    }

    /** Changes something on each host, but applies no file. {@code ending} changes the journal, as a recovery or a removal would. */
    private record Touch(RecordUse recordUse, Consumer<KnownCluster> ending) implements ClusterOperation {

        @Override
        public String name() {
            return "touch";
        }

        @Override
        public List<Stage> plan(OperationContext cluster) {
            Optional<String> text = Optional.of(UUID.randomUUID().toString());
            return List.of(Stage.parallel(
                    cluster.current(),
                    member -> new KeepRecord(
                            member.host(), "raise flag", member.host().root().resolve("flag"), text)));
        }

        @Override
        public Risk risk(PlanReport preview) {
            return new Risk.Disruption("the hosts will be touched");
        }

        @Override
        public boolean needs(NodeSpec member, KnownCluster cluster) {
            return false;
        }

        @Override
        public boolean succeedsWithout(NodeSpec member) {
            return true;
        }

        @Override
        public void done(Invocation invocation, KnownCluster cluster, PlanReport report) {
            ending.accept(cluster);
        }
    }

    private final class Home {
        final ClusterDirectory directory;
        Path file;

        Home(String person) {
            directory = new ClusterDirectory(root.resolve(person).resolve("prod"));
            file = directory.file();
        }

        Home withCopy() {
            ClusterFile.write(file, FILE, true);
            JoinedMembers.keep(directory, cluster().spec());
            cluster().recordApplied();
            return this;
        }

        Home withCheckout(String text) {
            file = directory.directory().resolveSibling("git.yaml");
            ClusterFile.write(file, text, true);
            return this;
        }

        KnownCluster cluster() {
            return KnownCluster.of(ClusterFile.read(file), new ClusterDirectory(directory.directory()));
        }

        Home edit(String old, String replacement) {
            assertThat(file).content().contains(old);
            ClusterFile.write(file, cluster().document().text().replace(old, replacement), true);
            return this;
        }

        String apply() throws Exception {
            return run(FlagCommand.line().assumingYes(), new Apply(RecordUse.CHANGE, () -> {}));
        }

        String repair() throws Exception {
            return run(FlagCommand.line().assumingYes(), new Apply(RecordUse.REPAIR, () -> {}));
        }

        String touch(RecordUse use) throws Exception {
            return run(FlagCommand.line().assumingYes(), new Touch(use, _ -> {}));
        }

        /** Afterwards, only the members on the reachable hosts have joined. */
        void recover() throws Exception {
            run(
                    FlagCommand.line().assumingYes(),
                    new Touch(
                            RecordUse.REPAIR,
                            cluster -> JoinedMembers.keep(
                                    directory,
                                    cluster.spec()
                                            .withMembers(reachable.stream()
                                                    .map(cluster::member)
                                                    .toList()))));
        }

        void remove() throws Exception {
            run(
                    FlagCommand.line().assumingYes(),
                    new Touch(
                            RecordUse.REMOVAL,
                            _ -> Stream.concat(
                                            ALL.stream().map(SeveralHomesTest.this::record),
                                            Stream.of(directory
                                                    .state(StateFile.JOINED)
                                                    .path()))
                                    .forEach(path ->
                                            assertThat(path.toFile().delete()).isTrue())));
        }

        void update() {
            CopyComparison found = compare();
            CopyUpdate.requested(found, found.unseen().getFirst()).apply(_ -> {});
        }

        String run(FakeInvocation invocation, ClusterOperation operation) throws Exception {
            CommandSpec.named("flag", "Raises flags")
                    .runs(line -> runner().run(line, cluster(), operation))
                    .handler()
                    .run(invocation);
            return String.join("\n", invocation.notes());
        }

        CopyComparison compare() {
            try {
                return CopyComparison.of(cluster(), HostRecords.read(hosts(), cluster(), _ -> true));
            } catch (InterruptedException e) {
                throw new AssertionError(e);
            }
        }
    }

    @BeforeEach
    void twoCopies() throws Exception {
        alice = new Home("alice").withCopy();
        bob = new Home("bob").withCopy();
        alice.apply();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aStaleCopyIsStoppedInSpiteOfYes(boolean hasSeenRecord) throws Exception {
        if (hasSeenRecord) {
            bob.apply();
        }
        alice.edit("3.5.16", "3.5.30").apply();

        assertThatThrownBy(bob.edit("50000", "20000")::apply)
                .hasMessageContainingAll(
                        "out of date",
                        " ran cluster up (etcd.version: 3.5.30)",
                        "- etcd.version: 3.5.16",
                        "+ etcd.version: 3.5.30");

        assertThat(applied("etcd1")).content().contains("3.5.30", "50000");
        assertThat(bob.file).content().contains("3.5.16", "20000");
    }

    @Test
    void theOfferedUpdateKeepsLocalEditsAndComments() throws Exception {
        alice.edit("3.5.16", "3.5.30").apply();

        bob.edit("50000", "20000 # mine")
                .run(FlagCommand.line().atTerminal().typing("yes", "yes"), new Apply(RecordUse.CHANGE, () -> {}));

        assertThat(applied("etcd1")).content().contains("version: 3.5.30 # pinned", "snapshot-count: 20000 # mine");
    }

    @Test
    void anEditThatConflictsBecomesAComment() throws Exception {
        alice.edit("50000", "70000").apply();

        CopyUpdate.of(bob.edit("50000", "20000").compare()).apply(_ -> {});

        assertThat(bob.file)
                .content()
                .contains("    snapshot-count: 70000\n", "# + configuration.options.snapshot-count: 20000");
    }

    @Test
    void aRepairUpdatesAStaleCopyAndGoesOn() throws Exception {
        alice.edit("3.5.16", "3.5.30").apply();

        assertThat(bob.repair()).contains("out of date");

        assertThat(applied("etcd1")).content().contains("3.5.30");
    }

    @Test
    void oneHostCannotChangeTheFileOfARepairUnasked() throws Exception {
        reachable = List.of("etcd1");
        alice.edit("127.0.0.3", "127.0.0.9").repair();

        assertThatThrownBy(bob::repair).hasMessageContaining("+ members.etcd3.address: 127.0.0.9");
        reachable = ALL;
        assertThatThrownBy(bob::repair).hasMessageContaining("Recorded on etcd1:");
    }

    @Test
    void aCopyWithAReplacedCaIsStaleUntilAnUpdateMovesItAside() throws Exception {
        Clock clock = Clock.systemUTC();
        var request = AuthorityRequest.of(Subject.ofCommonName("etcd CA"));
        alice.cluster().pki(clock).ensureAuthority(request);
        Shell.run(root, List.of("cp", "-a", "alice/prod/pki", "bob/prod/pki"));
        var rotation = new AuthorityRotation(alice.cluster().pki(clock), clock);
        rotation.prepare(request);
        alice.repair();
        assertThat(bob.compare().standing()).isEqualTo(CopyComparison.Standing.BEHIND);

        rotation.adopt(what -> {
            throw new AssertionError(what);
        });
        alice.repair();
        rotation.dropFormer();
        rotation.end();
        alice.apply();

        assertThatThrownBy(bob::repair).hasMessageContainingAll("out of date", "pki was replaced");
        assertThatThrownBy(() -> CopyUpdate.of(bob.compare()).apply(_ -> {})).hasMessageContaining("pki was replaced");
        assertThatThrownBy(() -> CopyUpdate.of(bob.compare()).applyExceptFile(_ -> {}))
                .hasMessageContaining("pki was replaced");
        assertThat(bob.directory.pki()).exists();
        bob.update();
        bob.apply();
        alice.apply();
        assertThat(bob.directory.pki()).doesNotExist();
        assertThat(bob.directory.directory()).isDirectoryRecursivelyContaining("glob:**/pki.retired-*/ca.key");
        assertThat(alice.directory.pki()).exists();
    }

    @Test
    void aColleagueSeesAChangeThatHasNotEnded() throws Exception {
        alice.run(
                FlagCommand.line().assumingYes(),
                new Apply(RecordUse.CHANGE, () -> CopyUpdate.of(bob.compare()).apply(_ -> {})));

        assertThat(UnfinishedOperations.of(bob.directory))
                .singleElement()
                .satisfies(operation ->
                        assertThat(operation.text()).contains("'cluster up' has not finished", "cluster abort prod"));
        CopyUpdate.of(bob.compare()).apply(_ -> {});
        assertThat(UnfinishedOperations.of(bob.directory)).isEmpty();
    }

    @Test
    void aFileFromGitIsAppliedAndRevertedFromEmptyHomes() throws Exception {
        new Home("job1").withCheckout(FILE.replace("50000", "20000")).apply();
        assertThat(applied("etcd1")).content().contains("20000");

        Home job = new Home("job2").withCheckout(FILE);
        job.apply();

        assertThat(applied("etcd1")).content().contains("50000");
        assertThat(job.cluster().isNew()).isFalse();
    }

    @Test
    void aFileFromGitDoesNotUndoAChangeUntilThatWasCommitted() throws Exception {
        alice.edit("127.0.0.3", "127.0.0.9").apply();
        Home job = new Home("job1").withCheckout(FILE);

        assertThatThrownBy(job::apply)
                .hasMessageContainingAll(
                        "would undo", "- members.etcd3.address: 127.0.0.3", "+ members.etcd3.address: 127.0.0.9");

        CopyUpdate.of(job.compare()).applyToExternalFile(_ -> {});
        assertThat(job.file).hasContent(FILE.replace("127.0.0.3", "127.0.0.9"));
        job.apply();
        new Home("job2").withCheckout(FILE).apply();
        assertThat(applied("etcd1")).content().contains("127.0.0.3");
    }

    @Test
    void ctrlCWhileTheRecordIsWrittenMakesNoFork() throws Exception {
        Path first = record("etcd1");
        String before = Files.readString(first);
        var pending = new AtomicBoolean(true);
        view = host -> (Host) Proxy.newProxyInstance(
                Host.class.getClassLoader(), new Class<?>[] {Host.class}, (_, method, arguments) -> {
                    Object result = method.invoke(host, arguments);
                    boolean command = arguments != null && arguments[0] instanceof ShellCommand;
                    if (command && !Files.readString(first).equals(before) && pending.getAndSet(false)) {
                        throw new Interruption();
                    }
                    return result;
                });
        FakeInvocation line = FlagCommand.line().assumingYes();

        assertThatThrownBy(() -> alice.run(line, new Touch(RecordUse.CHANGE, _ -> {})))
                .isInstanceOfAny(Interruption.class, InterruptedException.class);

        assertThat(line.notes()).noneMatch(note -> note.contains("has not seen"));
        assertThat(record("etcd2")).hasSameTextualContentAs(first);
        assertThat(record("etcd3")).hasSameTextualContentAs(first);
    }

    @Test
    void aForkStopsEverybodyUntilOneRecordIsChosen() throws Exception {
        reachable = List.of("etcd1");
        alice.edit("50000", "70000").repair();
        reachable = List.of("etcd2", "etcd3");
        bob.edit("3.5.16", "3.5.30").repair();
        reachable = ALL;

        assertThatThrownBy(alice::apply)
                .hasMessageContainingAll("forked", "Recorded on etcd1:", "Recorded on etcd2, etcd3:");
        assertThatThrownBy(bob::apply).hasMessageContaining("forked");

        CopyUpdate.of(alice.compare()).apply(_ -> {});
        alice.apply();
        bob.apply();
        assertThat(bob.compare().hosts().latest()).hasSize(1);
        assertThat(applied("etcd1")).content().contains("3.5.30", "50000");
    }

    @Test
    void aDraftIsNotPublished() throws Exception {
        alice.edit("50000", "20000").touch(RecordUse.REPAIR);

        assertThat(record("etcd1")).content().doesNotContain("20000");
        new Home("job").withCheckout(FILE).apply();
        bob.apply();
        alice.apply();
        assertThat(bob.compare().hosts().changes().getLast().text())
                .endsWith("ran cluster up (configuration.options.snapshot-count: 20000)");
    }

    @Test
    void aFileThatAnUpdateHasKeptIsADraft() throws Exception {
        alice.edit("50000", "20000").apply();

        CopyUpdate.of(bob.compare()).applyExceptFile(_ -> {});
        bob.touch(RecordUse.REPAIR);

        assertThat(bob.file).hasContent(FILE);
        assertThat(record("etcd1")).content().contains("20000").doesNotContain("50000");
    }

    @Test
    void aColleagueGetsTheTargetOfAnUnfinishedChange() throws Exception {
        bob.apply();

        alice.edit("50000", "20000").run(FlagCommand.line().assumingYes(), new Apply(RecordUse.CHANGE, bob::update));

        assertThat(AppliedSettings.read(bob.directory).target().orElseThrow().text())
                .contains("20000");
        bob.update();
        assertThat(AppliedSettings.read(bob.directory).isUniform()).isTrue();
    }

    @Test
    void historiesWithTheSameFilesMerge() throws Exception {
        reachable = List.of("etcd1");
        alice.repair();
        reachable = List.of("etcd2", "etcd3");
        bob.repair();
        reachable = ALL;

        alice.apply();
        bob.apply();

        assertThat(bob.compare().hosts().latest())
                .singleElement()
                .satisfies(record -> assertThat(record.changes()).hasSize(5));
    }

    @Test
    void aRecoveryOnOneHostOutweighsAStartOnTwo() throws Exception {
        reachable = List.of("etcd1");
        alice.recover();
        reachable = List.of("etcd2", "etcd3");
        bob.touch(RecordUse.REPAIR);
        reachable = ALL;

        assertThat(alice.compare().standing()).isEqualTo(CopyComparison.Standing.CURRENT);
        assertThat(bob.compare().standing()).isEqualTo(CopyComparison.Standing.STALE);
        bob.update();

        assertThat(JoinedMembers.of(bob.directory).names()).containsExactly("etcd1");
    }

    @Test
    void aBackupDestinationMergesWithARecovery() throws Exception {
        bob.apply();
        reachable = List.of("etcd1");
        Files.writeString(alice.directory.state(StateFile.BACKUPS).path(), "etcd1:/backups\n");
        alice.touch(RecordUse.REPAIR);
        reachable = List.of("etcd2", "etcd3");
        bob.recover();
        reachable = ALL;

        assertThat(bob.compare().standing()).isEqualTo(CopyComparison.Standing.STALE);
        assertThat(bob.compare().statement()).contains("Recorded on etcd1:");
        assertThat(alice.compare().standing()).isEqualTo(CopyComparison.Standing.BEHIND);
        bob.update();
        Files.delete(node("etcd1").host().root().resolve("flag"));
        alice.touch(RecordUse.FENCE);

        assertThat(bob.directory.state(StateFile.BACKUPS).path()).hasContent("etcd1:/backups");
        assertThat(bob.compare().standing()).isEqualTo(CopyComparison.Standing.BEHIND);
        assertThat(record("etcd1"))
                .hasSameTextualContentAs(record("etcd2"))
                .content()
                .contains("file joined\n| etcd2\n", "etcd1:/backups");
    }

    @Test
    void twoRecoveriesStayAForkThatDoesNotStopFencing() throws Exception {
        reachable = List.of("etcd1");
        alice.recover();
        reachable = List.of("etcd2", "etcd3");
        bob.recover();
        reachable = ALL;
        Path flag = node("etcd1").host().root().resolve("flag");
        Files.delete(flag);

        assertThat(alice.touch(RecordUse.FENCE)).contains("continuing without the shared record");

        assertThat(flag).exists();
        assertThatThrownBy(alice::repair).hasMessageContaining("forked");
    }

    @Test
    void aColleagueLearnsOfARemovalAndOfTheNextCluster() throws Exception {
        bob.apply();
        Files.writeString(bob.directory.state(StateFile.SCHEDULE).path(), "1 1 ok\n");

        alice.remove();
        assertThatThrownBy(bob::repair).hasMessageContainingAll("prod was removed", " ran touch");
        assertThat(EndedCluster.of(bob.compare())).contains(new EndedCluster(false, "prod --update"));
        alice.withCopy().apply();
        assertThatThrownBy(bob::repair).hasMessageContaining("have a new cluster");
        assertThat(EndedCluster.of(bob.compare())).contains(new EndedCluster(true, "prod --update"));
        bob.update();

        assertThat(bob.directory.state(StateFile.SCHEDULE).path()).doesNotExist();
        assertThat(bob.apply()).doesNotContain("warning");
    }

    @Test
    void hostsThatHaveLostTheirRecordsAreNotARemoval() throws Exception {
        alice.remove();
        alice.withCopy().apply();
        for (String member : ALL) {
            Files.delete(record(member));
        }

        assertThat(alice.compare().standing()).isEqualTo(CopyComparison.Standing.CURRENT);
    }

    @ParameterizedTest
    @ValueSource(strings = {"$0\n$1later: true", "$1manager: later"})
    void aSettingOfALaterReleaseIsNeverOverwritten(String service) throws Exception {
        String body = Files.readString(record("etcd2"))
                .replaceAll("(?m)^(.*)manager: process", service)
                .replaceFirst("sha256 .*\n$", "");
        String newer = body + "sha256 " + Sha256.of(body.getBytes(StandardCharsets.UTF_8)) + "\n";
        Files.writeString(record("etcd2"), newer);

        assertThatThrownBy(alice::apply).hasMessageContaining("etcd2 was written by a newer release");
        alice.repair();

        assertThat(record("etcd2")).hasContent(newer);
    }

    @Test
    void aDryRunUsesTheRecordWithoutCopyingIt() throws Exception {
        bob.apply();
        alice.run(
                FlagCommand.line().assumingYes(),
                new Touch(
                        RecordUse.CHANGE,
                        _ -> ClusterFile.write(
                                alice.directory.state(StateFile.JOINED).path(), "etcd1\n", true)));
        String base =
                Files.readString(bob.directory.state(StateFile.SHARED_BASE).path());
        Home job = new Home("job").withCheckout(FILE);

        for (Home home : List.of(bob, job)) {
            List<PlanReport> plans = new ArrayList<>();
            CommandRestart.around(line -> plans.add(
                            runner().run(RunRequest.of(line, home.cluster(), new Touch(RecordUse.CHANGE, _ -> {})))))
                    .run(FlagCommand.line().asDryRun());
            assertThat(plans.getFirst().outcomes())
                    .filteredOn(outcome -> outcome.step().title().equals("raise flag"))
                    .extracting(outcome -> outcome.step().target())
                    .containsExactly("etcd1");
        }

        assertThat(bob.directory.state(StateFile.SHARED_BASE).path()).hasContent(base);
        assertThat(JoinedMembers.of(bob.directory).names()).isEqualTo(ALL);
        assertThat(job.directory.directory()).doesNotExist();
        assertThat(root.resolve("tmp")).isEmptyDirectory();
    }

    @Test
    void aHostThatMissedChangesIsOnlyBehind() throws Exception {
        reachable = List.of("etcd1", "etcd2");
        alice.edit("50000", "70000").repair();
        reachable = ALL;

        assertThat(alice.apply()).doesNotContain("warning");

        assertThat(record("etcd3")).hasSameTextualContentAs(record("etcd1"));
    }

    @Test
    void theRecordOfAnotherClusterOnANewHostIsNoFork() throws Exception {
        for (String member : ALL) {
            Files.move(record(member), root.resolve(member));
        }
        bob.edit("kX2v", "other").apply();
        for (String member : List.of("etcd1", "etcd2")) {
            Files.move(root.resolve(member), record(member), StandardCopyOption.REPLACE_EXISTING);
        }
        assertThatThrownBy(alice::repair).hasMessageContaining("forked");

        alice.edit("127.0.0.3", "127.0.0.9").repair();

        assertThat(record("etcd3")).hasSameTextualContentAs(record("etcd1"));
    }

    @Test
    void aNewerFormatStopsAChangeButNoRepair() throws Exception {
        Files.writeString(record("etcd2"), "quorate-shared-record 9\n");

        assertThatThrownBy(alice::apply).hasMessageContaining("etcd2 was written by a newer release");
        assertThat(alice.repair()).contains("is ignored");

        assertThat(record("etcd2")).hasContent("quorate-shared-record 9");
    }

    @Test
    void aRecordThatIsMissingDamagedOrUnwritableStopsNothing() throws Exception {
        Files.delete(record("etcd1"));
        Files.writeString(record("etcd2"), "x".repeat(2 << 20));
        Files.move(record("etcd3").getParent(), root.resolve("moved"));
        Files.createFile(record("etcd3").getParent());

        assertThat(alice.edit("50000", "70000").repair()).contains("etcd2 is damaged", "not updated on etcd3");

        assertThat(applied("etcd3")).content().contains("70000");
        assertThat(record("etcd2")).hasSameTextualContentAs(record("etcd1"));
    }

    @Test
    void aDamagedFileIsNotSharedAndComesBackFromTheHosts() throws Exception {
        JournalFile joined = alice.directory.state(StateFile.JOINED);
        String members = joined.text().orElseThrow();
        joined.write("\0\0\0\0");

        var copy = new LocalCopy(KnownCluster.withoutDraft(ClusterFile.read(alice.directory.file()), alice.directory));

        assertThat(copy.files().texts()).containsEntry("joined", members);
        copy.update(LocalCopy.baseOf(alice.directory).orElseThrow(), copy.savedFile());
        assertThat(joined.text()).contains(members);
    }

    @Test
    void aChangeIsRefusedIfNoRecordCanBeRead() throws Exception {
        bob.edit("50000", "70000").apply();
        for (String member : ALL) {
            Files.delete(record(member));
            // Reading this file at its beginning is an I/O error, even for root.
            Files.createSymbolicLink(record(member), Path.of("/proc/self/mem"));
        }

        assertThatThrownBy(alice::apply)
                .hasMessageContainingAll("cannot read the shared record on etcd1", "Input/output error");

        assertThat(applied("etcd1")).content().contains("70000");
        assertThat(alice.repair()).contains("may go unnoticed");
    }

    @Test
    void aChangeWithoutARecordIsNoticedOnce() throws Exception {
        Files.writeString(applied("etcd2"), "by an earlier release");

        assertThat(alice.apply()).contains("changed on etcd2 without a record");
        assertThat(alice.apply()).doesNotContain("without a record");

        assertThat(alice.compare().hosts().changes())
                .extracting(RecordedChange::outcome)
                .containsOnlyOnce(RecordedChange.Outcome.UNRECORDED);
    }

    @Test
    void aDryRunWritesNothingOnTheHosts() throws Exception {
        String before = Files.readString(record("etcd1"));

        bob.edit("50000", "20000").run(FlagCommand.line().asDryRun(), new Apply(RecordUse.CHANGE, () -> {}));

        assertThat(record("etcd1")).hasContent(before);
    }

    @Test
    void aJobWithOnlyTheFileGetsAContextEvenIfItsFirstJoinHasSavedNone() throws Exception {
        Map<String, EtcdSettings> saved = new LinkedHashMap<>();
        contexts = new SavedConnection() {
            @Override
            public Optional<EtcdSettings> to(String cluster) {
                return Optional.ofNullable(saved.get(cluster));
            }

            @Override
            public void add(String cluster, EtcdSettings settings, Consumer<String> notes) {
                saved.put(cluster, settings);
            }
        };
        Home job = new Home("job").withCheckout(FILE);

        job.run(FlagCommand.line().asDryRun(), new Apply(RecordUse.CHANGE, () -> {}));
        assertThat(saved).isEmpty();

        new ClusterAccess(hosts(), contexts).join(FlagCommand.line(), job.cluster());
        assertThat(job.cluster().isNew()).isFalse();
        assertThat(saved.values())
                .singleElement()
                .satisfies(settings -> assertThat(settings.endpoints()).hasSize(3));

        saved.clear();
        job.apply();
        assertThat(saved).containsKey("prod");
    }

    @Test
    void anOlderPkiDirectoryDoesNotEndTheRenewalOfAColleague() throws Exception {
        PkiStore pki = bob.cluster().pki(Clock.systemUTC());
        pki.issue(
                pki.ensureAuthority(
                        bob.cluster().spec().certificates().authority().request()),
                CertificateRequest.of("etcd1", CertificateProfile.COMBINED, List.of(AlternativeName.of("etcd1"))));
        var renewal = UnfinishedOperation.of(UnfinishedOperation.Kind.RENEWAL, "pki renew --install", "prod")
                .continuedBy("cluster up prod");
        new OperationJournal(alice.directory).put(renewal);
        alice.apply();

        bob.apply();

        var up = new ClusterUp(PlanOptions.NONE);
        assertThat(OperationRules.of(up, renewal, bob.cluster())).isEqualTo(OperationRules.Verdict.RUNS_BESIDE);
        assertThat(UnfinishedOperations.of(bob.directory).getFirst().remedy()).contains("pki renew --all --install");
        alice.apply();
        assertThat(OperationRules.of(up, renewal, alice.cluster())).isEqualTo(OperationRules.Verdict.ENDS);
    }

    private Node node(String member) {
        try (ClusterHosts.Hosts open = hosts().open(alice.cluster().spec())) {
            return alice.cluster().layouts(open::of).get(ALL.indexOf(member)).node();
        }
    }

    private Path applied(String member) {
        return node(member).configuration().file();
    }

    private Path record(String member) {
        return RecordCopies.directory(node(member)).resolve("shared");
    }

    private ClusterHosts hosts() {
        return spec -> new ClusterHosts.Hosts() {
            @Override
            public Host of(NodeSpec member) {
                Supplier<Host> absent = () -> new AbsentHost(
                        member.name(), root, () -> OperatorException.of(ExitCode.BAD_CONNECTION, "no route"));
                return reachable.contains(member.name())
                        ? view.apply(MemberRuntime.of(spec)
                                .site()
                                .host(spec, member, root.resolve("hosts"), Sleeper.real(), absent))
                        : absent.get();
            }

            @Override
            public void close() {}
        };
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aFailedRestartIsUnfinishedOnlyIfItHasReachedAMember(boolean reached) throws Exception {
        var restart = new RollingChange(runner(), new ChangeOrder(ChangeOrder.Kind.RESTART, ALL, Duration.ZERO));
        var operation = new OneStep(_ -> new Failing(new StepLabel("raise flag", "etcd1"), reached));

        assertThatThrownBy(() -> restart.run(FlagCommand.line().assumingYes(), alice.cluster(), operation, true))
                .hasMessageContaining("permission denied");

        assertThat(runner().access()
                        .withRecords(bob.cluster(), ChangeRecords::open)
                        .isPresent())
                .isEqualTo(reached);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void clusterUpEndsAPausedSwitchToTlsThatHasNoPhaseYet(boolean changes) throws Exception {
        pause(UnfinishedOperations.tlsSwitch("prod"), ChangeOrder.Kind.UP);
        var line = FlagCommand.line().assumingYes();

        up(line, changes);

        assertThat(line.notes()).filteredOn(note -> note.contains("ends it")).hasSize(1);
        assertThat(UnfinishedOperations.of(alice.directory)).isEmpty();
        assertThat(runner().access().withRecords(bob.cluster(), ChangeRecords::open))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void clusterUpWithAnotherFileEndsAPausedChangeOfSettings(boolean changes) throws Exception {
        pause(UnfinishedOperation.of(UnfinishedOperation.Kind.SETTINGS, "cluster up", "prod"), ChangeOrder.Kind.UP);

        up(FlagCommand.line().assumingYes(), changes);

        assertThat(UnfinishedOperations.of(alice.directory)).isEmpty();
        assertThat(runner().access().withRecords(bob.cluster(), ChangeRecords::open))
                .isEmpty();
    }

    @Test
    void aCommandThatIsRefusedDoesNotPromiseToEndAPausedChange() throws Exception {
        pause(
                UnfinishedOperation.of(UnfinishedOperation.Kind.VERSION, "cluster upgrade 3.6.16", "prod"),
                ChangeOrder.Kind.UPGRADE);
        var line = FlagCommand.line().assumingYes();

        assertThatThrownBy(() -> up(line, true)).hasMessageContaining("it was paused by");

        assertThat(line.notes()).noneMatch(note -> note.contains("ends it"));
    }

    private void pause(UnfinishedOperation operation, ChangeOrder.Kind kind) throws Exception {
        new OperationJournal(alice.directory).put(operation.in(UnfinishedOperation.State.PAUSED, ""));
        var order = new ChangeOrder(kind, List.of("earlier"), Duration.ZERO);
        runner().access()
                .withRecords(
                        alice.cluster(),
                        records -> records.write(
                                new ChangeRecord(order, ChangeRecord.State.PAUSED, "run", records.console())));
    }

    private void up(FakeInvocation line, boolean changes) throws Exception {
        new RollingChange(runner(), new ChangeOrder(ChangeOrder.Kind.UP, List.of("later"), Duration.ZERO))
                .run(line, alice.cluster(), new Up(changes), true);
    }

    /** Like {@code cluster up} with the file that the members already run. */
    private record Up(boolean changes) implements ClusterOperation {

        @Override
        public String name() {
            return "cluster up";
        }

        @Override
        public OperationKind kind() {
            return OperationKind.UP;
        }

        @Override
        public List<Stage> plan(OperationContext cluster) {
            return changes ? new Touch(RecordUse.CHANGE, _ -> {}).plan(cluster) : List.of();
        }

        @Override
        public Risk risk(PlanReport preview) {
            return Risk.Disruption.AS_SHOWN;
        }
    }

    private record Failing(StepLabel label, boolean isPausePoint) implements Step {
        @Override
        public StepState inspect() {
            return StepState.needed("due");
        }

        @Override
        public void apply() {
            throw OperatorException.of(ExitCode.ERROR, "permission denied");
        }
    }

    private OperationRunner runner() {
        Host here = new FakeHost("this machine").answering("uname -n", "laptop");
        var tools = new OperationTools(
                here,
                new EtcdBinaries(here, Map.of("HOME", root.toString())),
                _ -> {
                    throw OperatorException.of(ExitCode.BAD_CONNECTION, "no etcd");
                },
                new WorkingClock(Clock.systemUTC()),
                Sleeper.real());
        return new OperationRunner(hosts(), tools, Auditors.in(root), contexts, SeenDiagnosis::addCorruption);
    }
}
