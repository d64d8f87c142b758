package dev.quorate.feature.admin.pki;

import dev.quorate.change.certificate.StoreStep;
import dev.quorate.kernel.output.View;
import dev.quorate.kernel.plan.Step;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

/** A renewal on this machine that a plan shows before it is made. */
final class PendingRenewal {

    private final CertificateRenewal renewal;
    private final CertificateRenewal.Choice choice;
    private final Runnable work;
    private volatile boolean done;

    /** @param work renews {@code choice} and shows the result */
    PendingRenewal(CertificateRenewal renewal, CertificateRenewal.Choice choice, Runnable work) {
        this.renewal = renewal;
        this.choice = choice;
        this.work = work;
    }

    /** The files that are still to be replaced. */
    List<Path> files() {
        return done ? List.of() : renewal.files(choice);
    }

    View preview() {
        return renewal.preview(choice);
    }

    Step step(String cluster) {
        String names =
                files().stream().map(file -> String.valueOf(file.getFileName())).collect(Collectors.joining(", "));
        return new StoreStep("renew certificates", cluster, names, () -> files().isEmpty(), this::apply);
    }

    void apply() {
        work.run();
        done = true;
    }
}
