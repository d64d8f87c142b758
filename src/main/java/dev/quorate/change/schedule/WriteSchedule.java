package dev.quorate.change.schedule;

import dev.quorate.adapter.remote.FileAccess;
import dev.quorate.adapter.remote.HostFiles;
import dev.quorate.adapter.remote.NewFile;
import dev.quorate.adapter.remote.PresentFile;
import dev.quorate.change.node.TextDifference;
import dev.quorate.kernel.plan.Change;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.nodeconfig.RenderedFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Writes the script, the settings and the units of a snapshot schedule, and deletes logins that it no longer has. */
public record WriteSchedule(ScheduleLayout layout, SnapshotSchedule schedule) implements Step {

    @Override
    public String title() {
        return "write snapshot schedule";
    }

    @Override
    public String target() {
        return layout.host().name();
    }

    /** Shows the lines only of the settings, because other files contain secrets. */
    @Override
    public StepState inspect() throws InterruptedException {
        List<Change> changes = new ArrayList<>();
        for (RenderedFile wanted : schedule.files(layout)) {
            Optional<PresentFile> present = layout.host().files().present(wanted.path());
            String text = present.map(file -> new String(file.content(), StandardCharsets.UTF_8))
                    .orElse("");
            if (present.isEmpty()
                    || !text.equals(wanted.content())
                    || !wanted.access().heldBy(present.get().facts())) {
                changes.add(Change.of("write " + wanted.path()));
            }
            if (present.isPresent() && wanted.path().equals(layout.settings())) {
                changes.addAll(TextDifference.of(text, wanted.content()));
            }
        }
        unusedLogins().forEach(path -> changes.add(Change.of("delete " + path)));
        return changes.isEmpty() ? StepState.done() : StepState.needed("files are missing or different", changes);
    }

    /** Deletes the last result first: it says nothing about the new settings, so {@link TestSchedule} must run again. */
    @Override
    public void apply() throws InterruptedException {
        HostFiles files = layout.host().files();
        files.delete(layout.result());
        files.makeDirectory(layout.configuration(), FileAccess.PRIVATE_DIRECTORY);
        files.writeAll(schedule.files(layout).stream()
                .map(file -> new NewFile(file.path(), file.bytes(), file.access()))
                .toList());
        for (Path login : unusedLogins()) {
            files.delete(login);
        }
    }

    private List<Path> unusedLogins() throws InterruptedException {
        List<Path> unused = new ArrayList<>(layout.host()
                .files()
                .stats(List.of(layout.login(), layout.rcloneConfiguration()))
                .keySet());
        schedule.files(layout).forEach(file -> unused.remove(file.path()));
        return unused;
    }
}
