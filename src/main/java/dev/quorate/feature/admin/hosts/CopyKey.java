package dev.quorate.feature.admin.hosts;

import dev.quorate.adapter.remote.CommandResult;
import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.ShellScript;
import dev.quorate.adapter.remote.ssh.SshHosts;
import dev.quorate.adapter.remote.ssh.SshSettings;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.hosts.HostReply;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.guard.Confirmation;
import dev.quorate.kernel.guard.Risk;
import dev.quorate.kernel.output.GoText;
import dev.quorate.kernel.output.LineSink;
import dev.quorate.kernel.output.RowLayout;
import dev.quorate.kernel.output.RowView;
import dev.quorate.kernel.output.TableView;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Adds a public key to {@code authorized_keys} on every host that lacks it, then asks each server whether it accepts the key.
 */
record CopyKey(SshHosts connections, Function<SshSettings, Host> audited, Invocation invocation) {

    private static final ShellScript ADD = ShellScript.file("add-authorized-key", "write ~/.ssh/authorized_keys");

    void to(List<SshSettings> hosts, PublicKey key, int width) throws InterruptedException {
        String names = hosts.stream().map(SshSettings::name).collect(Collectors.joining(", "));
        String consequence = "%s will be allowed to log in on %s".formatted(key.file(), names);
        if (invocation.dryRun()) {
            invocation.note(consequence);
            return;
        }
        new Confirmation(invocation).of(new Risk.Disruption(consequence));
        List<HostReply<Copied>> answers = HostReplies.ofAll(hosts, width, host -> copied(host, key));
        invocation.print(new CopiedView(HostReplies.values(answers)));
        HostReplies.requireAll(answers, invocation::note);
    }

    private Copied copied(SshSettings host, PublicKey key) throws InterruptedException {
        byte[] input = (key.text() + "\n").getBytes(StandardCharsets.UTF_8);
        CommandResult result = audited.apply(host).run(ADD.changes().withInput(input));
        if (!result.succeeded()) {
            throw OperatorException.of(
                    ExitCode.ERROR,
                    "cannot write ~/.ssh/authorized_keys on %s: %s"
                            .formatted(host.name(), result.errorText().strip()),
                    "check the owner of the file and the free disk space on the host: ls -ld ~ ~/.ssh ~/.ssh/*; df ~");
        }
        if (!connections.letsIn(host, key.text())) {
            throw new KeyRejection(connections.host(host)).failure();
        }
        return new Copied(host.name(), result.text().strip().equals("added"));
    }

    /** Whether the key had to be added to a host. */
    private record Copied(String host, boolean added) {
        String state() {
            return added ? "added" : "already present";
        }
    }

    private record CopiedView(List<Copied> rows) implements RowView<Copied>, TableView {

        @Override
        public RowLayout<Copied> columns() {
            return new RowLayout<Copied>()
                    .text("host", Copied::host)
                    .flag("added", Copied::added)
                    .notInTable()
                    .cell("key", Copied::state);
        }

        @Override
        public void fields(LineSink out) {
            rows.forEach(each -> {
                out.line("\"Host\" : " + GoText.quote(each.host()));
                out.line("\"Key\" : " + GoText.quote(each.state()));
                out.line("");
            });
        }
    }
}
