package dev.quorate.change.rolling;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.base.concurrent.ParallelWork;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.cluster.binary.EtcdProgram;
import dev.quorate.cluster.records.UnfinishedOperation;
import dev.quorate.cluster.records.UnfinishedOperations;
import dev.quorate.kernel.plan.CheckStep;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import java.util.List;
import java.util.Optional;

/**
 * Refuses a downgrade that nobody has asked for: all members have a newer etcd than the cluster file, although the version in the file was
 * not edited here. Somebody has then upgraded the cluster from another copy of the file.
 */
public record CheckDowngrade(OperationContext cluster, List<MemberSteps> members) implements CheckStep {

    @Override
    public StepLabel label() {
        return new StepLabel("check for a downgrade", cluster.name());
    }

    @Override
    public StepState inspect() throws InterruptedException {
        EtcdVersion wanted = cluster.spec().etcd().version();
        if (members.stream().anyMatch(member -> member.program().last() instanceof StepState.Done)) {
            return StepState.done();
        }
        Optional<EtcdVersion> oldest = ParallelWork.onHosts(
                        members,
                        member -> EtcdProgram.versionAt(
                                member.layout().host(),
                                member.layout().node().program().etcd()))
                .stream()
                .flatMap(Optional::stream)
                .min(EtcdVersion::compareTo);
        if (oldest.isEmpty() || wanted.atLeast(oldest.get())) {
            return StepState.done();
        }
        String what = "the hosts have etcd %s, so applying the cluster file is a downgrade to %s"
                .formatted(oldest.get(), wanted);
        return isAskedFor(oldest.get())
                ? StepState.done("", List.of(what))
                : StepState.blocked(
                        what + "; the file is probably out of date",
                        "get the current cluster file from the person who upgraded the cluster, or set etcd.version to %s; to downgrade, run 'cluster downgrade %s %s'"
                                .formatted(oldest.get(), wanted, cluster.name()));
    }

    /** An unfinished change of this machine may have installed {@code present}, or may be the downgrade. */
    private boolean isAskedFor(EtcdVersion present) {
        return cluster.cluster().applied().all().stream()
                        .anyMatch(file -> file.spec().etcd().version().atLeast(present))
                || UnfinishedOperations.of(cluster.clusterDirectory()).stream()
                        .anyMatch(other -> other.kind() == UnfinishedOperation.Kind.VERSION
                                || other.kind() == UnfinishedOperation.Kind.SETTINGS);
    }
}
