package dev.quorate.model.nodeconfig;

import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * Finds the etcd that a command line starts: directly, through another program, through a shell or in a container.
 *
 * @param files reads the files from which a shell or a container takes variables
 */
record LaunchReader(VariableFiles files) {

    private static final int DEEPEST = 4;
    private static final Set<String> SHELLS = Set.of("sh", "bash", "dash", "ash", "zsh", "ksh");
    private static final Set<String> CONTAINERS = Set.of("docker", "podman", "nerdctl");
    private static final Set<String> KEYWORDS =
            Set.of("then", "else", "do", "if", "while", "!", "{", "(", "exec", "time");

    /** Programs that run the command in their arguments. */
    private static final Set<String> WRAPPERS = Set.of(
            "env",
            "nice",
            "ionice",
            "numactl",
            "taskset",
            "chrt",
            "sudo",
            "runuser",
            "setpriv",
            "chroot",
            "systemd-run",
            "timeout",
            "nohup",
            "setsid",
            "stdbuf",
            "tini",
            "dumb-init",
            "gosu",
            "su-exec",
            "cgexec",
            "unshare",
            "chpst");

    /** Reads files of variables. */
    interface VariableFiles {

        /** If the file does not exist here, the result has no variables and a fault that says so. */
        ConfigurationVariables read(VariablesFile file);
    }

    /** @param variables the environment of the command */
    EtcdCommandLine read(List<String> words, Map<String, String> variables) {
        return read(words, variables, 0);
    }

    private EtcdCommandLine read(List<String> words, Map<String, String> variables, int depth) {
        if (words.isEmpty() || depth > DEEPEST) {
            return EtcdCommandLine.none();
        }
        String program = EtcdCommandLine.fileName(words.getFirst());
        if (CONTAINERS.contains(program)) {
            return new ContainerCommand(program, files).read(words.subList(1, words.size()), variables);
        }
        int script = script(words);
        if (script > 0) {
            return shell(words.get(script), variables, depth);
        }
        if (EtcdCommandLine.isEtcd(words.getFirst())) {
            return new EtcdCommandLine(
                    Optional.empty(), words, new ConfigurationVariables(variables, List.of()), List.of());
        }
        return wrapped(words, variables, depth);
    }

    /** The index of the script that a shell is given with {@code -c}; 0 if there is none. */
    private static int script(List<String> words) {
        if (!SHELLS.contains(EtcdCommandLine.fileName(words.getFirst()))) {
            return 0;
        }
        for (int index = 1; index + 1 < words.size() && words.get(index).startsWith("-"); index++) {
            if (words.get(index).matches("-[a-z]*c")) {
                return index + 1;
            }
        }
        return 0;
    }

    /** Looks for etcd in the arguments of another program, such as env, nice, numactl, sudo or systemd-run. */
    private EtcdCommandLine wrapped(List<String> words, Map<String, String> variables, int depth) {
        Map<String, String> more = new LinkedHashMap<>(variables);
        boolean wrapper = WRAPPERS.contains(EtcdCommandLine.fileName(words.getFirst()));
        for (int index = 1; index < words.size(); index++) {
            String word = words.get(index);
            String name = EtcdCommandLine.fileName(word);
            if (ShellWords.isAssignment(word)) {
                more.put(ShellWords.name(word), ShellWords.value(word));
            } else if (EtcdCommandLine.isEtcd(word) && (wrapper || word.startsWith("/"))
                    || wrapper && (CONTAINERS.contains(name) || SHELLS.contains(name))) {
                return read(words.subList(index, words.size()), more, depth + 1);
            }
        }
        return EtcdCommandLine.none();
    }

    private EtcdCommandLine shell(String script, Map<String, String> variables, int depth) {
        Map<String, String> known = new LinkedHashMap<>(variables);
        List<Path> read = new ArrayList<>();
        List<String> faults = new ArrayList<>();
        List<EtcdCommandLine> found = new ArrayList<>();
        UnaryOperator<String> values = name -> known.getOrDefault(name, "");
        ShellWords.each(script, values, command -> {
            List<String> words = command.stream().dropWhile(KEYWORDS::contains).toList();
            Optional<Path> sourced = sourced(words);
            if (sourced.isPresent()) {
                read.add(sourced.get());
                ConfigurationVariables file = files.read(new VariablesFile(sourced.get(), VariablesFile.Reader.SHELL));
                known.putAll(file.values());
                faults.addAll(file.faults());
            } else if (found.isEmpty()) {
                EtcdCommandLine launch = read(assigned(words, known), known, depth + 1);
                if (launch.startsEtcd() || launch.keeper().isPresent()) {
                    found.add(launch);
                }
            }
        });
        return found.isEmpty() ? EtcdCommandLine.none() : found.getFirst().after(read, faults);
    }

    private static Optional<Path> sourced(List<String> words) {
        boolean sources = words.size() > 1
                && (words.getFirst().equals(".") || words.getFirst().equals("source"));
        return sources ? path(words.get(1)) : Optional.empty();
    }

    /** The path in {@code word}; empty if it is not a valid path or is the root directory. */
    static Optional<Path> path(String word) {
        try {
            return Optional.of(Path.of(word)).filter(path -> path.getFileName() != null);
        } catch (InvalidPathException e) {
            return Optional.empty();
        }
    }

    /**
     * Adds leading {@code NAME=value} words to {@code known} and returns the rest: a shell sets them for the command that
     * follows.
     */
    private static List<String> assigned(List<String> words, Map<String, String> known) {
        boolean exports = !words.isEmpty() && words.getFirst().equals("export");
        List<String> rest = new ArrayList<>(exports ? words.subList(1, words.size()) : words);
        while (!rest.isEmpty() && ShellWords.isAssignment(rest.getFirst())) {
            known.put(ShellWords.name(rest.getFirst()), ShellWords.value(rest.getFirst()));
            rest.removeFirst();
        }
        return exports ? List.of() : rest;
    }
}
