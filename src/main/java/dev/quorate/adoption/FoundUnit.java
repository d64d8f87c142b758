package dev.quorate.adoption;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.model.nodeconfig.ConfigurationForm;
import dev.quorate.model.nodeconfig.ConfigurationReader;
import dev.quorate.model.nodeconfig.DropIns;
import dev.quorate.model.nodeconfig.NodeSettings;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.nodeconfig.UnitFile;
import dev.quorate.model.nodeconfig.UnitName;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The unit that starts a member. That of a static pod has no text.
 *
 * @param name without {@code .service}
 * @param file the unit file itself, not its drop-ins
 * @param text the text of the unit and its drop-ins
 * @param files the text of the wrapper script and of the configuration files, as far as they have been read
 * @param process the etcd that the unit is running, if it has been looked for; or its last one, if its files do not describe that
 * @param directory the working directory of etcd, if the host was asked for it
 * @param onPath the program that a bare name stands for, if it was found
 */
record FoundUnit(
        String name,
        Path file,
        String text,
        Map<Path, String> files,
        Optional<EtcdProcess> process,
        Optional<Path> directory,
        Optional<Path> onPath) {

    /** What {@code systemctl cat} writes above each file. */
    private static final Pattern HEADING = Pattern.compile("(?m)^# (/\\S+)$");

    private static final Pattern VARIABLE = Pattern.compile("(?m)^\\s*(export\\s+)?ETCD_\\w+=");

    private static final Pattern CHANGE_OF_DIRECTORY = Pattern.compile("\\b(cd|pushd)\\s|--chdir");

    private static final Pattern PATH = Pattern.compile("(?m)^[ \\t]*(?:export +)?PATH=[\"']?([^\\s\"';]+)");
    private static final String SYSTEMD_PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

    FoundUnit {
        files = Map.copyOf(files);
    }

    FoundUnit(String name, Path file, String text) {
        this(name, file, text, Map.of(), Optional.empty(), Optional.empty(), Optional.empty());
    }

    /** @param hostName the value for specifiers such as {@code %H}; empty if it is not known */
    static FoundUnit of(String name, String text, String hostName) {
        return of(name, new UnitName(name, Optional.of(hostName).filter(host -> !host.isEmpty())).fill(text));
    }

    private static FoundUnit of(String name, String text) {
        Matcher heading = HEADING.matcher(text);
        Path file = heading.find() ? Path.of(heading.group(1)) : Path.of("/etc/systemd/system", name + ".service");
        String owners = Arrays.stream(text.split("(?m)^(?=# /\\S+$)"))
                .filter(part -> part.lines()
                        .limit(1)
                        .noneMatch(line -> HEADING.matcher(line).matches() && DropIns.isOwn(line)))
                .collect(Collectors.joining());
        return new FoundUnit(name, file, owners);
    }

    UnitFile parsed() {
        UnitFile unit = UnitFile.parse(text);
        return unit.wrapper().map(files::get).map(unit::withScript).orElse(unit);
    }

    FoundUnit withFiles(Map<Path, String> texts) {
        return new FoundUnit(name, file, text, texts, process, directory, onPath);
    }

    FoundUnit withProcess(Optional<EtcdProcess> running) {
        return new FoundUnit(name, file, text, files, running, directory, onPath);
    }

    FoundUnit withDirectory(Optional<Path> workingDirectory) {
        return new FoundUnit(name, file, text, files, process, workingDirectory, onPath);
    }

    FoundUnit withProgram(Optional<Path> program) {
        return new FoundUnit(name, file, text, files, process, directory, program);
    }

    /** Where its program is searched for, in order; empty unless it is called by its bare name. */
    List<Path> searchedPrograms() {
        UnitFile unit = parsed();
        if (!unit.startsEtcd() || unit.command().getFirst().contains("/")) {
            return List.of();
        }
        String search = unit.environment().getOrDefault("PATH", SYSTEMD_PATH);
        Matcher assigned = PATH.matcher(Stream.concat(
                        unit.variableFiles().stream().map(path -> files.getOrDefault(path, "")), unit.script().stream())
                .collect(Collectors.joining("\n")));
        while (assigned.find()) {
            search = assigned.group(1).replaceFirst("\\$\\{?PATH}?", Matcher.quoteReplacement(search));
        }
        return Arrays.stream(search.split(":"))
                .filter(entry -> entry.matches("/[\\w/.+@-]*"))
                .map(entry -> Path.of(entry, "etcd"))
                .distinct()
                .toList();
    }

    /** For a {@code setting} that etcd does not get: refuses if systemd ignores its line, or if its file is missing. */
    void requireNotIgnored(Setting setting, String host) {
        if (ignoredFlags().contains("--" + setting.flag())) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    "%s on %s does not pass --%s to etcd, because a line before it does not end in a single backslash"
                            .formatted(file, host, setting.flag()),
                    "end each line of ExecStart but the last with one backslash, run systemctl daemon-reload, and restart etcd");
        }
        Optional<Path> missing = yamlFile().filter(path -> !files.containsKey(path));
        if (missing.isPresent()) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    "%s on %s gives etcd the configuration file %s, which does not exist"
                            .formatted(file, host, missing.get()),
                    "restore that file or correct its path, and restart etcd");
        }
        for (Path variables : parsed().variableFiles()) {
            requireVariable(variables, setting, host);
        }
    }

    private void requireVariable(Path variables, Setting setting, String host) {
        if (files.getOrDefault(variables, "").lines().anyMatch(line -> line.startsWith(setting.flag() + ": "))) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    "%s on %s is written in YAML, but the unit reads it as a file of variables"
                            .formatted(variables, host),
                    "pass it to etcd with --config-file instead, run systemctl daemon-reload, and restart etcd");
        }
        if (files.getOrDefault(variables, "")
                .lines()
                .anyMatch(line -> line.matches("\\s*export\\s+" + setting.variable() + "=.+"))) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    "%s on %s does not pass %s to etcd, because systemd ignores lines that begin with \"export\""
                            .formatted(variables, host, setting.variable()),
                    "remove \"export\" from each line of that file, and restart etcd");
        }
    }

    /** Whether its command or one of its environment files gives {@code setting} a value. */
    boolean writes(Setting setting) {
        UnitFile unit = parsed();
        return unit.command().stream().anyMatch(word -> word.matches("\\p{Pd}+" + setting.flag() + "(=[^$]+)?"))
                || unit.environmentFiles().stream()
                        .flatMap(path -> files.getOrDefault(path, "").lines())
                        .anyMatch(line -> line.matches(setting.variable() + "=[\"']?[\\w/].*"));
    }

    /** The words of the lines that begin with a flag, but continue no other. */
    private List<String> ignoredFlags() {
        return text.replaceAll("(?m)^[ \\t]*[#;].*\\R", "")
                .replace("\\\\", "")
                .replaceAll("\\\\\\R", " ")
                .lines()
                .map(String::strip)
                .filter(line -> line.startsWith("--"))
                .flatMap(line -> Arrays.stream(line.split("[=\\s]+")))
                .toList();
    }

    /** The YAML file that etcd is started with, if any. A file of variables can name it too. */
    Optional<Path> yamlFile() {
        UnitFile unit = parsed();
        List<Path> named = new ArrayList<>();
        var reader = new ConfigurationReader(path -> {
            named.add(path);
            return unit.variableFiles().contains(path) ? Optional.ofNullable(files.get(path)) : Optional.empty();
        });
        try {
            return reader.unit(name, unit).form() == ConfigurationForm.YAML_FILE
                    ? Optional.of(named.getLast())
                    : Optional.empty();
        } catch (OperatorException _) {
            return Optional.empty(); // it starts no etcd, which is reported when its settings are read
        }
    }

    /** The file of variables with the most options of etcd; empty if no file that was read has any. */
    Optional<Path> variablesFile() {
        return parsed().variableFiles().stream()
                .filter(path -> optionCount(path) > 0)
                .max(Comparator.comparingLong(this::optionCount));
    }

    private long optionCount(Path path) {
        return VARIABLE.matcher(files.getOrDefault(path, "")).results().count();
    }

    /** The program that it starts, if any. */
    Optional<Path> program() {
        Optional<Path> named = parsed().command().stream().findFirst().map(Path::of);
        boolean plain = named.filter(
                        path -> path.isAbsolute() && !path.toString().contains("$"))
                .isPresent();
        return plain
                ? named
                : process.map(EtcdProcess::program).or(() -> onPath).or(() -> named);
    }

    /** Whether only the host knows the working directory: the unit has no plain path for it, or a script changes it. */
    boolean hidesDirectory() {
        return service("WorkingDirectory")
                        .filter(path -> !path.matches("/[^%]*"))
                        .isPresent()
                || CHANGE_OF_DIRECTORY.matcher(text).find()
                || parsed().wrapper()
                        .map(files::get)
                        .filter(CHANGE_OF_DIRECTORY.asPredicate())
                        .isPresent();
    }

    /** {@code path} as etcd sees it from its working directory. */
    Path resolve(Path path) {
        return workingDirectory().resolve(path).normalize();
    }

    /** {@code settings} with the data directory filled in, and with absolute paths. */
    NodeSettings resolve(NodeSettings settings) {
        return settings.resolvedIn(workingDirectory());
    }

    private Path workingDirectory() {
        return directory.orElseGet(() -> parsed().workingDirectory());
    }

    /** The user it runs as. */
    String user() {
        return service("User").orElse("root");
    }

    /** A setting of {@code [Service]}. */
    Optional<String> service(String option) {
        return Optional.ofNullable(parsed().options().get(option)).filter(value -> !value.isEmpty());
    }

    /** The last value of a setting anywhere in the unit. */
    Optional<String> any(String option) {
        List<String> values = values(option);
        return values.isEmpty()
                ? Optional.empty()
                : Optional.of(values.getLast()).filter(value -> !value.isEmpty());
    }

    /** The words of a setting that may be given several times; an empty value clears those before it. */
    List<String> words(String option) {
        List<String> words = new ArrayList<>();
        for (String value : values(option)) {
            if (value.isEmpty()) {
                words.clear();
            } else {
                words.addAll(Arrays.asList(value.split("\\s+")));
            }
        }
        return words;
    }

    private List<String> values(String option) {
        return Pattern.compile("(?m)^" + option + "[ \\t]*=[ \\t]*(.*?)[ \\t]*$")
                .matcher(text)
                .results()
                .map(found -> found.group(1))
                .toList();
    }

    /** The value of a flag of its command, in either spelling. */
    Optional<String> flag(String name) {
        return flag(parsed().command(), name);
    }

    static Optional<String> flag(List<String> command, String name) {
        for (int index = 0; index < command.size(); index++) {
            String word = command.get(index);
            if (word.startsWith("--" + name + "=")) {
                return Optional.of(word.substring(name.length() + 3));
            }
            if (word.equals("--" + name) && index + 1 < command.size()) {
                return Optional.of(command.get(index + 1));
            }
        }
        return Optional.empty();
    }
}
