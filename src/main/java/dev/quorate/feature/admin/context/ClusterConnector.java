package dev.quorate.feature.admin.context;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.Hint;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.failure.Refusal;
import dev.quorate.cluster.home.ContextGuard;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.output.Quoting;
import dev.quorate.model.spec.StatefulSetSpec;
import dev.quorate.session.ConnectionFlags;
import dev.quorate.session.Connections;
import dev.quorate.session.Context;
import dev.quorate.session.ContextStore;
import dev.quorate.session.Reply;
import dev.quorate.session.Session;
import dev.quorate.session.SessionResolver;
import dev.quorate.session.Sessions;
import dev.quorate.session.SettingName;
import dev.quorate.session.SettingName.Part;
import dev.quorate.session.SettingValues;
import dev.quorate.session.health.ClusterProbe;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.ProbeResult;
import dev.quorate.session.health.ProbeTimeouts;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Connects the session to another cluster, once that cluster has answered. */
public record ClusterConnector(
        Sessions sessions, SessionResolver resolver, ContextStore contexts, Connections connections) {

    /**
     * Connects with the connection options of the command itself.
     *
     * @param save name of the context to save the connection as; empty to save none
     */
    Connected connect(Invocation invocation, String endpoints, Optional<String> save) throws Exception {

        SettingValues options = sessions.current().layers().line().only(Part.CONNECTION);
        return connect(
                invocation,
                resolver.connectedTo(sessions.standing(), options.with(SettingName.ENDPOINTS, endpoints)),
                endpoints,
                save);
    }

    /** @param endpoints as the operator has typed them */
    Connected connect(Invocation invocation, Session next, String endpoints, Optional<String> save) throws Exception {
        Optional<Context> context = save.map(name -> resolver.contextOf(next, name));
        connections.forgetPassword(next);
        Session asking =
                resolver.overlay(next, sessions.current().layers().line().only(Part.TIMING));
        ClusterState state;
        try {
            state = sessions.under(asking, () -> {
                ClusterState found = answering(asking, next, endpoints);
                if (context.isPresent()) {
                    new ContextGuard(contexts, sessions, connections).beforeSaving(invocation, context.get());
                }
                return found;
            });
        } catch (OperatorException e) {
            throw sessions.stayed(e.failure().refusal().isAboutLogin() ? withLoginHint(e) : e);
        }
        Optional<String> start = context.flatMap(contexts::saveForLater);
        sessions.change(
                context.map(saved -> resolver.savedAs(next, next, saved)).orElse(next));
        return new Connected(state, save, start);
    }

    /** The usual hint is {@code set user}, which would send the password to the cluster that the session is still on. */
    private static OperatorException withLoginHint(OperatorException refused) {
        return refused.describedAs(refused.failure()
                .withHint("to log in to the other cluster, run the same connect command with --user NAME"));
    }

    Optional<String> warning() {
        return sessions.standing().warning();
    }

    private ClusterState answering(Session session, Session wanted, String typed) throws InterruptedException {
        ProbeResult probed = ClusterProbe.probe(
                connections.client(), ProbeTimeouts.within(session.etcd().timeouts()));
        return switch (probed) {
            case ClusterState state -> state;
            case ProbeResult.Nothing _
            when contexts.names().contains(typed) ->
                throw OperatorException.of(
                        ExitCode.BAD_CONNECTION,
                        "no host named " + typed + " responded, but there is a saved context with that name",
                        "to switch to the context, run: use " + Quoting.of(typed));
            case ProbeResult.Nothing nothing -> {
                sessions.failedToConnect(wanted);
                if (nothing.lacksLeader()) {
                    throw OperatorException.of(
                            ExitCode.BAD_CONNECTION,
                            "a member responded, but it has no leader, so it cannot accept a login",
                            recovery(wanted));
                }
                OperatorException silent = silent(nothing.replies());
                throw wanted.etcd().route().isEmpty()
                        ? silent
                        : silent.describedAs(silent.failure().withHint(recovery(wanted)));
            }
        };
    }

    private static Hint recovery(Session wanted) {
        return Hint.diagnose("to find out why, run: recover"
                + wanted.etcd()
                        .route()
                        .map(route -> StatefulSetSpec.ofRoute(route).flags())
                        .orElseGet(() -> ConnectionFlags.of(wanted.etcd())));
    }

    private static OperatorException silent(List<Reply<?>> replies) {
        List<Failure> failures =
                replies.stream().flatMap(reply -> reply.failure().stream()).toList();
        String why = failures.isEmpty()
                ? "no endpoint is specified"
                : failures.getFirst().what();
        String others = replies.size() > 1 ? "; none of the " + replies.size() + " endpoints responded" : "";
        String hint = failures.stream()
                .map(Failure::hint)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse("the session was not changed");
        Refusal refusal = failures.stream()
                .map(Failure::refusal)
                .filter(Refusal::isAboutLogin)
                .findFirst()
                .orElse(Refusal.NONE);
        return new OperatorException(new Failure(why + others, hint, ExitCode.BAD_CONNECTION, refusal));
    }
}
