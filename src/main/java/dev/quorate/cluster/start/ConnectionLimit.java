package dev.quorate.cluster.start;

import dev.quorate.adapter.remote.CommandResult;
import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.ShellScript;
import dev.quorate.cluster.node.HostFact;
import dev.quorate.cluster.start.StartRequirements.Result;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds a running member that accepts no more connections. etcd then logs nothing, and looks as if it hangs. */
final class ConnectionLimit {

    private static final ShellScript COUNT = ShellScript.file("count-sockets", "count the connections of etcd");
    private static final Pattern ANSWER = Pattern.compile("(\\d{1,18})\\n(\\d{1,18})(?:\\n(\\d+) (\\S+))?");

    /** etcd keeps this many of its open files for itself, and stops accepting clients at the rest ({@code reservedInternalFDNum}). */
    private static final int RESERVED = 150;

    private ConnectionLimit() {}

    static Result check(Host host, long pid) throws InterruptedException {
        CommandResult counted = host.run(COUNT.reads(pid));
        if (!counted.succeeded()) {
            return new Result(
                    List.of(), List.of("its open files: " + counted.errorText().strip()));
        }
        return new Result(obstacle(counted.text()).stream().toList(), List.of());
    }

    private static Optional<HostFact> obstacle(String answer) {
        Matcher found = ANSWER.matcher(answer.strip());
        if (!found.matches() || Long.parseLong(found.group(2)) < Long.parseLong(found.group(1)) - RESERVED) {
            return Optional.empty();
        }
        return Optional.of(
                found.group(4) == null
                        ? HostFact.of("connections", found.group(2), found.group(1))
                        : HostFact.of(
                                "connections-of-client",
                                found.group(2),
                                found.group(1),
                                found.group(3),
                                found.group(4)));
    }
}
