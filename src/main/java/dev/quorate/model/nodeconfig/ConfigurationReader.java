package dev.quorate.model.nodeconfig;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads the configuration of an etcd in any form: a YAML file, an environment file, flags, or a systemd unit with the files it
 * names.
 *
 * <p>Precedence follows etcd's configuration documentation: with a {@code --config-file} nothing else counts; otherwise a flag
 * takes precedence over a variable.
 */
public final class ConfigurationReader {

    private static final String CONFIG_FILE = "config-file";
    private static final String CONFIG_VARIABLE = "ETCD_CONFIG_FILE";
    private static final Pattern REFERENCE = Pattern.compile("\\$[A-Za-z_]");

    private final Function<Path, Optional<String>> files;
    private final EtcdOptions known;

    /** @param files returns the text of a file that a unit names, or empty if the file does not exist */
    public ConfigurationReader(Function<Path, Optional<String>> files) {
        this(files, Optional.empty());
    }

    /**
     * @param version the version of the etcd that reads the configuration; if it is empty, options of any version are accepted
     */
    public ConfigurationReader(Function<Path, Optional<String>> files, Optional<EtcdVersion> version) {
        this.files = files;
        this.known = new EtcdOptions(version);
    }

    /**
     * Reads the configuration in {@code text}.
     *
     * @param source what the text is called in messages
     * @throws OperatorException if {@code text} is not a valid etcd configuration
     */
    public FoundSettings read(String source, String text) {
        if (UnitFile.isUnit(text)) {
            UnitFile unit = UnitFile.parse(text);
            return unit(
                    source, unit.wrapper().flatMap(files).map(unit::withScript).orElse(unit));
        }
        String first = text.lines()
                .map(String::strip)
                .filter(line -> !line.isEmpty() && !line.startsWith("#") && !line.startsWith(";"))
                .findFirst()
                .orElse("");
        if (first.startsWith("-") && !first.equals("---")) {
            return new FlagReader(known).read(flags(text));
        }
        if (EnvironmentReader.isLine(first)) {
            return new EnvironmentReader(known).read(SystemdVariables.of(text));
        }
        return YamlReader.read(source, text, known);
    }

    /**
     * Like {@link #read}, for a file whose unit is not known. Variables with {@code export}, or with a comment after a value, were
     * written for a shell, and are read as one does.
     */
    public FoundSettings readWithoutUnit(String source, String text) {
        FoundSettings found = read(source, text);
        if (UnitFile.isUnit(text)
                || found.form() != ConfigurationForm.ENVIRONMENT_FILE
                || text.lines().noneMatch(ShellVariables::needsShell)) {
            return found;
        }
        String difference = SystemdVariables.of(text).faults().stream()
                .findFirst()
                .map(fault -> "; the file would not work as an EnvironmentFile=: " + fault)
                .orElse("");
        return new EnvironmentReader(known)
                .read(ShellVariables.of(text.replace("\r\n", "\n")))
                .withFault("the variables in this file were read with shell syntax" + difference);
    }

    /** Accepts one {@code --flag=value} on each line, which is the format quorate writes, or a command line. */
    private static List<String> flags(String text) {
        List<String> lines =
                text.lines().map(String::strip).filter(line -> !line.isEmpty()).toList();
        boolean oneEach = lines.stream().allMatch(line -> line.startsWith("--") && line.indexOf('=') > 0);
        return oneEach ? lines : words(text);
    }

    /** Splits a command line into words as a shell does, without expanding variables. */
    public static List<String> words(String line) {
        return ShellWords.split(line);
    }

    /** The variables that an {@code env_file} of a compose file sets in a container; none if the file does not exist here. */
    public Map<String, String> composeVariables(String file) {
        return LaunchReader.path(file)
                .map(path -> variables(new VariablesFile(path, VariablesFile.Reader.SHELL))
                        .values())
                .orElse(Map.of());
    }

    /** Whether {@code text} looks like variables or options of etcd. Faults in it are reported by {@link #read}. */
    public static boolean isConfiguration(String text) {
        return ConfigurationShape.of(text).fits();
    }

    /** The configuration of the etcd that {@code unit} starts. */
    public FoundSettings unit(String source, UnitFile unit) {
        ConfigurationVariables variables = unit.variables();
        for (Path file : unit.environmentFiles()) {
            variables = variables(new VariablesFile(file, VariablesFile.Reader.SYSTEMD))
                    .over(variables);
        }
        variables = unit.remaining(variables);
        EtcdCommandLine launch = launch(unit.words(variables.values()), variables);
        if (!launch.startsEtcd()) {
            throw launch.keeper()
                    .map(keeper -> elsewhere(source, keeper))
                    .orElseGet(() -> OperatorException.of(
                            ExitCode.INVALID_INPUT,
                            source + " is a unit that does not start etcd",
                            "specify the unit whose ExecStart= starts etcd"));
        }
        FoundSettings found = started(launch, unit.workingDirectory());
        return unit.script().isPresent()
                ? found.withoutFaultsOfComputedValues().withFaults(unit.faults())
                : found.withFaults(unit.faults()).withFaults(unfilled(launch));
    }

    private static List<String> unfilled(EtcdCommandLine launch) {
        return launch.command().stream()
                .filter(word -> REFERENCE.matcher(word).find())
                .map(word ->
                        "systemd does not expand a variable without braces inside a word, so etcd receives " + word)
                .toList();
    }

    private static OperatorException elsewhere(String source, ProcessManager keeper) {
        return OperatorException.of(
                ExitCode.INVALID_INPUT,
                source + " starts " + keeper.kind() + " and does not contain the configuration of etcd",
                "specify the file that defines the container");
    }

    /**
     * The configuration of an etcd that is started by a command line.
     *
     * @param words the command line
     * @param keeper what runs the command line, unless the command line itself starts a container
     */
    public FoundSettings started(List<String> words, Map<String, String> variables, ProcessManager keeper) {
        EtcdCommandLine launch = launch(words, new ConfigurationVariables(variables, List.of()));
        return launch.startsEtcd()
                ? started(launch.inside(launch.keeper().orElse(keeper)))
                : new EnvironmentReader(known)
                        .read(new ConfigurationVariables(variables, List.of()))
                        .keptBy(keeper);
    }

    /** The configuration of an etcd process, from its arguments and its environment. */
    public FoundSettings ofProcess(List<String> arguments, Map<String, String> variables) {
        List<String> command =
                Stream.concat(Stream.of("etcd"), arguments.stream()).toList();
        return started(launch(command, new ConfigurationVariables(variables, List.of())));
    }

    private EtcdCommandLine launch(List<String> words, ConfigurationVariables variables) {
        EtcdCommandLine launch = new LaunchReader(this::variables).read(words, variables.values());
        return launch.after(List.of(), launch.keeper().isPresent() ? List.of() : variables.faults());
    }

    /** A relative name of a configuration file is looked up as it is written. */
    private FoundSettings started(EtcdCommandLine launch) {
        return started(launch, Path.of(""));
    }

    private FoundSettings started(EtcdCommandLine launch, Path workingDirectory) {
        Map<String, String> variables = launch.variables().values();
        FoundSettings environment = new EnvironmentReader(known).read(launch.variables());
        FoundSettings flags = new FlagReader(known)
                .read(launch.command().subList(1, launch.command().size()));
        Optional<Path> yaml = configFile(flags, variables)
                .map(file -> workingDirectory.resolve(file).normalize());
        FoundSettings found = yaml.isPresent()
                ? files.apply(yaml.get())
                        .map(text -> YamlReader.read(yaml.get().toString(), text, known))
                        .orElseGet(() -> missing(yaml.get()))
                : flags.settings().values().isEmpty()
                        ? flags.faultsOver(environment)
                        : flags.over(environment).withRefusals(EnvironmentReader.shadowed(flags, variables));
        return launch.keeper().map(found::keptBy).orElse(found);
    }

    private static Optional<Path> configFile(FoundSettings flags, Map<String, String> variables) {
        return Optional.ofNullable(flags.others().getOrDefault(CONFIG_FILE, variables.get(CONFIG_VARIABLE)))
                .filter(file -> !file.isEmpty())
                .flatMap(LaunchReader::path);
    }

    private ConfigurationVariables variables(VariablesFile file) {
        return files.apply(file.path())
                .map(file.reader()::read)
                .orElseGet(() -> new ConfigurationVariables(Map.of(), List.of(notHere(file.path()))));
    }

    private static FoundSettings missing(Path file) {
        return FoundSettings.none(ConfigurationForm.YAML_FILE).withFaults(List.of(notHere(file)));
    }

    private static String notHere(Path file) {
        return "the unit refers to " + file + ", which was not found";
    }
}
