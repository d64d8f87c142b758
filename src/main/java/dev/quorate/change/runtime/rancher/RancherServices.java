package dev.quorate.change.runtime.rancher;

import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.ServiceStatus;
import dev.quorate.adapter.remote.Services;
import dev.quorate.adapter.remote.StaticPods;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Hint;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.model.spec.ServiceSpec;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The etcd of a k3s or RKE2 server, which can only be watched. That of RKE2 is a static pod, and outlives the unit. */
record RancherServices(Host host, ServiceSpec system) implements Services {

    private static final String POD = ServiceSpec.STATIC_PODS.unit();

    /** Most lines in the journal are from Kubernetes. */
    private static final int JOURNAL_LINES = 3000;

    private static final Pattern ABOUT_ETCD = Pattern.compile(
            "^\\{\"level\"(?!.*\"logger\":\"etcd-client\")|^panic: |^\\S+ level=(fatal|panic) |^\\S+ level=error .*etcd");

    private boolean hasPod() {
        return system.manager() == ServiceSpec.Manager.RKE2;
    }

    @Override
    public ServiceStatus status(String unit) throws InterruptedException {
        ServiceStatus own = host.services().status(unit);
        if (!hasPod()) {
            return own;
        }
        ServiceStatus pod = new StaticPods(host).status(POD);
        if (pod.alive()) {
            return pod;
        }
        return own.alive() ? new ServiceStatus(ServiceStatus.State.DEAD, Optional.empty(), true) : own;
    }

    @Override
    public List<String> logTail(String unit, int lines) throws InterruptedException {
        List<String> log = hasPod() ? new StaticPods(host).logTail(POD, lines) : List.of();
        if (log.isEmpty()) {
            log = host.services().logTail(unit, JOURNAL_LINES).stream()
                    .filter(ABOUT_ETCD.asPredicate())
                    .toList();
        }
        return log.subList(Math.max(0, log.size() - lines), log.size());
    }

    @Override
    public List<Path> changedSinceStart(String unit, Path program, List<Path> files) {
        return List.of();
    }

    @Override
    public void start(String unit) {
        refuse("start");
    }

    @Override
    public void stop(String unit) {
        refuse("stop");
    }

    @Override
    public void kill(String unit) {
        refuse("kill");
    }

    @Override
    public void pause(String unit) {
        refuse("pause");
    }

    @Override
    public void resume(String unit) {
        refuse("resume");
    }

    private void refuse(String verb) {
        throw OperatorException.of(
                ExitCode.INVALID_INPUT,
                "Quorate does not %s %s on %s".formatted(verb, system.name(), host.name()),
                Hint.diagnose("run recover, which prints the steps for this cluster"));
    }
}
