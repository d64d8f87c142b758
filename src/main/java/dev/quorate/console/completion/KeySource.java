package dev.quorate.console.completion;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.kernel.command.CompletionKind;
import dev.quorate.session.Connections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;

/** Completes the names of existing keys, segment by segment. */
record KeySource(Connections connections, Lookups lookups, KnownKeys knownKeys) implements CompletionSource {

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
