package dev.quorate.change.runtime.statefulset;

import dev.quorate.adapter.remote.PodLogLine;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Hint;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.log.LogReason;
import dev.quorate.cluster.statefulset.MemberPod;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The temporary pod in which a member gets its first data. It is deleted if it fails. */
record JoiningPod(PodAccess access) {

    private static final Duration TIMEOUT = Duration.ofMinutes(30);
    private static final Duration STOP_TIMEOUT = Duration.ofMinutes(2);

    /** Far more than etcd logs between two polls. */
    private static final int LOG_LINES = 1000;

    /** etcd can start before DNS has the address of its pod. Peers then reject its certificate, and it exits. */
    private static final int MAX_RESTARTS = 3;

    void start(byte[] manifest) throws InterruptedException {
        access.createWithinQuota("the temporary pod " + access.joiningName(), manifest);
        boolean started = access.await(HelperPod.START_TIMEOUT, () -> {
            MemberPod pod = runnablePod();
            return pod.process().isPresent() || pod.hasExited();
        });
        if (!started) {
            throw abandon("did not start within %d s".formatted(HelperPod.START_TIMEOUT.toSeconds()));
        }
    }

    /** Waits until its etcd has caught up with the cluster, and deletes the pod. */
    void awaitData() throws InterruptedException {
        boolean joined = access.await(TIMEOUT, this::hasCaughtUp);
        delete();
        if (!joined) {
            throw OperatorException.of(
                    ExitCode.BAD_CONNECTION,
                    "the member did not receive the cluster's data within %d minutes".formatted(TIMEOUT.toMinutes()),
                    "check the logs of the other members: host logs --explain");
        }
    }

    private MemberPod runnablePod() throws InterruptedException {
        Optional<MemberPod> pod = access.get(access.joiningName())
                .filter(found -> found.startFailure().isEmpty() && (found.hasExited() || !found.hasFinished()));
        if (pod.isEmpty()) {
            throw abandon("cannot run");
        }
        return pod.get();
    }

    /** Deletes the pod, and returns the failure with what Kubernetes said about it. */
    private OperatorException abandon(String what) throws InterruptedException {
        OperatorException failure = access.failure(access.joiningName(), what);
        delete();
        return failure;
    }

    private boolean hasCaughtUp() throws InterruptedException {
        MemberPod pod = runnablePod();
        boolean exited = pod.process().isEmpty() && pod.hasExited();
        boolean failed = exited && (pod.hasFinished() || pod.restarts() >= MAX_RESTARTS);
        if (pod.process().isEmpty() && !failed) {
            return false;
        }
        List<String> log = access.log(access.joiningName(), LOG_LINES, false).stream()
                .map(PodLogLine::text)
                .toList();
        if (failed) {
            delete();
            throw OperatorException.of(
                    ExitCode.ERROR,
                    "etcd exited in the temporary pod: " + LogReason.of(log),
                    Hint.fix("correct the cause").thenRepeat());
        }
        return log.stream().anyMatch(line -> line.contains("ready to serve client requests"));
    }

    /** Returns when its etcd has exited, so that another one may use the data. */
    void delete() throws InterruptedException {
        String name = access.joiningName();
        if (access.get(name).isEmpty()) {
            return;
        }
        access.delete(name);
        if (!access.await(STOP_TIMEOUT, () -> access.get(name).isEmpty())) {
            throw access.failure(name, "did not stop within %d s".formatted(STOP_TIMEOUT.toSeconds()));
        }
    }
}
