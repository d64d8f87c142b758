package dev.quorate.change.step.member;

import dev.quorate.adapter.remote.PresentFile;
import dev.quorate.change.step.host.ContentComparison;
import dev.quorate.change.step.host.OwnContent;
import dev.quorate.change.step.host.WantedFile;
import dev.quorate.cluster.node.MemberStorage;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.cluster.node.OtherForms;
import dev.quorate.kernel.plan.Change;
import dev.quorate.kernel.plan.InformedStep;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.nodeconfig.RenderedFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Writes etcd's configuration file, and moves files of other forms aside: with {@code --config-file}, etcd silently ignores
 * flags and environment variables, so changes to the wrong file would have no effect.
 */
public final class WriteNodeConfig extends InformedStep<WriteNodeConfig.Found> {

    public static final String TITLE = "write node configuration";

    private final Node node;
    private final Optional<WantedFile> wanted;
    private final OtherForms others;
    private List<Path> moved = List.of();

    /** The existing configuration file, and the existing files of other forms. */
    record Found(Optional<PresentFile> file, List<Path> others) {
        Found {
            others = List.copyOf(others);
        }
    }

    public WriteNodeConfig(Node node, Optional<RenderedFile> file, OtherForms others) {
        this(node, file, others, ContentComparison.LITERAL);
    }

    /**
     * @param file empty if all settings are in the unit
     * @param meaning decides whether a file with a different text has the same meaning
     */
    public WriteNodeConfig(Node node, Optional<RenderedFile> file, OtherForms others, ContentComparison meaning) {
        this.node = node;
        this.wanted = file.map(rendered -> new WantedFile(node.host(), rendered, node.joined(), meaning));
        this.others = others;
    }

    /** The step for the configuration file of {@code layout}, if it has one. */
    public static Step of(NodeLayout layout, String mark) {
        ContentComparison meaning = new OwnContent(layout, layout.configurationFile());
        return AdoptedFileGuard.around(
                new WriteNodeConfig(layout.node(), layout.configurationFile(), layout.otherForms(mark), meaning),
                layout);
    }

    @Override
    public StepLabel label() {
        return new StepLabel(TITLE, node.host().name());
    }

    @Override
    protected Found find() throws InterruptedException {
        try (var file =
                node.host().ask(() -> wanted.isPresent() ? wanted.get().find() : Optional.<PresentFile>empty())) {
            List<Path> present = List.copyOf(node.files().stats(others.paths()).keySet());
            return new Found(file.get(), present);
        }
    }

    @Override
    protected StepState judge(Found found) throws InterruptedException {
        StepState state = wanted.isPresent() ? wanted.get().judge(found.file()) : StepState.done();
        List<Change> moves = new ArrayList<>();
        for (Path other : found.others()) {
            moves.addAll(aside(other).parkingChanges());
        }
        if (moves.isEmpty()) {
            return state;
        }
        return switch (state) {
            case StepState.Needed(String why, List<Change> changes) -> {
                moves.addAll(changes);
                yield StepState.needed(why, moves);
            }
            default -> StepState.needed("configuration files in other formats exist", moves);
        };
    }

    @Override
    protected void change(Found found) throws InterruptedException {
        for (Path other : found.others()) {
            aside(other).park();
        }
        moved = found.others();
        if (wanted.isPresent() && !(wanted.get().judge(found.file()) instanceof StepState.Done)) {
            wanted.get().write(found.file());
        }
    }

    @Override
    public List<String> notes() {
        return moved.stream().map(other -> aside(other).parkingNote()).toList();
    }

    private MemberStorage aside(Path other) {
        return MemberStorage.plain(node, other, others.mark());
    }
}
