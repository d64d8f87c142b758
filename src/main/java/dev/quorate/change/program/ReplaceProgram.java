package dev.quorate.change.program;

import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.cluster.files.AdoptedFile;
import dev.quorate.cluster.node.Node;
import dev.quorate.kernel.plan.ForwardingStep;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepState;
import java.nio.file.Path;

/**
 * Replaces a program with the new one next to it. A running process keeps the old program until it ends.
 *
 * @param aside path of the new program
 * @param copying puts it there
 * @param wrapped installs the new program from the operator's machine, in case it is not at {@code aside}
 */
public record ReplaceProgram(Node node, Path aside, Step copying, Step wrapped) implements ForwardingStep {

    @Override
    public void apply() throws InterruptedException {
        Host host = node.host();
        Path program = node.program().etcd();
        if (!host.files().exists(aside) || !(copying.inspect() instanceof StepState.Done)) {
            wrapped.apply();
            return;
        }
        if (node.adopted() && host.files().exists(program)) {
            new AdoptedFile(host, program).moveFrom(aside);
            return;
        }
        host.run(ShellCommand.changes("mv", "-f", aside, program)).orThrow();
    }
}
