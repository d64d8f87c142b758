package dev.quorate.change.runner;

import dev.quorate.change.view.PlanHash;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.Effect;
import dev.quorate.kernel.output.OutputFormat;
import dev.quorate.testing.FakeInvocation;
import dev.quorate.testing.Lines;
import java.util.List;
import java.util.stream.Stream;

/** The command of the operations that tests of the runner make up. */
final class FlagCommand {
    private FlagCommand() {}

    static FakeInvocation line(String... flags) {
        CommandSpec command = CommandSpec.named("cluster flag", "Raises flags")
                .group("Cluster")
                .effect(Effect.DISRUPTS)
                .flags(PlanHash.APPROVE)
                .runs(_ -> {});
        return new FakeInvocation(
                Lines.bind(
                        List.of(command),
                        Stream.concat(Stream.of("cluster", "flag"), Stream.of(flags))
                                .toList()),
                OutputFormat.SIMPLE);
    }
}
