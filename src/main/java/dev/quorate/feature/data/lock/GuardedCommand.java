package dev.quorate.feature.data.lock;

import dev.quorate.adapter.etcd.RangeResponse;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.command.Subprocess;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Runs a command while a lock is held.
 *
 * @param asEtcdctl whether the command survives a signal and the loss of the lock, and its failure is worded as by etcdctl
 */
record GuardedCommand(List<String> words, Invocation invocation, boolean asEtcdctl) {

    /**
     * Runs the command, and releases the lock when it ends, even if processes it started in the background still run.
     *
     * @param held the lock's key when it was acquired
     * @throws OperatorException with the exit status of the command if it failed, or if the lock was lost in the meantime
     */
    void run(QueuePosition place, RangeResponse held, LeaseSession session) throws InterruptedException {
        session.requireAlive();
        long revision = place.first() ? place.takenAt() : held.header().revision();
        Map<String, String> variables =
                Map.of("ETCD_LOCK_KEY", place.key().word(), "ETCD_LOCK_REV", Long.toString(revision));
        try (Subprocess process = Subprocess.start(words, variables, invocation.output())) {
            session.onLoss(
                    asEtcdctl
                            ? () -> invocation.note("Warning: the lock has been lost, but the command is still running")
                            : process::stop);
            int status = await(process);
            Optional<OperatorException> loss = session.loss();
            if (loss.isPresent() && !asEtcdctl) {
                process.stop();
                throw loss.get()
                        .describedAs(loss.get()
                                .failure()
                                .withWhat("the lock was lost, so the command was stopped: "
                                        + loss.get().failure().what()));
            }
            place.close();
            if (status != 0) {
                String why = "exit status " + status;
                throw OperatorException.passingOn(
                        status, asEtcdctl ? why : Subprocess.failure(words, why).what());
            }
            if (loss.isPresent()) {
                throw loss.get();
            }
        }
    }

    private int await(Subprocess process) throws InterruptedException {
        while (true) {
            try {
                return process.await();
            } catch (InterruptedException e) {
                if (!asEtcdctl) {
                    throw e;
                }
            }
        }
    }
}
