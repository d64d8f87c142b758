package dev.quorate.change.step.host;

import dev.quorate.adapter.remote.Host;
import dev.quorate.cluster.state.JournalFile;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Records in a file what cannot be found out again, or deletes the record.
 *
 * @param title the title of the step: {@code remember which members joined}
 * @param content empty to delete the record
 */
public record KeepRecord(Host here, String title, Path file, Optional<String> content) implements Step {

    /** For a file of the journal on this machine. */
    public KeepRecord(Host here, String title, JournalFile file, Optional<String> content) {
        this(here, title, file.path(), content);
    }

    @Override
    public StepLabel label() {
        return new StepLabel(title, here.name());
    }

    @Override
    public StepState inspect() throws InterruptedException {
        if (here.files().presentText(file).equals(content)) {
            return StepState.done();
        }
        return StepState.needed(content.isPresent() ? "not recorded yet" : "the record still exists");
    }

    @Override
    public void apply() throws InterruptedException {
        if (content.isEmpty()) {
            here.files().delete(file);
            return;
        }
        here.files().writePrivate(file, content.get().getBytes(StandardCharsets.UTF_8));
    }
}
