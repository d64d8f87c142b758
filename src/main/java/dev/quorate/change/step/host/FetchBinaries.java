package dev.quorate.change.step.host;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.cluster.binary.EtcdBinaries;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import java.nio.file.Files;
import java.util.List;

/**
 * Fetches a version of etcd to the operator's machine, from which it is copied to the hosts.
 *
 * @param architecture the architecture of the hosts, as releases name it
 */
public record FetchBinaries(EtcdBinaries binaries, EtcdVersion version, String architecture) implements Step {

    public static final String TITLE = "fetch binaries";

    @Override
    public StepLabel label() {
        return new StepLabel(TITLE, "this machine");
    }

    @Override
    public StepState inspect() {
        if (Files.exists(binaries.place(version, architecture).resolve("etcd"))) {
            return StepState.done(binaries.place(version, architecture).toString());
        }
        return StepState.needed("etcd " + version + " has not been downloaded yet", List.of("fetch etcd " + version));
    }

    @Override
    public void apply() throws InterruptedException {
        binaries.fetch(version, architecture);
    }
}
