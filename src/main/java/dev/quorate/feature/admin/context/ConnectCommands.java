package dev.quorate.feature.admin.context;

import dev.quorate.adapter.etcd.EndpointList;
import dev.quorate.adoption.StatefulSetChoice;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.home.ContextGuard;
import dev.quorate.kernel.command.Argument;
import dev.quorate.kernel.command.CommandGroup;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.CompletionKind;
import dev.quorate.kernel.command.Flag;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.command.ValueTypes;
import dev.quorate.kernel.command.Values;
import java.util.List;
import java.util.Optional;

/** {@code connect}. */
public record ConnectCommands(ClusterConnector connector, StatefulSetChoice statefulSets) implements CommandGroup {

    private static final Argument<List<String>> ENDPOINTS = Argument.rest(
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

                    With --namespace instead of endpoints, Quorate uses kubectl to find the StatefulSet that runs etcd, and forwards the ports of its pods. It reads the TLS files and the root password from the Secrets that the pods use, unless you specify your own. Secrets are never stored; a saved context reads them again.

                      connect 10.0.0.1,10.0.0.2,10.0.0.3 --cacert ca.pem --cert me.pem --key me-key.pem --save prod
                      connect --namespace milvus --kube-context prod""")
                .arguments(ENDPOINTS)
                .flags(
                        SAVE,
                        ContextGuard.FORCE,
                        StatefulSetChoice.NAMESPACE,
                        StatefulSetChoice.CONTEXT,
                        StatefulSetChoice.KUBECONFIG,
                        StatefulSetChoice.NAME)
                .explainedBy(ConnectCommands::describe)
                .runs(this::connect));
    }

    private void connect(Invocation invocation) throws Exception {
        Optional<String> save = invocation.get(SAVE).filter(_ -> !invocation.dryRun());
        requireOneTarget(invocation);
        Optional<StatefulSetChoice.Chosen> chosen = statefulSets.inNamespace(invocation);
        Connected connected = chosen.isPresent()
                ? connect(invocation, chosen.get(), save)
                : connector.connect(invocation, String.join(",", invocation.get(ENDPOINTS)), save);
        invocation.print(connected.view());
        connector.warning().ifPresent(invocation::note);
        connected.note().ifPresent(invocation::note);
    }

    private Connected connect(Invocation invocation, StatefulSetChoice.Chosen chosen, Optional<String> save)
            throws Exception {
        invocation.note("found the " + chosen.definition().spec().described());
        try {
            return connector.connect(invocation, chosen.session(), "", save);
        } finally {
            chosen.definition().secretsNote().ifPresent(invocation::note);
        }
    }

    private static void requireOneTarget(Values values) {
        boolean hasNamespace = values.get(StatefulSetChoice.NAMESPACE).isPresent();
        if (hasNamespace && !values.get(ENDPOINTS).isEmpty()) {
            throw StatefulSetChoice.conflict("endpoints");
        }
        if (!hasNamespace && values.get(ENDPOINTS).isEmpty()) {
            throw OperatorException.of(
                    ExitCode.BAD_ARGUMENTS,
                    "connect needs <endpoints> or --namespace",
                    "for example: connect 10.0.0.1:2379");
        }
    }

    private static void describe(Invocation invocation) {
        invocation.note("would connect to "
                + invocation
                        .get(StatefulSetChoice.NAMESPACE)
                        .map("the StatefulSet in the namespace "::concat)
                        .orElseGet(() -> EndpointList.shown(String.join(",", invocation.get(ENDPOINTS))))
                + " and, if the cluster responds, send later commands there");
        invocation.get(SAVE).ifPresent(name -> invocation.note("would save the connection as the context " + name));
    }
}
