package dev.quorate.change.step.member;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.etcd.Member;
import dev.quorate.adapter.remote.FileAccess;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.reading.ReadScope;
import dev.quorate.change.rolling.SwitchMember;
import dev.quorate.cluster.membership.JoiningMember;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.RunningCluster;
import dev.quorate.cluster.start.StorageProblem;
import dev.quorate.format.datadir.DataDirectory;
import dev.quorate.format.datadir.LogPosition;
import dev.quorate.format.datadir.MemberLog;
import dev.quorate.kernel.plan.Deferred;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.testing.FakeCluster;
import dev.quorate.testing.GuardTrial;
import dev.quorate.testing.TestData;
import dev.quorate.testing.TestNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The host changes between the preview and a step. Steps of other packages have such a test there. */
class FreshGuardsTest {

    private static final DataDirectory WHOLE =
            TestData.of(7, 5, List.of(new Member(3, "etcd1", List.of(), List.of(), false)));

    private final GuardTrial trial = new GuardTrial();
    private final Node node = trial.node();
    private final Node joining = TestNode.adopted(trial.host());
    private final FakeCluster members = LivingMembers.three();
    private final RunningCluster cluster = LivingMembers.living(members);

    @Test
    void dataOfAMemberThatHasStartedIsNotMovedAside() {
        StepState found = trial.after(MoveDataAside.class, () -> new MoveDataAside(node, "now"), trial::startMember);

        assertThat(found).isInstanceOf(StepState.UnknownUntil.class).asString().contains(StopMember.TITLE);
    }

    @Test
    void dataOfAMemberThatHasStartedIsNotPurged() {
        StepState found = trial.after(PurgeData.class, () -> new PurgeData(node), trial::startMember);

        assertThat(found).isInstanceOf(StepState.UnknownUntil.class).asString().contains(StopMember.TITLE);
    }

    @Test
    void aStepThatIsBuiltLateReadsAfreshToo() {
        StepState found = trial.after(
                PurgeData.class,
                () -> new Deferred(
                        "purge data",
                        "etcd1",
                        StepState.unknownUntil("earlier", "too early"),
                        () -> Optional.of(new PurgeData(node))),
                trial::startMember);

        assertThat(found).isInstanceOf(StepState.UnknownUntil.class).asString().contains(StopMember.TITLE);
    }

    @Test
    void leftoversThatHaveBecomeTheMembersOwnDataStay() {
        StepState found = trial.after(
                MoveDataAside.class,
                () -> new MoveLeftoversAside(joining, "our-token", "now"),
                () -> trial.machine().withFile(joining.configuration().file(), "our-token", FileAccess.PUBLIC));

        assertThat(found).isInstanceOf(StepState.Done.class);
    }

    @Test
    void formerDataIsNotMovedOnADiskThatHasFailed() {
        members.membership().remove(1);

        StepState found = trial.after(
                MoveDataAside.class,
                () -> new MoveFormerDataAside(new JoiningMember(joining), LivingMembers.living(members), "now"),
                () -> trial.machine().answering(StorageProblem.command(joining).line(), "read-only /var/lib/etcd\n"));

        assertThat(found).isInstanceOf(StepState.Blocked.class).asString().contains("read-only");
    }

    @Test
    void dataIsNotMovedOntoDataThatHasAppeared() {
        StepState found = trial.after(
                MoveData.class,
                () -> new MoveData(node, TestNode.on(trial.host(), Path.of("/srv/etcd")), cluster, false, "now"),
                () -> trial.machine()
                        .failingBeginning("test ")
                        .withDirectory(Path.of("/srv/etcd/member"), FileAccess.PRIVATE_DIRECTORY));

        assertThat(found).isInstanceOf(StepState.Blocked.class).asString().contains("contain etcd data");
    }

    @Test
    void aMemberWhoseUnitNowErasesItsDataIsNotStopped() {
        trial.startMember();

        StepState found = trial.after(
                StopMember.class,
                () -> StopMember.keepingQuorum(joining, cluster),
                () -> trial.machine()
                        .answeringBeginning("sh -c", "hook ExecStop /bin/rm\ntext rm -rf /var/lib/etcd\n"));

        assertThat(found).isInstanceOf(StepState.Blocked.class).asString().contains("will delete");
    }

    @Test
    void aMemberThatHasLostItsLogIsNotStarted() {
        StepState found = trial.after(StartMember.class, () -> StartMember.withNewData(node), this::loseLog);

        assertThat(found).isInstanceOf(StepState.Blocked.class).asString().contains("no write-ahead log");
    }

    @Test
    void aMemberWhoseLogNowEndsBeforeItsDatabaseIsNotStarted() {
        trial.withData(() -> Optional.of(WHOLE));

        StepState found = trial.after(StartMember.class, this::startOfStoppedCluster, this::shortenLog);

        assertThat(found).isInstanceOf(StepState.Blocked.class).asString().contains("ends at index 4");
    }

    @Test
    void aMemberWhoseLogCannotBeReadIsNotStarted() {
        trial.withData(() -> Optional.of(WHOLE));

        StepState found = trial.after(
                StartMember.class,
                this::startOfStoppedCluster,
                () -> trial.withData(() -> {
                    throw OperatorException.of(ExitCode.IO, "Input/output error");
                }));

        assertThat(found)
                .isInstanceOf(StepState.Blocked.class)
                .asString()
                .contains("cannot be checked", "Input/output error");
    }

    @Test
    void aMemberWhoseOpenLogWasReplacedByAnOlderOneIsNotRestarted() {
        trial.startMember();

        StepState found = trial.after(RestartMember.class, this::restart, () -> {
            trial.machine().answeringBeginning("sh -c", "same database\ndeleted\n");
            shortenLog();
        });

        assertThat(found).isInstanceOf(StepState.Blocked.class).asString().contains("ends at index 4");
    }

    @Test
    void aMemberThatHasLostItsLogIsNotRestarted() {
        trial.startMember();

        StepState found = trial.after(RestartMember.class, this::restart, this::loseLog);

        assertThat(found).isInstanceOf(StepState.Blocked.class).asString().contains("no write-ahead log");
    }

    @Test
    void aMemberThatHasLostItsLogIsNotSwitched() {
        trial.startMember();

        StepState found = trial.after(
                SwitchMember.class,
                () -> new SwitchMember("move member", "etcd1", List.of(), restart()),
                this::loseLog);

        assertThat(found).isInstanceOf(StepState.Blocked.class).asString().contains("no write-ahead log");
    }

    @Test
    void anUnresponsiveMemberThatHasLostItsLogIsNotRestarted() {
        trial.startMember();

        StepState found = trial.after(
                RestartUnresponsiveMember.class,
                () -> new RestartUnresponsiveMember(
                        node, LivingMembers.living(new FakeCluster("http://e1")), () -> StepState.needed("new files")),
                this::loseLog);

        assertThat(found).isInstanceOf(StepState.Blocked.class).asString().contains("no write-ahead log");
    }

    @Test
    void aMemberIsNotRemovedAfterAnotherHasFailed() {
        StepState found = trial.after(
                RemoveMember.class,
                () -> new RemoveMember(LivingMembers.newcomers("etcd3").getFirst(), cluster),
                () -> members.answering("http://e2", 2, 0, 100));

        assertThat(found).isInstanceOf(StepState.Blocked.class).asString().contains("quorum");
    }

    @Test
    void checksShareAProbeOnlyUntilAChange() throws InterruptedException {
        try (var _ = ReadScope.open()) {
            cluster.sharedProbe();
            members.membership().remove(3);

            assertThat(cluster.sharedProbe().listed()).hasSize(3);
            ReadScope.forget();
            assertThat(cluster.sharedProbe().listed()).hasSize(2);
        }
    }

    @Test
    void everyStepThatStopsAMemberOrTouchesItsDataIsGuarded() throws IOException {
        String harm =
                "[sS]ervices(\\(\\))?\\.(stop|kill\\w*|restart)\\(|membership\\(\\)\\.remove\\(|StopMember\\.(regardless|keeping|after|for)|\\.(purge|parking)\\(\\)|data\\.(replace|putBack|clear)\\(\\)";

        assertThat(sources("main").stream()
                        .filter(text -> text.contains("Step")
                                && Pattern.compile("void (apply\\(\\)|change\\()")
                                        .matcher(text)
                                        .find()
                                && Pattern.compile(harm).matcher(text).find()))
                .hasSizeGreaterThan(10)
                .allMatch(text -> !guardedSteps(text).isEmpty() || text.contains("MoveDataAside wrapped"));
    }

    /** The reads of a pod are never remembered. */
    @Test
    void everyGuardedStepHasATrial() throws IOException {
        Pattern call = Pattern.compile("trial\\.after\\(\\s*(\\w+)\\.class");
        List<String> tried = sources("test").stream()
                .flatMap(text -> call.matcher(text).results())
                .map(found -> found.group(1))
                .toList();

        assertThat(sources("main").stream()
                        .flatMap(text -> guardedSteps(text).stream())
                        .filter(name -> !tried.contains(name)))
                .containsExactlyInAnyOrder("JoinInTemporaryPod", "Placeholder");
    }

    private static List<String> guardedSteps(String source) {
        return Pattern.compile("(?:class|record) ([A-Z]\\w+)[^{;]*implements[^{;]*(?:Guarded|Destructive)Step")
                .matcher(source)
                .results()
                .map(found -> found.group(1))
                .toList();
    }

    private static List<String> sources(String part) throws IOException {
        List<String> texts = new ArrayList<>();
        try (Stream<Path> files = Files.walk(Path.of("src", part, "java"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                texts.add(Files.readString(file));
            }
        }
        return texts;
    }

    private RestartMember restart() {
        return new RestartMember(
                node, List.of(() -> StepState.needed("new files")), cluster, ExpectedVotes.NONE, RestartRules.DEFAULT);
    }

    private StartMember startOfStoppedCluster() {
        var stopped = new FakeCluster("http://e1", "http://e2", "http://e3");
        return new StartMember(node, LivingMembers.living(stopped).at(stopped.endpoints()));
    }

    private void shortenLog() {
        var log = new MemberLog(
                3, 7, new LogPosition(2, 4), 2, 1, 4, false, WHOLE.log().end(), Optional.empty());
        trial.withData(() -> Optional.of(new DataDirectory(log, WHOLE.database(), Optional.empty())));
    }

    private void loseLog() {
        trial.machine().files().delete(node.logDirectory());
    }
}
