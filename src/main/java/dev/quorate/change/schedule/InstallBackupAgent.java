package dev.quorate.change.schedule;

import dev.quorate.adapter.remote.FileAccess;
import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.ShellScript;
import dev.quorate.backup.snapshot.WorkDirectory;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/** Puts a package of Quorate on a host, for the backup agent alone. */
public record InstallBackupAgent(
        BackupAgentLayout layout, QuoratePackage source, Host here, Supplier<WorkDirectory> work) implements Step {

    private static final ShellScript INSTALL = ShellScript.file("install-follower", "install Quorate");
    private static final ShellScript FIND_TAR = new ShellScript("search for tar", "command -v tar && command -v gzip");

    @Override
    public StepLabel label() {
        return new StepLabel("install Quorate", layout.host().name());
    }

    @Override
    public StepState inspect() throws InterruptedException {
        boolean installed = layout.host()
                .files()
                .presentText(layout.program().resolve("package"))
                .filter(text -> text.strip().equals(source.identity()))
                .isPresent();
        if (!installed && !layout.host().run(FIND_TAR.reads()).succeeded()) {
            return StepState.blocked(
                    "the backup agent cannot be unpacked without tar and gzip", "install them on the host");
        }
        return installed
                ? StepState.done()
                : StepState.needed(
                        "not installed, or a different build is installed",
                        List.of("copy " + source.path().normalize() + " to " + layout.program()));
    }

    @Override
    public void apply() throws InterruptedException {
        Path copy = Path.of(layout.program() + ".tar");
        try (WorkDirectory directory = work.get()) {
            layout.host().files().upload(source.archiveIn(directory.path(), here), copy, FileAccess.PRIVATE);
        }
        layout.host().files().delete(layout.started());
        layout.host()
                .run(INSTALL.changes(copy, layout.program(), source.identity()).within(Duration.ofMinutes(5)))
                .orThrow();
    }
}
