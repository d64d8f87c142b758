package dev.quorate.feature.data.kv;

import dev.quorate.adapter.etcd.DeleteRequest;
import dev.quorate.adapter.etcd.DeleteResponse;
import dev.quorate.adapter.etcd.Leases;
import dev.quorate.adapter.etcd.PutRequest;
import dev.quorate.adapter.etcd.PutResponse;
import dev.quorate.adapter.etcd.TxnRequest;
import dev.quorate.adapter.etcd.TxnResponse;
import dev.quorate.kernel.command.CommandGroup;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.Effect;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.session.Connections;
import dev.quorate.session.Sessions;
import dev.quorate.session.health.SizeLog;
import dev.quorate.session.undo.UndoJournal;
import java.util.List;
import java.util.Optional;

/** The commands {@code get}, {@code put}, {@code del}, {@code txn} and {@code compaction}. */
public final class KvCommands implements CommandGroup {

    private static final String GROUP = "Keys";

    private final Connections connections;
    private final UndoJournal journal;
    private final DeletionGuard deletions;
    private final UndoOffers offers;
    private final Compaction compaction;
    private final DivergenceGuard divergence;
    private final KeyLookup lookup;

    /**
     * @param sizes the log of revisions that {@code compaction --older} uses
     * @param journal records the writes that {@code kv revert --last} undoes
     */
    public KvCommands(
            Connections connections, Sessions sessions, SizeLog sizes, UndoJournal journal, boolean asEtcdctl) {
        this.lookup = new KeyLookup(connections, asEtcdctl);
        this.connections = connections;
        this.journal = journal;
        this.offers = new UndoOffers(connections, journal);
        this.deletions = new DeletionGuard(connections, sessions);
        this.compaction =
                new Compaction(connections, sessions, sizes, new CompactionGuard(connections, sessions, journal));
        this.divergence = new DivergenceGuard(connections, sessions);
    }

    @Override
    public List<CommandSpec> commands() {
        return List.of(
                GetArguments.declaration().group(GROUP).answeredByMembers().runs(lookup::run),
                PutArguments.declaration()
                        .group(GROUP)
                        .answeredByMembers()
                        .effect(Effect.WRITES)
                        .runs(this::put),
                DeleteArguments.declaration().group(GROUP).answeredByMembers().runs(this::delete),
                TxnArguments.declaration()
                        .group(GROUP)
                        .answeredByMembers()
                        .effect(Effect.DESTROYS)
                        .runs(this::transact),
                CommandSpec.named("compaction", "Compacts the history up to a revision")
                        .sends("KV.Compact")
                        .alias("compact")
                        .group(GROUP)
                        .answeredByMembers()
                        .effect(Effect.DESTROYS, Compaction::effect)
                        .details(Compaction.DETAILS)
                        .inScripts(Compaction::requireExtent)
                        .arguments(Compaction.REVISION)
                        .flags(Compaction.KEEP, Compaction.OLDER, Compaction.PHYSICAL)
                        .runs(compaction::run));
    }

    private void put(Invocation invocation) {
        PutRequest request = PutArguments.request(invocation, () -> PutArguments.input(invocation));
        Optional<Long> ttl = PutArguments.timeToLive(invocation);
        if (ttl.isPresent()) {
            request = request.withLease(lease(ttl.get(), invocation));
        }
        PutResponse response = connections.client().keys().put(request);
        invocation.print(new PutView(journal.recorded(response, request), invocation.hex()));
        PutArguments.remark(invocation).ifPresent(invocation::note);
        offers.afterPut(invocation, request.key());
    }

    private long lease(long ttl, Invocation invocation) {
        Leases.Granted granted = connections.client().leases().grant(ttl, 0);
        invocation.note(
                String.format("granted lease %016x with a TTL of %d s for the key", granted.id(), granted.ttl()));
        return granted.id();
    }

    private void delete(Invocation invocation) {
        DeleteArguments.noteUnsaidRange(invocation);
        DeleteRequest request = DeleteArguments.request(invocation);
        if (invocation.dryRun()) {
            Deletion preview = Deletion.of(connections.client().keys(), request.range());
            invocation.print(new DeletionView(preview, invocation.hex()));
            return;
        }
        deletions.before(invocation, request.range());
        DeleteResponse response = connections.client().keys().delete(request);
        invocation.print(new DeleteView(journal.recorded(response, request), invocation.hex()));
        offers.afterDelete(invocation, request.range(), response);
    }

    private void transact(Invocation invocation) throws InterruptedException {
        TxnRequest request = TxnArguments.request(invocation);
        divergence.before(invocation, request);
        TxnResponse response = connections.client().keys().transact(request);
        invocation.print(new TxnView(journal.recorded(response, request), invocation.hex()));
    }
}
