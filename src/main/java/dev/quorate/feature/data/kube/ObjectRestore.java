package dev.quorate.feature.data.kube;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Hint;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.feature.data.kube.RestoredObjects.Action;
import dev.quorate.feature.data.kube.RestoredObjects.Entry;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.guard.Confirmation;
import dev.quorate.kernel.guard.Risk;
import dev.quorate.kernel.output.Cells;
import dev.quorate.kernel.output.LineSink;
import dev.quorate.kernel.output.Quoting;
import dev.quorate.kernel.output.Table;
import dev.quorate.kernel.output.Tree;
import dev.quorate.kernel.output.View;
import java.util.List;

/**
 * Shows the objects that would be restored, asks, and writes their stored bytes under their own keys. Encrypted values stay
 * valid that way, since the key is part of what the API server authenticates.
 *
 * @param from the flag that names the source: {@code --rev 41}
 */
record ObjectRestore(RestoredObjects objects, List<String> warnings, String from) {

    /** @param root the wanted object in {@code source} */
    static ObjectRestore of(StoredObject root, KubeRegistry source, KubeRegistry now, String from, boolean overwrite) {
        requireRestorable(root, now, from);
        RestoredObjects objects = RestoredObjects.of(root, source, now, overwrite);
        List<StoredObject> written =
                objects.writes().stream().map(Entry::earlier).toList();
        return new ObjectRestore(objects, new RestoreWarnings(written, source, now, from).all(), from);
    }

    private static void requireRestorable(StoredObject root, KubeRegistry now, String from) {
        if (root.stored().lease() != 0) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    root.title() + " had a lease, and would never expire if it were restored without the lease",
                    "to read the object, run kube get --rev or snapshot get");
        }
        String namespace = root.name().namespace();
        if (!namespace.isEmpty()
                && now.at(StoredObject.namespacePath(namespace))
                        .filter(found -> !found.isTerminating())
                        .isEmpty()) {
            throw OperatorException.of(
                    ExitCode.MISSING,
                    "the namespace %s of %s has been deleted".formatted(Quoting.of(namespace), root.title()),
                    "restore the whole namespace: kube restore %s %s; or create the namespace with kubectl first"
                            .formatted(WantedObject.namespace(namespace).words(), from));
        }
    }

    void run(Invocation invocation, ObjectWriter writer) throws Exception {
        List<Entry> writes = objects.writes();
        if (invocation.dryRun()) {
            invocation.print(objects);
        } else {
            invocation.preview(objects);
        }
        noteOthers(invocation);
        warnings.forEach(invocation::note);
        writer.announce(writes);
        if (invocation.dryRun()) {
            invocation.note("%s would be restored with %s".formatted(RestoreResultView.objects(writes.size()), from));
        } else if (writes.isEmpty()) {
            writer.finishEarlier();
            invocation.print(new RestoreResultView(0));
        } else {
            new Confirmation(invocation).of(new Risk.Disruption(consequence(writes.size())));
            report(invocation, writes, writer.write(writes));
        }
    }

    private void noteOthers(Invocation invocation) {
        if (objects.count(Action.SAME) > 0) {
            invocation.note("unchanged: " + RestoreResultView.objects(objects.count(Action.SAME)));
        }
        if (objects.count(Action.LEASED) > 0) {
            invocation.note("skipped because they had a lease, as events do: "
                    + RestoreResultView.objects(objects.count(Action.LEASED)));
        }
        if (objects.count(Action.KEEP) > 0) {
            invocation.note("objects that have changed since then are not restored; add --overwrite to replace them");
        }
    }

    private String consequence(int count) {
        long replaced = objects.count(Action.REPLACE);
        return "%s will be restored with %s%s"
                .formatted(
                        RestoreResultView.objects(count),
                        from,
                        replaced == 0 ? "" : ", replacing " + RestoreResultView.objects(replaced));
    }

    /** It is no failure if a controller was quicker to create an object. */
    private void report(Invocation invocation, List<Entry> writes, ObjectWriter.Outcome outcome) {
        LostObjects lost = outcome.lost();
        List<Entry> left = outcome.skipped();
        invocation.print(new RestoreResultView((long) writes.size()
                - left.size()
                - lost.gone().size()
                - lost.replaced().size()));
        if (!lost.replaced().isEmpty()) {
            invocation.note("their controllers have replaced these objects with new ones: "
                    + StoredObject.titles(lost.replaced()));
        }
        String skipped = "these objects were skipped because Kubernetes changed them during the restore: "
                + StoredObject.titles(left.stream().map(Entry::earlier).toList());
        if (lost.gone().isEmpty() && left.stream().anyMatch(entry -> entry.action() == Action.REPLACE)) {
            throw OperatorException.of(ExitCode.ERROR, skipped, Hint.AGAIN);
        }
        if (!left.isEmpty()) {
            invocation.note(skipped + "; to replace one, run: kube restore RESOURCE/NAME -n NAMESPACE " + from);
        }
        if (writes.getFirst().earlier().isNamespace() && writes.getFirst().action() == Action.REPLACE) {
            invocation.note("if Kubernetes was still deleting objects in the namespace, run the command again with the"
                    + " same source");
        }
        requireNone(invocation, lost.gone());
    }

    private void requireNone(Invocation invocation, List<StoredObject> gone) {
        if (gone.isEmpty()) {
            return;
        }
        gone.forEach(object -> invocation.note("deleted again: " + object.title()));
        throw OperatorException.of(
                ExitCode.ERROR,
                "Kubernetes has deleted %s again after the restore: %s"
                        .formatted(RestoreResultView.objects(gone.size()), StoredObject.titles(gone)),
                Hint.fix("if you need these objects, restore their missing owners or restart kube-controller-manager")
                        .plus(
                                ", then ",
                                Hint.repeat(
                                        "run the command again with %s; add --overwrite if a controller has created them again"
                                                .formatted(from))));
    }

    /** How many objects {@code kube restore} has written, and Kubernetes has kept. */
    private record RestoreResultView(long restored) implements View {

        static String objects(long count) {
            return count + (count == 1 ? " object" : " objects");
        }

        @Override
        public Tree tree() {
            return Tree.fields().put("restored", restored).build();
        }

        @Override
        public Table table() {
            return Table.leftAligned(List.of("restored"), List.of(new Cells().number(restored)));
        }

        @Override
        public void lines(LineSink out) {
            out.line(objects(restored) + " restored");
        }
    }
}
