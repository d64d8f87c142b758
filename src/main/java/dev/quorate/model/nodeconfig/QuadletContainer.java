package dev.quorate.model.nodeconfig;

import dev.quorate.model.nodeconfig.UnitText.Assignment;
import java.util.ArrayList;
import java.util.List;

/** Converts the {@code [Container]} section of a podman Quadlet unit to the {@code podman run} command it stands for. */
final class QuadletContainer {

    static final String SECTION = "[Container]";

    private QuadletContainer() {}

    /** The words of the command; empty if there is no such section or it names no image. */
    static List<String> command(List<Assignment> assignments) {
        List<String> options = new ArrayList<>(List.of("podman", "run"));
        List<String> image = new ArrayList<>();
        List<String> words = new ArrayList<>();
        for (Assignment assignment : assignments) {
            String value = assignment.value();
            if (!assignment.section().equals(SECTION)) {
                continue;
            }
            switch (assignment.name()) {
                case "Environment" ->
                    SystemdWords.lenient(value).forEach(variable -> options.addAll(List.of("-e", variable)));
                case "EnvironmentFile" -> options.addAll(List.of("--env-file", value));
                case "Image" -> image.add(value);
                case "Exec" -> words.addAll(SystemdWords.lenient(value));
                default -> {
                    // does not affect etcd's options
                }
            }
        }
        if (image.isEmpty()) {
            return List.of();
        }
        options.add(image.getLast());
        options.addAll(words);
        return options;
    }
}
