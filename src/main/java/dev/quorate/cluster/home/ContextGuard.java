package dev.quorate.cluster.home;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.job.Tolerated;
import dev.quorate.cluster.state.StateFile;
import dev.quorate.kernel.command.Flag;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.guard.Confirmation;
import dev.quorate.kernel.guard.Risk;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.session.ClusterContexts;
import dev.quorate.session.Connections;
import dev.quorate.session.Context;
import dev.quorate.session.ContextStore;
import dev.quorate.session.Protection;
import dev.quorate.session.Reply;
import dev.quorate.session.Session;
import dev.quorate.session.Sessions;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Keeps the name of a protected or managed context from being given to another cluster. Key commands would then go to one cluster and
 * commands on hosts to the other, and the first one would lose its protection.
 */
public record ContextGuard(ContextStore contexts, Sessions sessions, Connections connections) {

    public static final Flag<Boolean> FORCE =
            Flag.bool("force", "replaces a protected or managed context even if it belongs to another cluster");

    /** Any member that was given no URLs advertises this, so it identifies none. */
    private static final String DEFAULT_ADDRESS = "127.0.0.1:2379";

    public static ContextGuard of(ClusterContexts saved) {
        return new ContextGuard(saved.contexts(), saved.sessions(), saved.connections());
    }

    /** Before the connection of the current session is saved as {@code next}. */
    public void beforeSaving(Invocation invocation, Context next) throws InterruptedException {
        String name = next.name();
        EtcdSettings wanted = sessions.current().etcd();
        boolean movesDefault = sessions.inScript() && contexts.isDefault(name);
        if ((isGuarded(name) || movesDefault) && !invocation.get(FORCE)) {
            List<Endpoint> foreign = foreign(wanted, addressesOf(name));
            if (!foreign.isEmpty()) {
                throw refusal(name, foreign, "choose another name, or add --force to replace the context");
            }
        }
        if (!contexts.has(next)) {
            ask(invocation, name, wanted.endpoints());
        }
    }

    /**
     * Before {@code found} is adopted, and gets the context of its name.
     *
     * @param throughSession whether it was found at the endpoints of the current session, which may be those of a proxy
     */
    public void beforeAdopting(Invocation invocation, ClusterSpec found, boolean throughSession, boolean forced) {
        Set<String> addresses = new HashSet<>(addressesOf(found));
        if (throughSession) {
            EtcdSettings session = sessions.current().etcd();
            addresses.addAll(addresses(session.route(), session.endpoints()));
        }
        if (!Collections.disjoint(addressesOf(found.name()), addresses)) {
            return;
        }
        List<Endpoint> members = ClientSettings.endpoints(found);
        if (isGuarded(found.name()) && !forced) {
            throw refusal(found.name(), members, "choose another name, or add --force to replace the context");
        }
        ask(invocation, found.name(), members);
    }

    /** Before a command builds {@code cluster}, which then gets the context of its name. */
    public void beforeBuilding(Invocation invocation, KnownCluster cluster) {
        requireName(cluster);
        if (takesContextOfAnother(cluster)) {
            ask(invocation, cluster.name(), ClientSettings.endpoints(cluster.spec()));
        }
    }

    /**
     * Before a command with {@code --file} joins {@code cluster}: deletes a context of that name that leads to another one. A context that
     * reaches the members through a proxy or by other names stays.
     */
    public void beforeJoining(Invocation invocation, KnownCluster cluster, ClusterContexts saved)
            throws InterruptedException {
        requireName(cluster);
        if (!takesContextOfAnother(cluster)) {
            return;
        }
        String name = cluster.name();
        Session present = saved.resolver().using(sessions.standing(), contexts.get(name));
        List<Endpoint> endpoints = present.etcd().endpoints();
        if (!sessions.under(present, () -> leadsTo(cluster.spec()))) {
            ask(invocation, name, ClientSettings.endpoints(cluster.spec()));
            invocation.note("replacing the context %s (%s), through which this cluster does not respond"
                    .formatted(name, listed(endpoints)));
            saved.release(name);
        }
    }

    private boolean leadsTo(ClusterSpec cluster) throws InterruptedException {
        EtcdSettings session = sessions.current().etcd();
        try {
            return !foreign(session, Set.copyOf(addressesOf(cluster))).containsAll(session.endpoints());
        } catch (OperatorException e) {
            Tolerated.failure("list the members at " + listed(session.endpoints()), e);
            return false;
        }
    }

    /** @throws OperatorException if {@code cluster} is new to this machine, and has the name of another one that is protected */
    public void requireName(KnownCluster cluster) {
        if (contexts.isProtected(cluster.name()) && takesContextOfAnother(cluster)) {
            throw refusal(
                    cluster.name(),
                    ClientSettings.endpoints(cluster.spec()),
                    "give the cluster another name, or first run 'context delete %s'".formatted(cluster.name()));
        }
    }

    private boolean takesContextOfAnother(KnownCluster cluster) {
        return cluster.isNew()
                && contexts.names().contains(cluster.name())
                && Collections.disjoint(addressesOf(cluster.name()), addressesOf(cluster.spec()));
    }

    private boolean isGuarded(String name) {
        return (contexts.isProtected(name) || isManaged(name))
                && !addressesOf(name).isEmpty();
    }

    private boolean isManaged(String name) {
        return directory(name).has(StateFile.JOINED);
    }

    private ClusterDirectory directory(String name) {
        return new ClusterDirectory(contexts.stateDirectory().cluster(name));
    }

    /** The endpoints that are not {@code known}, and list no member that is. One that does not answer may belong to any cluster. */
    private List<Endpoint> foreign(EtcdSettings wanted, Set<String> known) throws InterruptedException {
        List<Endpoint> unknown = wanted.endpoints().stream()
                .filter(endpoint -> !known.containsAll(addresses(wanted.route(), List.of(endpoint))))
                .toList();
        if (unknown.isEmpty()) {
            return unknown;
        }
        return connections.onEach(unknown, wanted.timeouts().command(), ContextGuard::advertised).stream()
                .filter(reply -> Collections.disjoint(
                        known, addresses(wanted.route(), reply.value().orElse(List.of()))))
                .map(Reply::endpoint)
                .toList();
    }

    private static List<Endpoint> advertised(EtcdClient client, Endpoint endpoint) {
        return client.at(endpoint).membership().list(false).members().stream()
                .flatMap(member -> member.clientUrls().stream())
                .map(Endpoint::new)
                .filter(url -> !Protection.address(url).equals(DEFAULT_ADDRESS))
                .toList();
    }

    /** Those of the context, and those of the members if the cluster is managed. */
    private Set<String> addressesOf(String name) {
        Set<String> known = new HashSet<>(addresses(contexts.route(name), contexts.endpoints(name)));
        if (isManaged(name)) {
            AppliedSettings.read(directory(name)).complete().ifPresent(file -> known.addAll(addressesOf(file.spec())));
        }
        return known;
    }

    private static List<String> addressesOf(ClusterSpec spec) {
        List<Endpoint> endpoints = new ArrayList<>(ClientSettings.endpoints(spec));
        endpoints.addAll(ClientSettings.alternatives(spec).values());
        return addresses(spec.service().route(), endpoints);
    }

    /** Pods of different StatefulSets can have the same names, so the route is a part of an address. */
    private static List<String> addresses(Optional<String> route, List<Endpoint> endpoints) {
        return endpoints.stream()
                .map(endpoint -> route.orElse("") + " " + Protection.address(endpoint))
                .toList();
    }

    private void ask(Invocation invocation, String name, List<Endpoint> endpoints) {
        if (sessions.atPrompt() && invocation.interactive() && contexts.names().contains(name)) {
            new Confirmation(invocation)
                    .atTerminal(new Risk.Disruption("the context %s (%s) will be replaced by a connection to %s"
                            .formatted(name, listed(contexts.endpoints(name)), listed(endpoints))));
        }
    }

    private OperatorException refusal(String name, List<Endpoint> foreign, String remedy) {
        return OperatorException.of(
                ExitCode.INVALID_INPUT,
                "%s is the name of %s cluster, and nothing shows that %s belongs to it"
                        .formatted(name, kind(name), foreign.getFirst().authority()),
                remedy);
    }

    private String kind(String name) {
        if (contexts.isProtected(name)) {
            return "a protected";
        }
        return isManaged(name) ? "a managed" : "your default";
    }

    private static String listed(List<Endpoint> endpoints) {
        return endpoints.stream().map(Endpoint::authority).collect(Collectors.joining(", "));
    }
}
