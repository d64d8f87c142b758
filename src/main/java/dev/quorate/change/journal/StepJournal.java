package dev.quorate.change.journal;

import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.state.JournalFile;
import dev.quorate.cluster.state.StateFile;
import dev.quorate.kernel.plan.StepLabel;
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
        file().append(String.join(SEPARATOR, command, progress.name(), step.title(), step.target()));
    }

    /** The last entry of each step, in the order in which the steps first ran. */
    public Map<StepLabel, Progress> read() {
        Map<StepLabel, Progress> steps = new LinkedHashMap<>();
        for (String line : file().lines()) {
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
        List<String> all = file().lines();
        if (all.stream().anyMatch(this::isOwn)) {
            file().setLines(all.stream().filter(line -> !isOwn(line)).toList());
        }
    }

    private boolean isOwn(String line) {
        return line.startsWith(command + SEPARATOR);
    }

    private JournalFile file() {
        return clusterDirectory.state(StateFile.STEPS);
    }
}
