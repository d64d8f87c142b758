package dev.quorate.feature.data.kv;

import dev.quorate.adapter.etcd.KeyRange;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.guard.Confirmation;
import dev.quorate.kernel.guard.Risk;
import dev.quorate.session.Connections;
import dev.quorate.session.Sessions;

/**
 * Shows an operator at a terminal which keys a deletion removes, and asks for confirmation. Without a terminal, and with
 * {@code --yes}, keys are deleted without a question, as with etcdctl. Deleting a single key never needs a confirmation.
 */
record DeletionGuard(Connections connections, Sessions sessions) {

    /** From this number of keys on, the operator must type the cluster's name to confirm. */
    private static final long MANY = 10_000;

    void before(Invocation invocation, KeyRange range) {
        if (!invocation.interactive() || invocation.dryRun() || range.isSingle()) {
            return;
        }
        Deletion deletion = Deletion.of(connections.client().keys(), range);
        if (deletion.count() > 0) {
            new Confirmation(invocation).atTerminal(risk(range, deletion));
        }
    }

    private Risk risk(KeyRange range, Deletion deletion) {
        String consequence = deletion.summary("will be deleted");
        if (range.isEverything()) {
            consequence = "all keys in the cluster: " + consequence;
        } else if (deletion.count() < MANY) {
            return new Risk.Disruption(consequence);
        }
        return new Risk.Loss(consequence, sessions.current().shownName());
    }
}
