package dev.quorate.console.completion;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.Member;
import dev.quorate.kernel.command.CompletionKind;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.session.Connections;
import dev.quorate.session.ContextStore;
import dev.quorate.session.NewestRevision;
import dev.quorate.session.Sessions;
import dev.quorate.session.SettingName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** The completion sources that use the session and its cluster. */
public final class ClusterSources {

    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final Sessions sessions;
    private final Connections connections;
    private final ContextStore contexts;
    private final Lookups lookups;
    private final Supplier<List<String>> inFiles;
    private final KnownKeys knownKeys;

    /** @param inFiles the names of the members in the cluster's file */
    public ClusterSources(
            Sessions sessions,
            Connections connections,
            ContextStore contexts,
            Lookups lookups,
            Supplier<List<String>> inFiles) {
        this.sessions = sessions;
        this.connections = connections;
        this.contexts = contexts;
        this.lookups = lookups;
        this.inFiles = inFiles;
        this.knownKeys = new KnownKeys(lookups.clock());
    }

    /** A source that is a function of what was typed. */
    private record Named(CompletionKind kind, Function<String, Proposals> proposals) implements CompletionSource {
        @Override
        public Proposals propose(String typed) {
            return proposals.apply(typed);
        }
    }

    public List<CompletionSource> all() {
        return List.of(
                new KeySource(connections, lookups, knownKeys),
                new PresentValueSource(sessions, connections, lookups),
                new Named(CompletionKind.MEMBER, typed -> membersOrTheirNames()),
                new Named(CompletionKind.LEASE, typed -> fromCluster("leases", ClusterSources::leases)),
                new Named(CompletionKind.REVISION, typed -> fromCluster("revision", ClusterSources::newestRevision)),
                new Named(CompletionKind.USER, typed -> fromCluster("users", ClusterSources::users)),
                new Named(CompletionKind.ROLE, typed -> fromCluster("roles", ClusterSources::roles)),
                new Named(CompletionKind.ENDPOINT, typed -> endpoints()),
                new Named(CompletionKind.CONTEXT, typed -> contexts()),
                new Named(CompletionKind.SETTING, typed -> settings()),
                new Named(CompletionKind.HOSTS, this::hosts),
                new Named(CompletionKind.OPTION, typed -> options()),
                new FileSource(CompletionKind.FILE),
                new FileSource(CompletionKind.SNAPSHOT),
                new FileSource(CompletionKind.DIRECTORY));
    }

    /** A query to the cluster. */
    @FunctionalInterface
    private interface CollectionMode {
        List<Proposal> of(EtcdClient client) throws InterruptedException;
    }

    private Proposals fromCluster(String name, CollectionMode question) {
        return lookups.ask(name, soFar -> {
            Optional<EtcdClient> client = connections.clientInBackground();
            return client.isEmpty() ? Proposals.NONE : Proposals.all(question.of(client.get()));
        });
    }

    /** Uses the names in the cluster's file if the cluster does not return any. */
    private Proposals membersOrTheirNames() {
        Proposals found = fromCluster("members", ClusterSources::members);
        List<Proposal> named = found.list().isEmpty()
                ? inFiles.get().stream().map(Proposal::of).toList()
                : List.of();
        return named.isEmpty() ? found : new Proposals(named, !found.pending());
    }

    private static List<Proposal> members(EtcdClient client) {
        return client.membership().list(false).members().stream()
                .filter(Member::started)
                .sorted(Comparator.comparing(Member::name))
                .map(member -> Proposal.of(member.name(), member.hexId() + (member.learner() ? ", learner" : "")))
                .toList();
    }

    private static List<Proposal> leases(EtcdClient client) {
        return client.leases().list().ids().stream()
                .map(Long::toHexString)
                .sorted()
                .map(Proposal::of)
                .toList();
    }

    /** The newest revision, according to the first member that answers. */
    private static List<Proposal> newestRevision(EtcdClient client) throws InterruptedException {
        return NewestRevision.of(client, TIMEOUT).stream()
                .map(revision -> Proposal.of(Long.toString(revision), "the newest revision"))
                .toList();
    }

    private static List<Proposal> users(EtcdClient client) {
        return client.access().users().names().stream().map(Proposal::of).toList();
    }

    private static List<Proposal> roles(EtcdClient client) {
        return client.access().roles().names().stream().map(Proposal::of).toList();
    }

    /** Returns the session's endpoints at once, and those of the members as soon as they are known. */
    private Proposals endpoints() {
        List<Proposal> proposals = new ArrayList<>(sessions.standing().etcd().endpoints().stream()
                .map(endpoint -> Proposal.of(endpoint.text()))
                .toList());
        Proposals found = fromCluster("endpoints", ClusterSources::clientUrls);
        for (Proposal proposal : found.list()) {
            boolean known = proposals.stream().anyMatch(other -> sameAddress(other.value(), proposal.value()));
            if (!known) {
                proposals.add(proposal);
            }
        }
        return new Proposals(proposals, true);
    }

    private static boolean sameAddress(String one, String other) {
        return new Endpoint(one).authority().equals(new Endpoint(other).authority());
    }

    private static List<Proposal> clientUrls(EtcdClient client) {
        return client.membership().list(false).members().stream()
                .flatMap(member -> member.clientUrls().stream().map(url -> Proposal.of(url, member.name())))
                .toList();
    }

    private Proposals hosts(String typed) {
        String list = typed.substring(0, typed.lastIndexOf(',') + 1);
        Proposals members = Proposals.all(
                        inFiles.get().stream().map(Proposal::of).toList())
                .without(List.of(list.split(",")))
                .each(member -> member.behind(list));
        return list.isEmpty() ? members.and(Proposal.of("all", "all members")) : members;
    }

    private static Proposals options() {
        return Proposals.all(Setting.all().stream()
                .map(option -> Proposal.part(option.flag() + "="))
                .sorted()
                .toList());
    }

    private Proposals contexts() {
        return Proposals.all(contexts.names().stream().map(Proposal::of).toList());
    }

    private static Proposals settings() {
        return Proposals.all(Arrays.stream(SettingName.values())
                .map(setting -> Proposal.of(setting.word(), setting.description()))
                .toList());
    }

    /** Completes the names of existing keys, segment by segment. */
    private record KeySource(Connections connections, Lookups lookups, KnownKeys knownKeys)
            implements CompletionSource {

        private static final int DEEPEST_DESCENT = 6;

        @Override
        public CompletionKind kind() {
            return CompletionKind.KEY;
        }

        @Override
        public void prepare() {
            lookups.start("known keys", _ -> {
                connections.clientInBackground().ifPresent(knownKeys::prepare);
                return Proposals.NONE;
            });
        }

        @Override
        public Proposals propose(String typed) {
            return lookups.ask("key " + typed, soFar -> {
                Optional<EtcdClient> client = connections.clientInBackground();
                return client.isEmpty() ? Proposals.NONE : propose(client.get(), typed, soFar);
            });
        }

        /**
         * If all names continue with the same segment, completes the segment after it too, so that one Tab is enough. Only a
         * whole list of those is used: nothing is inserted from a partial one, not even the segment that is certain.
         */
        private Proposals propose(EtcdClient client, String typed, Consumer<List<Proposal>> soFar)
                throws InterruptedException, ExecutionException {
            KnownKeys.KeySample known = knownKeys.of(client);
            Consumer<List<Proposal>> shown = known.smallStore() ? onlyChoices(soFar) : soFar;
            Proposals found = new KeyScan(client.keys(), Bytes.of(typed), shown).run(known.keys());
            for (int depth = 0; depth < DEEPEST_DESCENT && isOnlyAPart(found); depth++) {
                Bytes part = Bytes.of(found.list().getFirst().value());
                Proposals below = new KeyScan(client.keys(), part, _ -> {}).run(known.keys());
                if (!below.all()) {
                    break;
                }
                found = below;
            }
            return found;
        }

        /** A single proposal of an unfinished search can only be listed. A moment later it can be inserted. */
        private static Consumer<List<Proposal>> onlyChoices(Consumer<List<Proposal>> soFar) {
            return found -> soFar.accept(found.size() > 1 ? found : List.of());
        }

        private static boolean isOnlyAPart(Proposals found) {
            return found.all()
                    && found.list().size() == 1
                    && !found.list().getFirst().whole();
        }
    }
}
