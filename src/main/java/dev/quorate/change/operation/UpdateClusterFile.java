package dev.quorate.change.operation;

import dev.quorate.adapter.remote.FileAccess;
import dev.quorate.adapter.remote.Host;
import dev.quorate.cluster.files.TextDifference;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/** Writes the changed cluster file on this machine. The previous file is kept next to it, as {@code .before}. */
public record UpdateClusterFile(Host here, Path file, String text) implements Step {

    static final String TITLE = "update cluster file";

    @Override
    public StepLabel label() {
        return new StepLabel(TITLE, here.name());
    }

    @Override
    public StepState inspect() throws InterruptedException {
        String present = present();
        return present.equals(text)
                ? StepState.done()
                : StepState.needed(file + " differs", TextDifference.of(present, text));
    }

    private String present() throws InterruptedException {
        return here.files().exists(file) ? new String(here.files().read(file), StandardCharsets.UTF_8) : "";
    }

    @Override
    public void apply() throws InterruptedException {
        if (here.files().exists(file)) {
            Path before = file.resolveSibling(file.getFileName() + ".before");
            here.files().write(before, here.files().read(file), FileAccess.PRIVATE);
        }
        here.files().write(file, text.getBytes(StandardCharsets.UTF_8), FileAccess.PRIVATE);
    }
}
