package dev.quorate.change.runner;

import dev.quorate.change.operation.ClusterOperation;
import dev.quorate.change.step.certificate.IssueCertificates;
import dev.quorate.change.step.host.FetchBinaries;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.kernel.plan.PlanReport;
import dev.quorate.kernel.plan.Step;
import java.nio.file.Files;

/**
 * Saves the cluster file of an operation that {@link ClusterOperation#savesFile}. It waits for the first change, so that a refusal leaves the
 * saved file as it was. It does not wait longer, because an interrupted operation is continued with that file.
 */
final class ClusterFileSaver {
    private final KnownCluster cluster;
    private boolean due;

    ClusterFileSaver(KnownCluster cluster, ClusterOperation operation) {
        this.cluster = cluster;
        this.due = operation.savesFile();
    }

    /** The first file replaces nothing, and the hints of a failure refer to the cluster by its name. */
    void saveIfFirst() {
        if (!Files.exists(cluster.clusterDirectory().file())) {
            save();
        }
    }

    void before(Step step) {
        boolean prepares = step.unwrapped() instanceof FetchBinaries || step.unwrapped() instanceof IssueCertificates;
        if (step.changes() && !prepares) {
            save();
        }
    }

    /** A plan that is complete without a change has found that the hosts match the file. */
    void after(PlanReport report) {
        if (report.obstacles().none()) {
            save();
        }
    }

    synchronized void save() {
        if (due) {
            cluster.keep();
            due = false;
        }
    }
}
