package dev.quorate.change.step.host;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.base.failure.Hint;
import dev.quorate.cluster.binary.EtcdProgram;
import dev.quorate.cluster.binary.InstalledEtcd;
import dev.quorate.cluster.node.OtherUsers;
import dev.quorate.kernel.plan.Change;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Installs another version of the distribution's etcd. The member keeps running the old one until it is restarted. */
public record ChangePackage(DownloadPackage download) implements Step {
    @Override
    public StepLabel label() {
        return new StepLabel("install package", download.target());
    }

    @Override
    public StepState inspect() throws InterruptedException {
        InstalledEtcd wanted = download.node().program();
        Optional<EtcdVersion> present = EtcdProgram.versionAt(download.node().host(), wanted.etcd());
        if (present.equals(Optional.of(wanted.version()))) {
            return StepState.done();
        }
        Optional<StepState.Blocked> shared = OtherUsers.of(download.node(), List.of(wanted.etcd()))
                .refusal(
                        Hint.fix(
                                "stop and disable that service if it is no longer needed, or give it its own copy of the binary"));
        if (shared.isPresent()) {
            return shared.get();
        }
        String change =
                "will be replaced by installing %s %s".formatted(String.join(" ", download.names()), wanted.version());
        List<Change> changes = new ArrayList<>(VersionChange.between(present, wanted.version()));
        changes.add(Change.file(wanted.etcd(), change));
        return StepState.needed("a different version is installed", changes);
    }

    @Override
    public void apply() throws InterruptedException {
        download.run("install");
    }
}
