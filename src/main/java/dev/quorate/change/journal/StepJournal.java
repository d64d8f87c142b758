package dev.quorate.change.journal;

import dev.quorate.base.files.AtomicFile;
import dev.quorate.base.files.PrivateFiles;
import dev.quorate.base.job.Tolerated;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.kernel.plan.StepLabel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The steps that the runs of one command have begun and completed since that command last succeeded. Only messages depend on it, so a journal
 * that cannot be read or written stops nothing.
 *
 * @param command as in {@code cluster up}
 */
public record StepJournal(ClusterDirectory clusterDirectory, String command) {

    /** How far a step has come. */
    public enum Progress {
        BEGUN,
        COMPLETED
    }

    private static final String SEPARATOR = "\t";

    public void add(Progress progress, StepLabel step) {
        try {
            PrivateFiles.append(
                    file(), String.join(SEPARATOR, command, progress.name(), step.title(), step.target()) + "\n");
        } catch (IOException e) {
            // A later failure then mentions fewer steps.
            Tolerated.failure("write " + file(), e);
        }
    }

    /** The last entry of each step, in the order in which the steps first ran. */
    public Map<StepLabel, Progress> read() {
        Map<StepLabel, Progress> steps = new LinkedHashMap<>();
        for (String line : lines()) {
            String[] parts = line.split(SEPARATOR, -1);
            if (parts.length == 4 && isOwn(line)) {
                boolean completed = parts[1].equals(Progress.COMPLETED.name());
                steps.put(new StepLabel(parts[2], parts[3]), completed ? Progress.COMPLETED : Progress.BEGUN);
            }
        }
        return steps;
    }

    /** Forgets the steps of this command. */
    public void clear() {
        List<String> all = lines();
        List<String> others = all.stream().filter(line -> !isOwn(line)).toList();
        try {
            if (others.isEmpty()) {
                Files.deleteIfExists(file());
            } else if (others.size() < all.size()) {
                AtomicFile.write(file(), String.join("\n", others) + "\n");
            }
        } catch (IOException e) {
            // The next run that succeeds tries again.
            Tolerated.failure("update " + file(), e);
        }
    }

    private boolean isOwn(String line) {
        return line.startsWith(command + SEPARATOR);
    }

    private List<String> lines() {
        try {
            return Files.readAllLines(file());
        } catch (IOException e) {
            Tolerated.unreadable(file(), e);
            return List.of();
        }
    }

    private Path file() {
        return clusterDirectory.steps();
    }
}
