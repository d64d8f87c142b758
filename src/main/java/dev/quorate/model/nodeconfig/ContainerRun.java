package dev.quorate.model.nodeconfig;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The {@code docker run} or {@code podman run} command of a systemd unit.
 *
 * @param options the values of the options by their names; {@code true} for one that takes no value
 * @param command the words after the image
 * @param variables those of {@code --env} and {@code --env-file}
 */
public record ContainerRun(
        String engine,
        Map<String, List<String>> options,
        String image,
        List<String> command,
        Map<String, String> variables) {

    /**
     * Empty if the unit does not run such a command itself.
     *
     * @param files returns the text of a file of the host, or empty if it does not exist
     */
    public static Optional<ContainerRun> of(UnitFile unit, Function<Path, Optional<String>> files) {
        Map<String, String> outside = new LinkedHashMap<>(unit.environment());
        unit.environmentFiles().stream()
                .flatMap(file -> files.apply(file).stream())
                .forEach(text -> outside.putAll(SystemdVariables.of(text).values()));
        List<String> words = unit.words(outside);
        int index = words.indexOf("run") + 1;
        String engine = index == 0 ? "" : EtcdCommandLine.fileName(words.getFirst());
        if (!engine.equals("docker") && !engine.equals("podman")) {
            return Optional.empty();
        }
        Map<String, List<String>> options = new LinkedHashMap<>();
        while (index < words.size() - 1 && words.get(index).startsWith("-")) {
            ContainerCommand.Option option = ContainerCommand.Option.of(words.get(index++));
            boolean takesNext = option.value().isEmpty() && !ContainerCommand.ALONE.contains(option.name());
            String value = takesNext ? words.get(index++) : option.value().orElse("true");
            options.computeIfAbsent(option.name(), _ -> new ArrayList<>()).add(value);
        }
        if (index >= words.size()) {
            return Optional.empty();
        }
        var run = new ContainerRun(
                engine, options, words.get(index), words.subList(index + 1, words.size()), new LinkedHashMap<>());
        run.readVariables(outside, files);
        return Optional.of(run);
    }

    private void readVariables(Map<String, String> outside, Function<Path, Optional<String>> files) {
        all("--env-file").stream()
                .flatMap(file -> LaunchReader.path(file).flatMap(files).stream())
                .forEach(text -> variables.putAll(DockerVariables.of(text).values()));
        for (String variable : all("--env", "-e")) {
            String[] parts = variable.split("=", 2);
            variables.put(parts[0], parts.length == 2 ? parts[1] : outside.getOrDefault(parts[0], ""));
        }
    }

    /** The values of an option that has these names. */
    public List<String> all(String... names) {
        return Stream.of(names)
                .flatMap(name -> options.getOrDefault(name, List.of()).stream())
                .toList();
    }

    public Optional<String> last(String... names) {
        return all(names).reversed().stream().findFirst();
    }
}
