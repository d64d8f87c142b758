package dev.quorate.change.kubernetes;

import dev.quorate.adapter.remote.Host;
import dev.quorate.base.time.Sleeper;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.model.spec.NodeSpec;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** The controller managers that run beside the {@link ApiServers} of one Kubernetes cluster. */
public final class ControllerManagers {

    private final ApiServers apiServers = new ApiServers();
    private final Set<NodeSpec> stopped = ConcurrentHashMap.newKeySet();
    private final String prefix;

    /** @param prefix of the keys of that cluster */
    public ControllerManagers(String prefix) {
        this.prefix = prefix;
    }

    /** Belongs in the survey of an operation. */
    public void survey(OperationContext cluster) throws InterruptedException {
        apiServers.survey(cluster);
        found().filter(each -> each.state().areOnlyControllersStopped()).forEach(each -> stopped.add(each.member()));
    }

    private Stream<ApiServers.Found> found() {
        return apiServers.below(prefix).stream().filter(each -> each.state().hasControllers());
    }

    /** The members on whose hosts they are static pods. */
    public List<String> names() {
        return found().map(each -> each.member().name()).toList();
    }

    /** The members on whose hosts {@link #stop} or an earlier command has stopped one. */
    public List<NodeSpec> stopped() {
        return stopped.stream().sorted(Comparator.comparing(NodeSpec::name)).toList();
    }

    /**
     * Another host that probably runs one.
     *
     * @param leader the host name of the one that leads
     * @param addresses of all API servers
     */
    public Optional<String> otherHost(Optional<String> leader, List<String> addresses) {
        return leader.filter(name -> found().noneMatch(each -> each.state().hasHostName(name)))
                .or(() -> apiServers.others(addresses).stream().findFirst());
    }

    public Stage stop() {
        return Stage.parallel(
                apiServers.below(prefix),
                each -> new StopControllerManager(each.pods(), () -> stopped.add(each.member())));
    }

    /** Puts the manifest back on {@code host}. This is no step, because no lock and no other host may prevent it. */
    public static void start(Host host, Sleeper pause) throws InterruptedException {
        on(host, pause).startControllers();
    }

    /** Whether the one on {@code host} runs in time. */
    public static boolean await(Host host, Sleeper pause) throws InterruptedException {
        return on(host, pause).awaitControllers();
    }

    private static ControlPlane on(Host host, Sleeper pause) {
        return new ControlPlane(host.name(), host, ApiServers.polling(pause));
    }
}
