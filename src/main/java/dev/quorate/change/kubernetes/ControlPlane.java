package dev.quorate.change.kubernetes;

import dev.quorate.adapter.remote.ExpiredKubelet;
import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.ShellScript;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.time.Polling;
import java.time.Duration;
import java.util.Optional;

/**
 * API server, controller manager and scheduler on one host.
 *
 * @param name of the member on that host
 * @param polling how long they may take to become ready
 */
record ControlPlane(String name, Host host, Polling polling) {
    private static final ShellScript SHOW = script("search for a Kubernetes API server");
    static final ShellScript READY = script("ask the API server whether it is ready");

    /** If a pod has not started after this time, the kubelet probably counts its stops as crashes. */
    private static final Duration BEFORE_KUBELET_RESTART = Duration.ofSeconds(25);

    private static ShellScript script(String purpose) {
        return ShellScript.file("control-plane", purpose).withProcessFunctions();
    }

    ControlPlaneState state() throws InterruptedException {
        return stateOn(host);
    }

    static ControlPlaneState stateOn(Host host) throws InterruptedException {
        return ControlPlaneState.parse(host.output(SHOW.reads("show")));
    }

    void stop() throws InterruptedException {
        change("stop", "");
    }

    /** Starts the pods that {@link #stop} has stopped. */
    void start() throws InterruptedException {
        change("start", ExpiredKubelet.restartArgument(host));
    }

    void restart() throws InterruptedException {
        change("restart", ExpiredKubelet.restartArgument(host));
    }

    void stopControllers() throws InterruptedException {
        host.run(script("stop the controller manager").changes("stop-controllers"))
                .orThrow();
    }

    /** Only puts the manifest back. */
    void startControllers() throws InterruptedException {
        host.run(script("start the controller manager").changes("start-controllers"))
                .orThrow();
    }

    /** Whether the controller manager runs in time. */
    boolean awaitControllers() throws InterruptedException {
        Polling.Condition runs = () -> state().runsControllers();
        if (new Polling(polling.pause(), BEFORE_KUBELET_RESTART, polling.interval()).until(runs)) {
            return true;
        }
        host.run(script("restart the kubelet").changes("restart-kubelet", ExpiredKubelet.restartArgument(host)))
                .orThrow();
        return polling.until(runs);
    }

    private void change(String action, String kubelet) throws InterruptedException {
        host.run(script(action + " the API server").changes(action, kubelet)).orThrow();
    }

    /** Why they are not ready; empty if they are. */
    Optional<String> problem() throws InterruptedException {
        ControlPlaneState state = state();
        if (!state.notRunning().isEmpty()) {
            return Optional.of("not running: " + String.join(", ", state.notRunning()));
        }
        String answer = host.output(READY.reads("ready", state.url()));
        return answer.lines().findFirst();
    }

    /** @throws OperatorException if they are not ready in time */
    void awaitReady() throws InterruptedException {
        if (!polling.until(() -> problem().isEmpty())) {
            throw OperatorException.of(
                    ExitCode.ERROR,
                    "the API server on %s is not ready after %d s: %s"
                            .formatted(
                                    name, polling.limit().toSeconds(), problem().orElse("it has only just started")),
                    "the changes to etcd are complete; check the logs in /var/log/pods/kube-system_kube-* and"
                            + " 'journalctl -u kubelet' on that host. If it cannot decrypt objects, add the earlier keys to its EncryptionConfiguration");
        }
    }
}
