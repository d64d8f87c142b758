package dev.quorate.adapter.remote.ssh;

import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.kernel.output.Visible;
import dev.quorate.testing.fuzz.FuzzRound;
import dev.quorate.testing.fuzz.Fuzzer;
import dev.quorate.testing.hosts.HostileSshServer;
import java.time.Duration;
import java.util.Map;

/** Connects to a server that behaves in one of many bad ways, with random bytes in place of what it should send. */
public final class SshServerFuzzer implements Fuzzer {

    private static final SshLimits LIMITS = new SshLimits(Duration.ofSeconds(1), Duration.ofSeconds(1));

    @Override
    public String name() {
        return "hostile-sshd";
    }

    @Override
    public void round(FuzzRound round) throws Exception {
        HostileSshServer.Mode[] modes = HostileSshServer.Mode.values();
        HostileSshServer.Mode mode = modes[round.random().nextInt(modes.length)];
        round.input(mode.name());
        try (HostileSshServer server = HostileSshServer.start(mode, round.seed());
                SshHosts hosts = new SshHosts(
                        SshQuestions.nobody(), Map.of("HOME", round.directory().toString()), LIMITS)) {
            hosts.host(SshSettings.of(server.login())).run(ShellCommand.reads("true"));
            throw new AssertionError("a host that is none ran a command");
        } catch (OperatorException e) {
            round.shown(Visible.text(e.failure().what() + "\n" + e.failure().hint()));
        }
    }
}
