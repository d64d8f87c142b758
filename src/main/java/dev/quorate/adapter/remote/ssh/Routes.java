package dev.quorate.adapter.remote.ssh;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds the route to a host: completes its settings from {@code ~/.ssh/config} and finds its jump hosts. */
final class Routes {

    private static final int MAX_JUMPS = 8;

    private final SshConfigResolver config;

    Routes(Map<String, String> environment) {
        config = new SshConfigResolver(environment);
    }

    /** The servers to connect to, each through the one before; the host is the last. */
    List<SshHop> to(SshSettings settings) throws InterruptedException {
        List<SshHop> hops = new ArrayList<>();
        append(settings, false, hops, 0);
        return hops;
    }

    private void append(SshSettings settings, boolean jumpHost, List<SshHop> hops, int depth)
            throws InterruptedException {
        if (depth > MAX_JUMPS) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    "the jump hosts to %s form a loop".formatted(settings.name()),
                    "check ProxyJump in ~/.ssh/config, and the jump host that you specified");
        }
        SshTokens tokens = config.resolve(settings);
        Optional<String> jumps = tokens.options().enabled("proxyjump");
        if (jumps.isPresent()) {
            boolean given = settings.jump().isPresent();
            append(lastJump(settings, tokens.line(jumps.get())), true, hops, given ? depth : depth + 1);
        }
        hops.add(new SshHop(settings, tokens, jumpHost));
    }

    /** Only the first of several jump hosts takes its route from the configuration: the others follow the one before. */
    private static SshSettings lastJump(SshSettings target, String words) {
        int comma = words.lastIndexOf(',');
        return SshSettings.of(words.substring(comma + 1).strip().replaceFirst("^ssh://", ""))
                .withJump(comma < 0 ? Optional.empty() : Optional.of(words.substring(0, comma)))
                .withIdentities(target.identities())
                .withKnownHosts(target.knownHosts())
                .withAcceptNew(target.acceptNew());
    }
}
