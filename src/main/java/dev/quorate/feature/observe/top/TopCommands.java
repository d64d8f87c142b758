package dev.quorate.feature.observe.top;

import dev.quorate.kernel.command.CommandGroup;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.ConsoleFlags;
import dev.quorate.kernel.command.Flag;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.command.ValueTypes;
import dev.quorate.kernel.output.LiveScreen;
import dev.quorate.kernel.output.OutputFormat;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The command {@code top}. */
record TopCommands(ClusterMonitors monitors) implements CommandGroup {

    private static final Flag<Boolean> BATCH =
            Flag.bool("batch", "print one result after another instead of a live view");
    private static final Flag<Optional<Integer>> COUNT = Flag.optional(
                    "count", ValueTypes.COUNT, "number of results to print; implies --batch")
            .shortName('n');
    private static final Flag<Duration> INTERVAL = Flag.value(
            "interval",
            TopInterval.TYPE,
            Duration.ofSeconds(1),
            "how often to query each member; metrics are read at most every 5s");

    @Override
    public List<CommandSpec> commands() {
        return List.of(CommandSpec.named("top", "Shows a live view of the members")
                .arguments(ConsoleFlags.CLUSTER)
                .group("Health")
                .answeredByMembers()
                .notRepeatable()
                .details("""
                    Shows the quorum, leader, alarms and write rate of the cluster. For each member, it shows the role, latency, raft lag, database size, disk and network latencies, request rate and certificate expiry. A member that hangs does not delay the others.

                    Keys: q quits, s sorts by the next column, Enter shows one member, p pauses, + and - change the interval, and h explains the columns. Without a terminal, results are printed one after another.

                      top
                      top --interval 5s
                      top -n 1 -w json""")
                .flags(BATCH, COUNT, INTERVAL)
                .runs(this::top));
    }

    private void top(Invocation invocation) throws InterruptedException {
        try (ClusterMonitor monitor = monitors.start(invocation.get(INTERVAL))) {
            Optional<LiveScreen> screen = isLive(invocation) ? invocation.openScreen() : Optional.empty();
            if (screen.isPresent()) {
                monitors.live(monitor).run(screen.get());
            } else {
                monitors.batch(monitor).run(invocation.get(COUNT), invocation::print);
            }
        }
    }

    private static boolean isLive(Invocation invocation) {
        return !invocation.get(BATCH) && invocation.get(COUNT).isEmpty() && invocation.format() == OutputFormat.AUTO;
    }
}
