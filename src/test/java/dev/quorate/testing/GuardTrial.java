package dev.quorate.testing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.remote.FileAccess;
import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.HostFiles;
import dev.quorate.adapter.remote.ReadMemory;
import dev.quorate.adapter.remote.ServiceStatus;
import dev.quorate.adapter.remote.Services;
import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.base.concurrent.ParallelWork;
import dev.quorate.base.concurrent.Pending;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.reading.ReadScope;
import dev.quorate.cluster.node.Node;
import dev.quorate.format.datadir.DataDirectory;
import dev.quorate.kernel.plan.GuardedStep;
import dev.quorate.kernel.plan.Plan;
import dev.quorate.kernel.plan.PlanListener;
import dev.quorate.kernel.plan.PlanQuestions;
import dev.quorate.kernel.plan.PlanRunner;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepState;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Changes a host between the preview of a step and its turn, with the real runner and the real memory of reads. No change is applied. */
public final class GuardTrial {

    public static final Path DATA = Path.of("/var/lib/etcd");

    private final FakeHost machine = new FakeHost("etcd1")
            .answering("mountpoint -q " + DATA, 1, "", "")
            .answeringBeginning("sh -c", "")
            .answeringBeginning("systemctl", "")
            .withDirectory(DATA, FileAccess.PRIVATE_DIRECTORY)
            .withDirectory(DATA.resolve("member"), FileAccess.PRIVATE_DIRECTORY)
            .withFile(DATA.resolve("member/snap/db"), "keys", FileAccess.PRIVATE)
            .withFile(DATA.resolve("member/wal/0.wal"), "log", FileAccess.PRIVATE);
    private final ReadMemory memory = new ReadMemory();
    private Pending.Work<Optional<DataDirectory>> data = Optional::empty;

    /** Changes to it are not reported to the memory. */
    public FakeHost machine() {
        return machine;
    }

    public Host host() {
        return remembering(Host.class, machine);
    }

    public Node node() {
        return TestNode.on(host(), DATA);
    }

    /** Sets what a reader of the data directory finds. */
    public void withData(Pending.Work<Optional<DataDirectory>> found) {
        data = found;
    }

    public void startMember() {
        machine.withService("etcd.service", ServiceStatus.State.RUNNING);
    }

    /**
     * What the step finds at its turn, which must differ from its preview.
     *
     * @param step is built twice, as a plan is
     */
    public StepState after(Class<? extends GuardedStep> type, Supplier<Step> step, Runnable change) {
        var runner = new PlanRunner(Clock.systemUTC(), ParallelWork.HOSTS);
        List<StepState> found = new ArrayList<>();
        PlanListener listener = new PlanListener() {
            @Override
            public void stepInspected(Step inspected, StepState state) {
                assertThat(inspected.unwrapped()).isInstanceOf(type);
                found.add(state);
            }
        };
        try (var _ = ReadScope.open()) {
            runner.preview(plan(step), listener).requireClear();
            change.run();
            runner.run(plan(step), listener, PlanQuestions.NONE, _ -> {
                throw OperatorException.of(ExitCode.ERROR, "the trial ends here");
            });
        } catch (OperatorException e) {
            assertThat(found).as(e.getMessage()).hasSize(2);
        }
        assertThat(found).hasSize(2).doesNotHaveDuplicates();
        return found.getLast();
    }

    private static Plan plan(Supplier<Step> step) {
        return Plan.ofCommand("trial", List.of(Stage.parallel(List.of(step), Supplier::get)));
    }

    private <T> T remembering(Class<T> type, T real) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> switch (method.getName()) {
                    case "files" -> remembering(HostFiles.class, machine.files());
                    case "services" -> remembering(Services.class, machine.services());
                    case "once" ->
                        memory.once(
                                arguments[0],
                                () -> arguments[0].toString().contains("IDENTITY")
                                        ? data.run().map(DataDirectory::identity)
                                        : data.run());
                    case "run" ->
                        memory.once(((ShellCommand) arguments[0]).words(), () -> call(real, method, arguments));
                    default ->
                        method.isDefault()
                                ? InvocationHandler.invokeDefault(proxy, method, arguments)
                                : memory.once(method + Arrays.toString(arguments), () -> call(real, method, arguments));
                }));
    }

    private static Object call(Object real, Method method, Object[] arguments) {
        try {
            return method.invoke(real, arguments);
        } catch (InvocationTargetException | IllegalAccessException e) {
            throw e.getCause() instanceof OperatorException failure ? failure : new IllegalStateException(e);
        }
    }
}
