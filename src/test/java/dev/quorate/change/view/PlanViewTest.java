package dev.quorate.change.view;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.kernel.output.OutputFormat;
import dev.quorate.kernel.output.Surface;
import dev.quorate.kernel.output.ViewWriter;
import dev.quorate.kernel.plan.Change;
import dev.quorate.kernel.plan.Plan;
import dev.quorate.kernel.plan.PlanDetail;
import dev.quorate.kernel.plan.PlanListener;
import dev.quorate.kernel.plan.PlanReport;
import dev.quorate.kernel.plan.PlanRunner;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.NodeSpec;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PlanViewTest {

    private static final OwnNames NAMES = OwnNames.of(ClusterSpec.of(
            "prod",
            List.of(
                    NodeSpec.of("etcd1", "10.0.0.1"),
                    NodeSpec.of("etcd2", "10.0.0.2"),
                    NodeSpec.of("etcd10", "10.0.0.10"))));

    private record Found(String title, String target, StepState state) implements Step {

        @Override
        public StepLabel label() {
            return new StepLabel(title, target);
        }

        @Override
        public StepState inspect() {
            return state;
        }

        @Override
        public void apply() {
            throw new AssertionError("a preview only looks");
        }
    }

    @Test
    void whatIsToBeDoneAlikeIsToldOnce() {
        StepState missing = StepState.needed("it is missing", List.of(Change.added("line")));

        assertThat(lines(
                        new Found("write unit", "etcd1", missing),
                        new Found("write unit", "etcd2", missing),
                        new Found("write unit", "etcd3", StepState.done()),
                        new Found("restart member", "etcd1", StepState.unknownUntil("write unit", "too early"))))
                .containsExactly(
                        "Write the service file on etcd1 and etcd2 (it is missing).",
                        "    + line",
                        "Restart etcd1, if necessary.",
                        "The plan has 2 steps.");
    }

    @Test
    void aTargetThatComesTwiceInTheSameWayIsNamedOnce() {
        StepState later = StepState.unknownUntil("start member", "too early");

        assertThat(lines(
                        new Found("wait until healthy", "prod", later), new Found("wait until healthy", "prod", later)))
                .containsExactly("Wait until the cluster is healthy.", "The plan has 1 step.");
    }

    @Test
    void showsInternalStepsOnlyOnRequest() {
        Step[] steps = {
            new Found("start member", "etcd2", StepState.needed("not running")),
            new Found("start member", "etcd3", StepState.needed("not running")),
            new Found("record cluster ID", "prod", StepState.unknownUntil("wait until healthy", "too early")),
            new Found("write and read", "prod", StepState.unknownUntil("wait until healthy", "too early"))
        };

        assertThat(lines(steps))
                .containsExactly(
                        "Start etcd2 and etcd3 (not running).",
                        "Check that the cluster accepts a write.",
                        "The plan has 2 steps.");
        assertThat(lines(OwnNames.NONE, PlanDetail.FULL, steps)).contains("Record the cluster ID, if necessary.");
        assertThat(lines(OwnNames.NONE, PlanDetail.DEBUG, steps)).contains("record cluster ID on prod, if necessary.");
    }

    @Test
    void showsInternalStepsIfThePlanHasNoOthers() {
        assertThat(lines(new Found("record cluster ID", "prod", StepState.needed("not recorded yet"))))
                .containsExactly("Record the cluster ID (not recorded yet).", "The plan has 1 step.");
    }

    @Test
    void saysThatNothingIsToBeDone() {
        assertThat(lines(new Found("write unit", "etcd1", StepState.done()))).containsExactly("already up to date");
    }

    @Test
    void tellsAWarningOfSeveralHostsOnce() {
        StepState slow = StepState.done("", List.of("its clock is 3 s off"));

        assertThat(lines(new Found("check host", "etcd1", slow), new Found("check host", "etcd2", slow)))
                .containsExactly("warning: etcd1, etcd2: its clock is 3 s off", "nothing would be changed");
    }

    @Test
    void tellsWhatIsWorthAWarningThoughNothingIsToBeDone() {
        assertThat(lines(new Found("check members", "prod", StepState.done("", List.of("etcd4 is not in the file")))))
                .containsExactly("warning: prod: etcd4 is not in the file", "nothing would be changed");
    }

    @Test
    void hostsThatDifferInTheirNamesOnlyAreFolded() {
        assertThat(lines(
                        NAMES,
                        new Found("write node configuration", "etcd1", configured("etcd1", "10.0.0.1")),
                        new Found("write node configuration", "etcd2", configured("etcd2", "10.0.0.2")),
                        new Found("write node configuration", "etcd10", configured("etcd10", "10.0.0.10"))))
                .containsExactly(
                        "Write the etcd configuration on etcd1, etcd2 and etcd10 (it is different).",
                        "    + name: <name>",
                        "    + listen-peer-urls: https://<address>:2380",
                        "    + initial-cluster: etcd1=https://10.0.0.1:2380,etcd2=https://10.0.0.2:2380",
                        "    + quota: 7",
                        "<name> and <address> stand for the name and the address of each host.",
                        "The plan has 1 step.");
    }

    @Test
    void aHostThatDiffersOtherwiseIsNotFolded() {
        StepState more =
                StepState.needed("it is different", List.of(Change.added("name: etcd2"), Change.removed("quota: 8")));

        assertThat(lines(
                        NAMES,
                        new Found(
                                "write",
                                "etcd1",
                                StepState.needed("it is different", List.of(Change.added("name: etcd1")))),
                        new Found("write", "etcd2", more)))
                .containsExactly(
                        "Write on etcd1 (it is different).",
                        "    + name: etcd1",
                        "Write on etcd2 (it is different).",
                        "    + name: etcd2",
                        "    - quota: 8",
                        "The plan has 2 steps.");
    }

    @Test
    void rulesForEachOtherMemberAreOne() {
        StepState first = StepState.needed(
                "rules are missing", List.of("allow from 10.0.0.2", "allow from 10.0.0.10", "allow from 10.9.0.0/16"));
        StepState second = StepState.needed(
                "rules are missing", List.of("allow from 10.0.0.1", "allow from 10.0.0.10", "allow from 10.9.0.0/16"));

        assertThat(lines(
                        NAMES,
                        new Found("configure firewall", "etcd1", first),
                        new Found("configure firewall", "etcd2", second)))
                .containsExactly(
                        "Configure the firewall on etcd1 and etcd2 (rules are missing).",
                        "    allow from <address of each other member>",
                        "    allow from 10.9.0.0/16",
                        "<name> and <address> stand for the name and the address of each host.",
                        "The plan has 1 step.");
    }

    @Test
    void ofANewFileTheNumberOfLinesIsTold() {
        List<Change> unit =
                IntStream.range(0, 20).mapToObj(line -> Change.added("" + line)).toList();

        assertThat(lines(new Found("write unit", "etcd1", StepState.needed("it is missing", unit))))
                .containsExactly(
                        "Write the service file on etcd1 (it is missing).",
                        "    + 20 lines (use --full to show them)",
                        "The plan has 1 step.");
    }

    @Test
    void theCauseComesFirstThenWhatIsRefused() {
        Step blind = new Step() {
            @Override
            public StepLabel label() {
                return new StepLabel("connect to host", "etcd3");
            }

            @Override
            public StepState inspect() {
                throw OperatorException.of(ExitCode.BAD_CONNECTION, "no route to 10.0.0.3", "see that it is on");
            }

            @Override
            public void apply() {}
        };

        assertThat(lines(
                        new Found("write unit", "etcd1", StepState.needed("it is missing")),
                        new Found("check host", "etcd2", StepState.blocked("its disk is full", "make room")),
                        blind))
                .containsExactly(
                        "cannot inspect etcd3: no route to 10.0.0.3",
                        "    see that it is on",
                        "cannot use the host etcd2: its disk is full",
                        "    make room",
                        "Write the service file on etcd1 (it is missing).",
                        "The plan cannot run completely until the problems above are fixed.");
    }

    @Test
    void aTerminalWrapsChangesBetweenWords() {
        Step step = new Found(
                "issue", "prod", StepState.needed("due", List.of("etcd1-server, etcd2-server, etcd3-server")));
        PlanReport report = new PlanRunner(Clock.systemUTC(), 1)
                .preview(new Plan("renew", "", List.of(Stage.of(step))), PlanListener.NONE);
        ByteArrayOutputStream screen = new ByteArrayOutputStream();

        new ViewWriter(screen, Surface.terminal(40))
                .write(new PlanView(report, OwnNames.NONE, PlanDetail.NORMAL), OutputFormat.AUTO);

        assertThat(screen.toString(StandardCharsets.UTF_8).lines())
                .containsSequence("    etcd1-server, etcd2-server,", "    etcd3-server");
    }

    private static StepState configured(String name, String address) {
        return StepState.needed(
                "it is different",
                List.of(
                        Change.added("name: " + name),
                        Change.added("listen-peer-urls: https://" + address + ":2380"),
                        Change.added("initial-cluster: etcd1=https://10.0.0.1:2380,etcd2=https://10.0.0.2:2380"),
                        Change.added("quota: 7")));
    }

    private static List<String> lines(Step... steps) {
        return lines(OwnNames.NONE, steps);
    }

    private static List<String> lines(OwnNames names, Step... steps) {
        return lines(names, PlanDetail.NORMAL, steps);
    }

    private static List<String> lines(OwnNames names, PlanDetail detail, Step... steps) {
        Plan plan =
                new Plan("cluster up", "run it again", List.of(new Stage("all", Stage.Order.PARALLEL, List.of(steps))));
        PlanReport report = new PlanRunner(Clock.systemUTC(), 4).preview(plan, PlanListener.NONE);
        ByteArrayOutputStream lines = new ByteArrayOutputStream();
        new PlanView(report, names, detail).lines(bytes -> lines.writeBytes(bytes));
        return lines.toString(StandardCharsets.UTF_8).lines().toList();
    }
}
