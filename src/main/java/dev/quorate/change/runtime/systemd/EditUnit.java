package dev.quorate.change.runtime.systemd;

import dev.quorate.adapter.remote.HostQueries;
import dev.quorate.adoption.AdoptedUnit;
import dev.quorate.base.failure.Hint;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.definition.MemberSources;
import dev.quorate.cluster.node.EditScope;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.kernel.plan.InformedStep;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.nodeconfig.MemberTexts;
import dev.quorate.model.nodeconfig.UnitLines;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Edits the lines of an adopted member's unit that differ from the cluster file. {@link WriteUnit} then enables the unit, or writes
 * one if the host has none.
 */
public final class EditUnit extends InformedStep<MemberSources> {

    private final NodeLayout layout;
    private final EditScope scope;
    private final WriteUnit unit;
    private List<String> notes = List.of();

    public EditUnit(NodeLayout layout, EditScope scope) {
        this.layout = layout;
        this.scope = scope;
        Path file = layout.spec().service().file();
        this.unit = new WriteUnit(
                        layout.host(),
                        layout.unit(),
                        layout.joined(),
                        host -> host.files().read(file).length > 0)
                .within(scope);
    }

    @Override
    public StepLabel label() {
        return unit.label();
    }

    @Override
    protected MemberSources find() throws InterruptedException {
        return MemberSources.of(layout);
    }

    @Override
    protected StepState judge(MemberSources found) throws InterruptedException {
        StepState state;
        try {
            state = found.judge(edited(found));
        } catch (OperatorException e) {
            return StepState.blocked(
                    e.failure().what(), Hint.fix("correct the file").thenRepeat());
        }
        return state instanceof StepState.Done ? unit.inspect() : state;
    }

    @Override
    protected void change(MemberSources found) throws InterruptedException {
        notes = found.write(edited(found));
        if (unit.inspect() instanceof StepState.Needed) {
            unit.apply();
        }
    }

    @Override
    public List<String> details() {
        return notes;
    }

    @Override
    public List<String> notes() {
        return notes;
    }

    private MemberTexts edited(MemberSources found) throws InterruptedException {
        MemberTexts texts = found.texts();
        if (!found.exists(layout.spec().service().file())) {
            return texts;
        }
        List<String> names = new ArrayList<>();
        if (scope == EditScope.EVERYTHING) {
            names.addAll(new AdoptedUnit(layout.spec().service(), texts.unit()).differences());
            if (found.usesAnotherFile()) {
                names.addAll(List.of("EnvironmentFile", "ExecStart"));
            }
        }
        var wanted = new UnitLines(layout.unit().rendered().content());
        for (String name : names) {
            texts = texts.withUnitSetting(name, wanted);
        }
        Path program = layout.spec().etcd().program();
        Optional<Path> started = texts.program();
        return started.isPresent() && !isSame(started.get(), program) ? texts.withProgram(program) : texts;
    }

    private boolean isSame(Path one, Path other) throws InterruptedException {
        return one.equals(other) || new HostQueries(layout.host()).isSameFile(one, other);
    }
}
