package dev.quorate.change.runner;

import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.adapter.remote.ShellScript;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.job.Tolerated;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Collectors;

/**
 * One host's copy of the {@link ChangeLock}: a file below {@code /run}, which needs no disk space. It is named after the unit
 * of etcd, which is the same for all operators, whatever they call the cluster.
 *
 * @param root see {@link MemberSite#recordRoot}
 * @param lease how long it lasts unless it is renewed
 */
record HostLock(Host host, Path root, String unit, LockOwner claim, Duration lease) {

    private static final ShellScript SCRIPT = ShellScript.file("change-lock", "use the lock for changes");
    private static final Duration LIMIT = Duration.ofSeconds(15);

    /** The state of the lock on a host. */
    sealed interface Answer {}

    /** @param former the live holder from whom it was just taken over, or empty */
    record Own(String former) implements Answer {}

    record Free() implements Answer {}

    record Held(String holder) implements Answer {}

    record Unknown(Failure failure) implements Answer {}

    /** Changes nothing. A lock that the claim would take over counts as free. */
    Answer probe() throws InterruptedException {
        return ask(SCRIPT.reads(arguments("look")).unremembered());
    }

    Answer take() throws InterruptedException {
        return ask(SCRIPT.changes(arguments("take")));
    }

    /** Also renews a lease that has ended, unless another console has had the lock since. */
    Answer renew() throws InterruptedException {
        return ask(SCRIPT.changes(arguments("renew")).renewing().unremembered());
    }

    /** Leaves the lock of another console as it is. */
    Answer release() throws InterruptedException {
        return ask(SCRIPT.changes(arguments("release")));
    }

    Path file() {
        return root.resolve("run").resolve("quorate-" + unit + ".lock");
    }

    private Object[] arguments(String action) {
        String weaker = claim.kind().takesOver().stream().map(Enum::name).collect(Collectors.joining(" "));
        return new Object[] {
            action, file(), lease.toSeconds(), claim.run(), claim.console(), claim.kind(), claim.holder(), weaker
        };
    }

    private Answer ask(ShellCommand command) throws InterruptedException {
        try {
            return parse(host.output(command.within(LIMIT)));
        } catch (OperatorException e) {
            Tolerated.failure("use the cluster lock on " + host.name(), e);
            return new Unknown(e.failure());
        }
    }

    /** Reads the last line: a login shell may print others before it. */
    private Answer parse(String output) {
        String text = output.strip();
        String[] words =
                LockOwner.printable(text.substring(text.lastIndexOf('\n') + 1)).split(" ", 2);
        String holder = words.length > 1 ? words[1] : "";
        return switch (words[0]) {
            case "own" -> new Own(holder);
            case "free" -> new Free();
            case "held" -> new Held(holder);
            default ->
                new Unknown(Failure.of(
                        ExitCode.ERROR,
                        "cannot read the cluster lock on %s: unexpected output".formatted(host.name())));
        };
    }
}
