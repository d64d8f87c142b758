package dev.quorate.feature.admin.pki;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.EtcdClientFactory;
import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.kernel.command.CommandGroup;
import dev.quorate.kernel.output.OutputFormat;
import dev.quorate.session.Connections;
import dev.quorate.session.Session;
import dev.quorate.session.Sessions;
import dev.quorate.session.StateDirectory;
import dev.quorate.session.passphrase.AuthorityKeyring;
import dev.quorate.session.passphrase.Passphrases;
import dev.quorate.testing.FakeInvocation;
import dev.quorate.testing.Lines;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Runs {@code pki} lines on a PKI in a directory, with no cluster or one of given endpoints that answers no call. */
final class PkiConsole {

    private final CommandGroup commands;
    private final CertificateNamesFinder names;
    private final Path home;

    PkiConsole(Path home, Clock clock, String... endpoints) {
        this(home, clock, nobody(endpoints), PkiConsole::unreachable);
    }

    private static EtcdSettings nobody(String... endpoints) {
        return new EtcdSettings(
                List.of(endpoints).stream().map(Endpoint::new).toList(),
                EtcdSettings.Tls.NONE,
                Optional.empty(),
                EtcdSettings.Timeouts.DEFAULT,
                EtcdSettings.KeepAlive.DEFAULT);
    }

    /** With a cluster that answers. */
    PkiConsole(Path home, Clock clock, EtcdSettings settings, EtcdClientFactory clients) {
        this.home = home;
        Sessions sessions = new Sessions(new Session(Optional.of("test"), settings, Session.Options.DEFAULT));
        names = new CertificateNamesFinder(sessions, new StateDirectory(home), clock);
        commands = new CertificateCommands(
                new Stores(sessions, new StateDirectory(home), clock),
                new KnownMembers(sessions, new Connections(sessions, clients)),
                new Passphrases(Map.of("CA_PASSPHRASE", "correct horse"), new AuthorityKeyring(clock)),
                (invocation, _) -> invocation.note("installed"),
                new CertificateCommands.HostAccess(
                        () -> {
                            throw new AssertionError("no static pods in this test");
                        },
                        () -> CertificatesOnHosts.NONE,
                        () -> {
                            throw new AssertionError("no StatefulSet in this test");
                        },
                        (_, operation) -> {
                            throw OperatorException.of(ExitCode.BAD_CONNECTION, "no hosts for " + operation.name());
                        }));
    }

    private static EtcdClient unreachable(EtcdSettings settings) {
        throw OperatorException.of(ExitCode.BAD_CONNECTION, "no cluster in this test");
    }

    /** As Tab would propose them. */
    List<String> names() {
        return names.get();
    }

    Path pki() {
        return home.resolve("clusters").resolve("test").resolve("pki");
    }

    Path file(String name) {
        return pki().resolve(name);
    }

    FakeInvocation line(String... words) {
        return line(OutputFormat.SIMPLE, words);
    }

    FakeInvocation line(OutputFormat format, String... words) {
        return new FakeInvocation(Lines.bind(commands, words), format);
    }

    FakeInvocation run(String... words) {
        return run(line(words));
    }

    FakeInvocation run(FakeInvocation invocation) {
        try {
            invocation.command().handler().run(invocation);
            return invocation;
        } catch (RuntimeException e) {
            throw e;
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }
}
