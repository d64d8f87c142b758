package dev.quorate.feature.admin.context;

import dev.quorate.adapter.etcd.EndpointList;
import dev.quorate.kernel.command.Argument;
import dev.quorate.kernel.command.CommandGroup;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.CompletionKind;
import dev.quorate.kernel.command.Flag;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.command.ValueTypes;
import java.util.List;
import java.util.Optional;

/** {@code connect}. */
public record ConnectCommands(ClusterConnector connector) implements CommandGroup {

    private static final Argument<List<String>> ENDPOINTS = Argument.oneOrMore(
            "endpoints",
            ValueTypes.ENDPOINTS.completing(CompletionKind.ENDPOINT),
            "endpoints of the cluster, with or without scheme, separated by commas or spaces");
    private static final Flag<Optional<String>> SAVE = Flag.optional(
            "save",
            ValueTypes.TEXT.named("name"),
            "saves the connection as a context with this name; the first saved context becomes the"
                    + " default for new consoles");

    @Override
    public List<CommandSpec> commands() {
        return List.of(CommandSpec.named("connect", "Connects to a cluster and checks that it responds")
                .group("Session")
                .changesSession()
                .details("""
                    The values of --cacert, --cert, --key, --user and --password-file apply to this command and all later commands. No settings of the previous cluster are kept. Quorate prompts for the password and never stores it. With --password-file, only the file name is stored.

                      connect 10.0.0.1,10.0.0.2,10.0.0.3 --cacert ca.pem --cert me.pem --key me-key.pem --save prod""")
                .arguments(ENDPOINTS)
                .flags(SAVE)
                .explainedBy(ConnectCommands::describe)
                .runs(this::connect));
    }

    private void connect(Invocation invocation) throws Exception {
        Connected connected = connector.connect(
                String.join(",", invocation.get(ENDPOINTS)),
                invocation.get(SAVE).filter(_ -> !invocation.dryRun()));
        invocation.print(connected.view());
        connector.warning().ifPresent(invocation::note);
        connected.note().ifPresent(invocation::note);
    }

    private static void describe(Invocation invocation) {
        invocation.note("would connect to " + EndpointList.shown(String.join(",", invocation.get(ENDPOINTS)))
                + " and, if the cluster responds, send later commands there");
        invocation.get(SAVE).ifPresent(name -> invocation.note("would save the connection as the context " + name));
    }
}
