package dev.quorate.change.runner;

import dev.quorate.backup.snapshot.WorkDirectory;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Interruption;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.home.ScratchCopy;
import dev.quorate.kernel.command.CommandRestart;
import dev.quorate.session.StateDirectory;
import java.io.IOException;

/** Begins a preview again on a {@link ScratchCopy}, which is deleted when the command ends. */
final class ScratchRestart {

    /** What the real command would write into the cluster's directory before it makes its plan. */
    interface Update {
        void on(KnownCluster copy) throws InterruptedException;
    }

    private ScratchRestart() {}

    /** Runs {@code update} at once, while the hosts are still connected. */
    static CommandRestart after(KnownCluster cluster, Update update) {
        ClusterDirectory original = cluster.clusterDirectory();
        WorkDirectory work = WorkDirectory.in(
                new StateDirectory(original.directory().resolve("../..").normalize()));
        var scratch = new ScratchCopy(original, work.path());
        boolean ready = false;
        try {
            update.on(KnownCluster.of(cluster.document(), scratch.create()));
            ready = true;
        } catch (IOException e) {
            throw OperatorException.of(
                    ExitCode.IO, "cannot copy %s to %s".formatted(original.journal(), work.path()), e);
        } catch (InterruptedException e) {
            throw new Interruption(e);
        } finally {
            if (!ready) {
                work.close();
            }
        }
        return new CommandRestart(command -> invocation -> {
            try (work) {
                scratch.run(command, invocation);
            }
        });
    }
}
