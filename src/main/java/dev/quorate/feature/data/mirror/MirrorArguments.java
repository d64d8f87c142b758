package dev.quorate.feature.data.mirror;

import dev.quorate.adapter.etcd.BadUrlException;
import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EndpointList;
import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.kernel.command.Argument;
import dev.quorate.kernel.command.ChangeTarget;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.Flag;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.command.ReplayNotes;
import dev.quorate.kernel.command.ValueTypes;
import dev.quorate.kernel.command.Values;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The arguments and flags of {@code make-mirror}. */
final class MirrorArguments {

    private static final Argument<String> DESTINATION = Argument.required(
            "destination", ValueTypes.ENDPOINTS, "comma-separated endpoints of the cluster to write to");
    private static final Flag<String> PREFIX =
            Flag.value("prefix", ValueTypes.KEY, "", "mirror only the keys with this prefix");
    private static final Flag<String> DESTINATION_PREFIX =
            Flag.value("dest-prefix", ValueTypes.KEY, "", "the prefix to use at the destination instead of --prefix");
    private static final Flag<Boolean> NO_DESTINATION_PREFIX =
            Flag.bool("no-dest-prefix", "remove the prefix from the keys at the destination");
    private static final Flag<Long> REVISION =
            Flag.value("rev", ValueTypes.INT64, 0L, "continue from this revision, without copying older keys");
    private static final Flag<Integer> TRANSACTION_SIZE =
            Flag.value("max-txn-ops", ValueTypes.INT32, 128, "maximum number of operations per transaction");
    private static final Flag<String> CERTIFICATE =
            Flag.value("dest-cert", ValueTypes.FILE, "", "client certificate for the destination");
    private static final Flag<String> KEY =
            Flag.value("dest-key", ValueTypes.FILE, "", "key of the client certificate for the destination");
    private static final Flag<String> AUTHORITY =
            Flag.value("dest-cacert", ValueTypes.FILE, "", "CA certificates to trust for the destination");
    private static final Flag<Boolean> INSECURE_TRANSPORT = Flag.bool(
            "dest-insecure-transport",
            true,
            "connect to the destination without TLS, unless certificate files are specified");
    private static final Flag<String> DESTINATION_USER = Flag.value(
            "dest-user",
            ValueTypes.LOGIN,
            "",
            "user name for the destination; the password is requested unless you specify it");
    private static final Flag<String> PASSWORD =
            Flag.value("dest-password", ValueTypes.PASSWORD, "", "password for the destination");

    private MirrorArguments() {}

    static CommandSpec.Builder declaration() {
        return CommandSpec.named("make-mirror", "Copies keys to another cluster and keeps them up to date")
                .sends("KV.Range", "Watch.Watch", "KV.Txn")
                .details("""
                    Runs until you press Ctrl-C, then shows the --rev from which to continue. Every 30 seconds, it prints the
                    number of keys and changes copied. Leases are not mirrored, and other keys at the destination are not deleted.

                      make-mirror 10.1.0.1:2379,10.1.0.2:2379 --prefix /app/
                      make-mirror https://10.1.0.1:2379 --dest-cacert ca.crt --dest-cert c.crt --dest-key c.key --rev 4711
                    """)
                .arguments(DESTINATION)
                .flags(
                        PREFIX,
                        DESTINATION_PREFIX,
                        NO_DESTINATION_PREFIX,
                        REVISION,
                        TRANSACTION_SIZE,
                        CERTIFICATE,
                        KEY,
                        AUTHORITY,
                        INSECURE_TRANSPORT,
                        DESTINATION_USER,
                        PASSWORD);
    }

    static MirrorRequest request(Values values) {
        String prefix = values.get(PREFIX);
        String destination = values.get(DESTINATION_PREFIX);
        if (values.get(NO_DESTINATION_PREFIX) && !destination.isEmpty()) {
            throw OperatorException.of(
                    ExitCode.BAD_ARGUMENTS,
                    "--dest-prefix and --no-dest-prefix cannot be used together",
                    "specify only one of them; --no-dest-prefix sets an empty destination prefix");
        }
        if (values.get(TRANSACTION_SIZE) < 1) {
            throw OperatorException.of(
                    ExitCode.BAD_ARGUMENTS, "--max-txn-ops must be 1 or more, not " + values.get(TRANSACTION_SIZE));
        }
        boolean kept = destination.isEmpty() && !values.get(NO_DESTINATION_PREFIX);
        return new MirrorRequest(
                Bytes.of(prefix),
                Bytes.of(kept ? prefix : destination),
                values.get(REVISION),
                values.get(TRANSACTION_SIZE));
    }

    /** The settings for the connection to the destination. Asks for the password if there is a user but no password. */
    static EtcdSettings destination(Invocation invocation, EtcdSettings source) {
        if (invocation.get(CERTIFICATE).isEmpty() != invocation.get(KEY).isEmpty()) {
            throw OperatorException.of(
                    ExitCode.BAD_ARGUMENTS,
                    "--dest-cert and --dest-key must be used together",
                    "specify both flags or neither");
        }
        EtcdSettings.Tls tls = new EtcdSettings.Tls(
                path(invocation.get(AUTHORITY)),
                path(invocation.get(CERTIFICATE)),
                path(invocation.get(KEY)),
                false,
                !invocation.get(INSECURE_TRANSPORT));
        return new EtcdSettings(
                endpoints(invocation.get(DESTINATION)),
                tls,
                credentials(invocation),
                source.timeouts(),
                source.keepAlive());
    }

    /** The command changes the destination, not the cluster of the session. */
    static ChangeTarget target(Values values) {
        return new ChangeTarget.Reached(
                endpoints(values.get(DESTINATION)).stream().map(Endpoint::text).toList());
    }

    private static List<Endpoint> endpoints(String list) {
        try {
            return EndpointList.parse(list);
        } catch (BadUrlException e) {
            throw OperatorException.of(
                    ExitCode.BAD_ARGUMENTS,
                    "the destination cannot be used: " + e.getMessage(),
                    "specify its endpoints, for example: make-mirror 10.1.0.1:2379");
        }
    }

    private static Optional<Path> path(String word) {
        return Optional.of(word).filter(text -> !text.isEmpty()).map(Path::of);
    }

    private static Optional<EtcdSettings.Identity> credentials(Invocation invocation) {
        String user = invocation.get(DESTINATION_USER);
        if (user.isEmpty()) {
            return Optional.empty();
        }
        if (!invocation.get(PASSWORD).isEmpty()) {
            return Optional.of(new EtcdSettings.Credentials(user, invocation.get(PASSWORD)));
        }
        int colon = user.indexOf(':');
        if (colon >= 0) {
            return Optional.of(new EtcdSettings.Credentials(user.substring(0, colon), user.substring(colon + 1)));
        }
        String password = new String(invocation.readSecret("Destination Password: "));
        ReplayNotes.current().addWords(List.of("--" + PASSWORD.name(), "typed"));
        return Optional.of(new EtcdSettings.Credentials(user, password));
    }
}
