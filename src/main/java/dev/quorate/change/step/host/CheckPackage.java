package dev.quorate.change.step.host;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.adapter.remote.CommandResult;
import dev.quorate.adapter.remote.ShellScript;
import dev.quorate.cluster.binary.EtcdProgram;
import dev.quorate.cluster.node.Node;
import dev.quorate.kernel.plan.CheckStep;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Checks that a host has the etcd of the cluster file, or that its package sources offer it. The sources are asked only once. */
public final class CheckPackage implements CheckStep {

    private static final Duration LIMIT = Duration.ofMinutes(5);
    private static final ShellScript OFFERED = ShellScript.file("offered-package", "look up the package");
    private static final int NOT_OFFERED = 3;
    private static final int NOT_UPDATED = 4;

    private final Node node;
    private final String name;
    private Optional<StepState> offer = Optional.empty();

    /** @param name the package of the server */
    public CheckPackage(Node node, String name) {
        this.node = node;
        this.name = name;
    }

    @Override
    public StepLabel label() {
        return new StepLabel("check package", node.host().name());
    }

    @Override
    public StepState inspect() throws InterruptedException {
        return of(EtcdProgram.versionAt(node.host(), node.program().etcd()));
    }

    /** @param installed the version on the host; empty if it has no etcd */
    StepState of(Optional<EtcdVersion> installed) throws InterruptedException {
        if (installed.isEmpty()) {
            return offer();
        }
        EtcdVersion wanted = node.version();
        return installed.get().equals(wanted)
                ? StepState.done()
                : StepState.blocked(
                        "%s is etcd %s, not %s".formatted(node.program().etcd(), installed.get(), wanted),
                        "set that version in the cluster file and run 'cluster up --update-file', or install etcd from a release");
    }

    private StepState offer() throws InterruptedException {
        if (offer.isEmpty()) {
            CommandResult result =
                    node.run(OFFERED.reads(node.version(), name()).within(LIMIT));
            offer = Optional.of(
                    switch (result.status()) {
                        case NOT_OFFERED -> refusal(result.text().strip());
                        case NOT_UPDATED -> notUpdated(result.text().strip());
                        default -> StepState.done();
                    });
        }
        return offer.orElseThrow();
    }

    private String name() throws InterruptedException {
        return PackageNames.on(node.host(), List.of(name)).getFirst();
    }

    private StepState notUpdated(String known) throws InterruptedException {
        return StepState.blocked(
                "the package lists of the host cannot be updated, and the present ones "
                        + (known.isEmpty()
                                ? "do not have " + name()
                                : "offer %s %s, not %s".formatted(name(), known, node.version())),
                "check that the host can reach its package repositories (apt-get update), or set \"source: release\" under etcd in the cluster file");
    }

    private StepState refusal(String offered) throws InterruptedException {
        String release = "set \"source: release\" under etcd in the cluster file";
        if (offered.isEmpty()) {
            return StepState.blocked(
                    "the package repositories of the host do not offer " + name(),
                    "check the package repositories of the host, or " + release);
        }
        return StepState.blocked(
                "the package repositories of the host offer %s %s, not %s".formatted(name(), offered, node.version()),
                (node.joined()
                                ? "add a repository that offers this version"
                                : "set the offered version in the cluster file if the cluster is new")
                        + ", or " + release);
    }
}
