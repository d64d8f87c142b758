package dev.quorate.change.runtime.systemd;

import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.cluster.advice.Action;
import dev.quorate.cluster.advice.Advice;
import dev.quorate.cluster.advice.AdviceTarget;
import dev.quorate.cluster.node.MachineAdvice;
import dev.quorate.kernel.output.Quoting;
import dev.quorate.model.spec.ClusterSpec;
import java.util.List;
import java.util.Optional;

/** The advice for units, which one command on the host can stop or restart. */
record SystemdAdvice(AdviceTarget target, ClusterSpec cluster) implements MachineAdvice {

    @Override
    public Optional<Advice> control(String verb, String member, String effect) {
        return cluster.member(member)
                .map(own -> "systemctl %s %s"
                        .formatted(
                                verb,
                                ShellCommand.quote(cluster.on(own).service().unit())))
                .map(command -> target.advise(Action.CONTROL_SERVICE, List.of(member), Quoting.of(command), effect));
    }
}
