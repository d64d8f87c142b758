package dev.quorate.feature.admin.hosts;

import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.ssh.SshHosts;
import dev.quorate.adapter.remote.ssh.SshSettings;
import dev.quorate.adapter.remote.ssh.Sudo;
import dev.quorate.base.environment.UserHome;
import dev.quorate.cluster.hosts.HostReply;
import dev.quorate.cluster.node.LifeCycle;
import dev.quorate.kernel.command.Argument;
import dev.quorate.kernel.command.ChangeTarget;
import dev.quorate.kernel.command.CommandGroup;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.CompletionKind;
import dev.quorate.kernel.command.Effect;
import dev.quorate.kernel.command.Flag;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.command.ValueType;
import dev.quorate.kernel.command.ValueTypes;
import dev.quorate.session.audit.Auditor;
import dev.quorate.session.passphrase.SudoFlags;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The {@code host} commands.
 *
 * @param connections created on first use
 */
record HostCommands(HostChoice choice, Supplier<SshHosts> connections, Auditor auditor, Map<String, String> environment)
        implements CommandGroup {

    private static final Argument<List<String>> COMMAND =
            Argument.oneOrMore("command", ValueTypes.PROGRAM.named("command"), "the command to run");
    private static final Flag<String> UNIT =
            Flag.value("unit", ValueTypes.TEXT.named("unit"), "etcd", "the systemd unit");
    private static final Flag<Integer> LINES = Flag.value(
                    "lines", ValueTypes.INT32, 50, "number of entries from each host")
            .shortName('n');
    private static final Flag<Optional<String>> SINCE = Flag.optional(
            "since",
            ValueTypes.TEXT.named("time"),
            "show entries since this time: 10m, 2h, today or \"2026-01-31 14:00\" (UTC)");
    private static final Flag<Boolean> FOLLOW =
            Flag.bool("follow", "keep showing new entries until interrupted").shortName('f');
    private static final Flag<Boolean> EXPLAIN =
            Flag.bool("explain", "quote each error once, and explain known etcd log messages");
    private static final Flag<Optional<Path>> PUBLIC_KEY = Flag.optional(
            "public-key",
            ValueType.of("file", Path::of).completing(CompletionKind.FILE),
            "the public key to copy (default: the first of ~/.ssh/id_ed25519.pub, id_ecdsa.pub, id_rsa.pub)");

    @Override
    public List<CommandSpec> commands() {
        return List.of(
                declare(
                                "facts",
                                "Shows the operating system, memory, disk, clock and etcd of each host",
                                Effect.READS,
                                HostHelp.FACTS)
                        .flags(HostFlags.with())
                        .explainedBy(invocation ->
                                describe(invocation, "read information about the system, memory, disk, clock and etcd"))
                        .runs(this::facts),
                declare("exec", "Runs a command on several hosts at once", Effect.WRITES, HostHelp.EXEC)
                        .arguments(COMMAND)
                        .reparses(values -> values.get(COMMAND).size() == 1)
                        .flags(execFlags())
                        .runs(this::exec),
                onCommand(),
                logsCommand(),
                declare(
                                "trust",
                                "Shows SSH host keys and adds unknown ones to known_hosts",
                                Effect.READS,
                                HostHelp.TRUST)
                        .flags(HostFlags.with())
                        .explainedBy(invocation -> describe(invocation, "add the host key to known_hosts if it is new"))
                        .runs(this::trust),
                declare(
                                "copy-key",
                                "Copies your SSH public key to hosts, asking for the password once",
                                Effect.WRITES,
                                HostHelp.COPY_KEY)
                        .flags(HostFlags.with(PUBLIC_KEY))
                        .runs(this::copyKey));
    }

    private CommandSpec logsCommand() {
        return declare("logs", "Shows the journals of several hosts, merged by time", Effect.READS, HostHelp.LOGS)
                .arguments(HostFlags.NAMES)
                .flags(HostFlags.with(
                        UNIT, LINES, SINCE, FOLLOW, EXPLAIN, HostFlags.SUDO, SudoFlags.FILE, SudoFlags.ENVIRONMENT))
                .explainedBy(invocation -> describe(invocation, "read the journal of " + invocation.get(UNIT)))
                .runs(this::logs);
    }

    private CommandSpec onCommand() {
        return CommandSpec.named("on", "Runs a command on all hosts, or on the specified hosts")
                .group("Hosts")
                .effect(Effect.WRITES)
                .changes(choice::target)
                .details(HostHelp.ON)
                .arguments(HostFlags.TARGETS, COMMAND)
                .reparses(values -> values.get(COMMAND).size() == 1)
                .flags(Stream.of(execFlags())
                        .filter(flag -> !flag.equals(HostFlags.HOSTS))
                        .toArray(Flag<?>[]::new))
                .runs(this::exec);
    }

    private static Flag<?>[] execFlags() {
        return HostFlags.with(HostFlags.DIFF, HostFlags.ROLLING, HostFlags.SUDO, SudoFlags.FILE, SudoFlags.ENVIRONMENT);
    }

    private CommandSpec.Builder declare(String word, String summary, Effect effect, String details) {
        return CommandSpec.named("host " + word, summary)
                .group("Hosts")
                .effect(effect)
                .changes(choice::target)
                .details(details);
    }

    private void describe(Invocation invocation, String action) {
        choice.of(invocation)
                .forEach(host ->
                        invocation.note("%s (SSH to %s): would %s".formatted(host.name(), host.destination(), action)));
    }

    private void facts(Invocation invocation) throws InterruptedException {
        List<HostReply<FactsOfHost>> answers = HostReplies.ofAll(
                choice.of(invocation),
                invocation.get(HostFlags.WIDTH),
                host -> FactsOfHost.of(connections.get().host(host), auditor.clock()));
        invocation.print(new FactsView(HostReplies.values(answers)));
        HostReplies.requireAll(answers, invocation::note);
    }

    private void exec(Invocation invocation) throws InterruptedException {
        HostCommandLine command = new HostCommandLine(invocation.get(COMMAND));
        new Exec(audited(invocation), invocation).run(command, withSudo(invocation));
    }

    private void logs(Invocation invocation) throws InterruptedException {
        String unit = invocation.get(UNIT);
        Map<String, LifeCycle.ServiceLog> logs = unit.equals("etcd") ? choice.ownLogs(invocation) : Map.of();
        var request =
                new Journals.Request(unit, invocation.get(LINES), invocation.get(SINCE), invocation.get(FOLLOW), logs);
        Journals journals = new Journals(invocation, logHosts(invocation, request), secondTry(invocation));
        var width = invocation.get(HostFlags.WIDTH);
        if (request.follow()) {
            journals.follow(request, width);
        } else {
            journals.show(request, width, invocation.get(EXPLAIN) ? ExplainedLogs::of : journals::plain);
        }
    }

    private List<Host> logHosts(Invocation invocation, Journals.Request request) {
        return request.ownLogs().isEmpty() || choice.canLogIn(invocation)
                ? withSudo(invocation).stream().map(connections.get()::host).toList()
                : choice.readFromHere(invocation);
    }

    private List<Host> secondTry(Invocation invocation) {
        return invocation.get(HostFlags.SUDO) || !choice.canLogIn(invocation)
                ? List.of()
                : choice.membersWithSudo(invocation).stream()
                        .map(connections.get()::host)
                        .toList();
    }

    private void trust(Invocation invocation) throws InterruptedException {
        new HostTrust(connections.get(), invocation)
                .establish(
                        choice.of(invocation), invocation.get(HostFlags.WIDTH), invocation.get(HostFlags.ACCEPT_NEW));
    }

    private void copyKey(Invocation invocation) throws InterruptedException {
        Path home = UserHome.of(environment);
        PublicKey key = PublicKey.find(invocation.get(PUBLIC_KEY), home);
        new CopyKey(connections.get(), audited(invocation), invocation)
                .to(choice.of(invocation), key, invocation.get(HostFlags.WIDTH));
    }

    private List<SshSettings> withSudo(Invocation invocation) {
        Sudo sudo = invocation.get(HostFlags.SUDO) ? Sudo.AUTO : Sudo.NONE;
        return choice.of(invocation).stream().map(host -> host.withSudo(sudo)).toList();
    }

    private Function<SshSettings, Host> audited(Invocation invocation) {
        String cluster = choice.target(invocation) instanceof ChangeTarget.Named(String name) ? name : "";
        return host -> auditor.audited(
                connections.get().host(host), cluster, invocation.command().words());
    }
}
