package dev.quorate.adoption;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.adapter.remote.CommandResult;
import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.adapter.x509.CertificateChain;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.binary.EtcdProgram;
import dev.quorate.cluster.hosts.OtherEtcd;
import dev.quorate.cluster.node.WorkingDirectory;
import dev.quorate.model.nodeconfig.ConfigurationReader;
import dev.quorate.model.nodeconfig.FoundSettings;
import dev.quorate.model.nodeconfig.NodeSettings;
import dev.quorate.model.nodeconfig.ProcessManager;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.nodeconfig.UnitName;
import dev.quorate.model.spec.EtcdSpec;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.model.spec.ServiceSpec;
import dev.quorate.model.spec.file.FileText;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Inspects the etcd of one host. Changes nothing, and reads only the PEM headers of keys.
 *
 * @param version the version of the etcd there
 */
record MemberInspector(Host host, EtcdVersion version) {

    static final List<Setting> CERTIFICATES =
            List.of(Setting.CERT_FILE, Setting.PEER_CERT_FILE, Setting.TRUSTED_CA_FILE, Setting.PEER_TRUSTED_CA_FILE);

    static final List<Path> MANIFESTS =
            List.of(ServiceSpec.STATIC_PODS.file(), Path.of("/etc/kubernetes/etcd.yaml.stopped"));

    static final String LOADED_UNITS = "list-units";

    private static final long LARGEST_SCRIPT = 64 * 1024;

    /** @param unit the unit that starts etcd; searched for if empty */
    FoundMember at(NodeSpec member, Optional<String> unit) throws InterruptedException {
        Optional<FoundUnit> found = starter(unit, Optional.of(member.name()));
        if (found.isEmpty()) {
            return pod(member);
        }
        FoundUnit starter = found.get();
        Optional<FoundSettings> running = runningSettings(starter);
        Optional<String> unmanageable = running.isPresent() ? unexplained(starter, running.get()) : Optional.empty();
        FoundSettings settings = unmanageable.isPresent() ? running.orElseThrow() : settings(starter);
        settings.keeper().ifPresent(keeper -> {
            throw kept(keeper);
        });
        new InstallationSurvey(host)
                .ofSettings(
                        paths(starter, settings, CERTIFICATES),
                        paths(starter, settings, List.of(Setting.KEY_FILE, Setting.PEER_KEY_FILE)),
                        new FoundMember(member, starter, settings, Map.of(), FoundHost.NONE).logDirectory(),
                        () -> surroundings(starter, settings));
        return new FoundMember(
                member,
                starter,
                settings,
                certificates(starter, settings),
                surroundings(starter, settings),
                unmanageable,
                Map.of());
    }

    /** Why the files of {@code unit} do not explain the options of its process; empty if they do. */
    private Optional<String> unexplained(FoundUnit unit, FoundSettings running) {
        if (!unit.parsed().startsEtcd()) {
            return Optional.of("Quorate cannot determine from " + unit.file() + " how etcd is started");
        }
        NodeSettings written = settings(unit).settings();
        List<Setting> different =
                new ArrayList<>(new OptionComparison(version, running.form()).differences(written, running.settings()));
        different.remove(Setting.FORCE_NEW_CLUSTER); // removed from the files after a repair by hand
        if (!written.get(Setting.NAME).equals(running.settings().get(Setting.NAME))) {
            different.addFirst(Setting.NAME);
        }
        return different.isEmpty()
                ? Optional.empty()
                : Optional.of(("the running etcd differs from its files in %s (either a script computes the values, or"
                                + " the files changed after etcd started)")
                        .formatted(OptionComparison.names(different)));
    }

    /** The settings of the process that {@code unit} is running; empty if there is none. */
    Optional<FoundSettings> runningSettings(FoundUnit unit) throws InterruptedException {
        return unit.process().isPresent() ? Optional.of(settings(unit.process().get())) : Optional.empty();
    }

    private FoundSettings settings(EtcdProcess process) throws InterruptedException {
        Map<Path, String> files = new LinkedHashMap<>();
        if (process.configurationFile().isPresent()) {
            Path file = process.configurationFile().get();
            Path onHost = file.isAbsolute()
                    ? file
                    : WorkingDirectory.of(host, process.unit() + ".service")
                            .orElse(Path.of("/"))
                            .resolve(file);
            read(onHost, files);
            Optional.ofNullable(files.get(onHost)).ifPresent(text -> files.put(file, text));
        }
        return reader(files).ofProcess(process.arguments(), process.variables());
    }

    private FoundMember pod(NodeSpec member) throws InterruptedException {
        FoundSettings settings = new PodInspector(host).manifest().content().settings(version);
        FoundUnit none = new FoundUnit(ServiceSpec.STATIC_PODS.name(), ServiceSpec.STATIC_PODS.file(), "");
        return new FoundMember(member, none, settings, certificates(none, settings), surroundings(none, settings));
    }

    /** Asks the program of a unit, or the image of a pod, for its version, which is needed to read its settings. */
    static EtcdVersion version(Host host, Optional<String> unit) throws InterruptedException {
        Optional<FoundUnit> found =
                new MemberInspector(host, EtcdSpec.DEFAULT.version()).starter(unit, Optional.empty());
        if (found.isEmpty()) {
            return new PodInspector(host).version();
        }
        Optional<Path> program = found.get().program();
        Optional<EtcdVersion> version =
                program.isEmpty() ? Optional.empty() : EtcdProgram.versionAt(host, program.get());
        if (version.isEmpty()) {
            new PodInspector(host).refuseOthers();
        }
        return version.orElseThrow(
                () -> program.isPresent()
                        ? OperatorException.of(
                                ExitCode.INVALID_INPUT,
                                "%s on %s does not report an etcd version".formatted(program.get(), host.name()),
                                "install etcd again if %s is missing, damaged or for another CPU; otherwise correct its path in the unit, or name another unit with --unit NAME"
                                        .formatted(program.get()))
                        : OperatorException.of(
                                ExitCode.INVALID_INPUT,
                                "%s.service on %s is not running etcd, and its files do not show how it starts etcd"
                                        .formatted(found.get().name(), host.name()),
                                "check that it has ExecStart under [Service], start the unit (after systemctl unmask, if it is masked) and run this command again, or specify a different unit with --unit NAME"));
    }

    /** The settings that etcd would have if {@code unit} started it now. */
    FoundSettings settings(FoundUnit unit) {
        return reader(unit.files()).unit(unit.name() + ".service on " + host.name(), unit.parsed());
    }

    private ConfigurationReader reader(Map<Path, String> files) {
        return new ConfigurationReader(path -> Optional.ofNullable(files.get(path)), Optional.of(version));
    }

    private FoundHost surroundings(FoundUnit unit, FoundSettings settings) throws InterruptedException {
        List<Path> keys = Stream.concat(
                        paths(unit, settings, List.of(Setting.KEY_FILE, Setting.PEER_KEY_FILE)),
                        paths(unit, settings, List.of(Setting.TRUSTED_CA_FILE, Setting.PEER_TRUSTED_CA_FILE))
                                .flatMap(authority -> FoundHost.defaultKeysOf(authority).stream()))
                .distinct()
                .toList();
        Path directory = unit.program().map(Path::getParent).orElse(Path.of("/usr/bin"));
        return FoundHost.inspect(host, unit.user(), directory, keys);
    }

    private static Stream<Path> paths(FoundUnit unit, FoundSettings settings, List<Setting> options) {
        return options.stream()
                .flatMap(option -> settings.settings().path(option).stream())
                .map(unit::resolve);
    }

    private OperatorException kept(ProcessManager keeper) {
        return OperatorException.of(
                ExitCode.INVALID_INPUT,
                "on %s, etcd is %s and is run by %s, so Quorate cannot manage it"
                        .formatted(host.name(), keeper.kind(), keeper.word()),
                keeper == ProcessManager.SUPERVISORD
                        ? "connect to its endpoints, and use the commands that do not need access to the hosts"
                        : OtherEtcd.Owner.CONTAINER.advice());
    }

    /**
     * Empty if no unit starts etcd itself.
     *
     * @param member the name of the member, to choose among several processes
     */
    private Optional<FoundUnit> starter(Optional<String> named, Optional<String> member) throws InterruptedException {
        Optional<FoundUnit> found = findUnit(named, member);
        return found.isPresent() && found.get().process().isEmpty() && hasOpaqueScript(found.get())
                ? Optional.of(found.get()
                        .withProcess(EtcdProcess.lastOf(host, found.get().name())))
                : found;
    }

    /** Whether only running its script would show which etcd it starts, with which name, data and addresses. */
    private boolean hasOpaqueScript(FoundUnit unit) {
        if (unit.parsed().script().filter(text -> text.startsWith("#!")).isEmpty()
                || unit.parsed().keeper().isPresent()) {
            return false;
        }
        if (!unit.parsed().startsEtcd()
                || unit.program().filter(Path::isAbsolute).isEmpty()) {
            return true;
        }
        NodeSettings written = settings(unit).settings();
        return Stream.of(Setting.NAME, Setting.DATA_DIR, Setting.LISTEN_PEER_URLS, Setting.ADVERTISE_CLIENT_URLS)
                .flatMap(setting -> written.get(setting).stream())
                .anyMatch(value -> value.matches(".*[$`].*"));
    }

    private Optional<FoundUnit> findUnit(Optional<String> named, Optional<String> member) throws InterruptedException {
        if (named.filter(PodInspector::isKubelet).isPresent()) {
            return Optional.empty();
        }
        List<EtcdProcess> processes = EtcdProcess.on(host);
        if (named.isPresent()) {
            return Optional.of(withProcess(unit(named.get()), processes));
        }
        for (EtcdProcess process : processes) {
            if (member.isPresent() && settings(process).member().equals(member)) {
                return Optional.of(withProcess(unit(process.unit()), processes));
            }
        }
        Optional<EtcdProcess> main = processes.stream()
                .min(Comparator.comparing(process -> !process.unit().equals(ServiceSpec.DEFAULT.name())));
        if (main.isEmpty() || !host.files().stats(MANIFESTS).isEmpty()) {
            return unitCalledEtcd().map(unit -> withProcess(unit, processes));
        }
        return Optional.of(withProcess(unit(main.get().unit()), processes));
    }

    static boolean isEnabled(Host host, String unit) throws InterruptedException {
        return host.run(ShellCommand.reads("systemctl", "is-enabled", "--quiet", "--", unit + ".service"))
                .succeeded();
    }

    static FoundUnit withProcess(FoundUnit unit, List<EtcdProcess> processes) {
        return unit.withProcess(processes.stream()
                .filter(process -> process.unit().equals(unit.name()))
                .findFirst());
    }

    /** A unit that is down next to a manifest is left from a package. */
    private Optional<FoundUnit> unitCalledEtcd() throws InterruptedException {
        // systemd has not loaded a unit that is stopped and disabled
        for (String listing : List.of(LOADED_UNITS, "list-unit-files")) {
            Optional<String> unit = firstOf(listing);
            if (unit.isPresent()) {
                boolean left = !host.files().stats(MANIFESTS).isEmpty()
                        && !host.services().status(unit.get()).alive();
                return left ? Optional.empty() : Optional.of(unit(unit.get()));
            }
        }
        return Optional.empty();
    }

    /** list-unit-files fails without a message if nothing matches, and both fail on a host that does not run systemd. */
    private Optional<String> firstOf(String listing) throws InterruptedException {
        CommandResult listed = listUnits(host, listing);
        if (!listed.succeeded()
                && !listed.errorText().isBlank()
                && host.files().stat(Path.of("/run/systemd/system")).isPresent()) {
            listed.orThrow();
        }
        return listed.text()
                .lines()
                .map(String::strip)
                .filter(line -> !line.isEmpty() && !line.contains(" not-found "))
                .sorted(Comparator.comparing((String line) -> !line.contains(" active "))
                        .thenComparing(line -> !line.startsWith("etcd.service")))
                .map(line -> line.substring(0, line.indexOf(' ')))
                .findFirst();
    }

    static CommandResult listUnits(Host host, String listing) throws InterruptedException {
        return host.run(ShellCommand.reads(
                "systemctl", listing, "--type=service", "--all", "--plain", "--no-legend", "--no-pager", "etcd*"));
    }

    /** The unit with the files that it names. */
    FoundUnit unit(String name) throws InterruptedException {
        return withFiles(name, cat(host, name).orThrow().text());
    }

    /** Like {@link #unit}; empty if the host has no such unit. */
    Optional<FoundUnit> unitIfPresent(String name) throws InterruptedException {
        CommandResult result = cat(host, name);
        return result.succeeded() ? Optional.of(withFiles(name, result.text())) : Optional.empty();
    }

    static CommandResult cat(Host host, String name) throws InterruptedException {
        return host.run(ShellCommand.reads("systemctl", "cat", "--no-pager", bare(name) + ".service"));
    }

    static String bare(String unit) {
        return unit.replaceFirst("\\.service$", "");
    }

    private String hostName() throws InterruptedException {
        return host.run(ShellCommand.reads("uname", "-n")).orThrow().text().strip();
    }

    private FoundUnit withFiles(String name, String text) throws InterruptedException {
        FoundUnit unit = FoundUnit.of(bare(name), text, UnitName.asksHost(text) ? hostName() : "");
        new InstallationSurvey(host).ofUnit(unit);
        Map<Path, String> files = new LinkedHashMap<>();
        Optional<Path> wrapper = unit.parsed().wrapper();
        if (wrapper.isPresent()
                && host.files()
                        .stat(wrapper.get())
                        .filter(file -> file.size() <= LARGEST_SCRIPT)
                        .isPresent()) {
            read(wrapper.get(), files);
        }
        unit = unit.withFiles(files);
        for (Path path : unit.parsed().variableFiles()) {
            read(path, files);
        }
        Optional<Path> yaml = unit.withFiles(files).yamlFile();
        if (yaml.isPresent()) {
            read(yaml.get(), files);
        }
        unit = withProgram(unit.withFiles(files));
        return unit.hidesDirectory() ? unit.withDirectory(WorkingDirectory.of(host, unit.name() + ".service")) : unit;
    }

    private FoundUnit withProgram(FoundUnit unit) throws InterruptedException {
        List<Path> searched = unit.searchedPrograms();
        return searched.isEmpty()
                ? unit
                : unit.withProgram(searched.stream()
                        .filter(host.files().stats(searched)::containsKey)
                        .findFirst());
    }

    private void read(Path path, Map<Path, String> files) throws InterruptedException {
        if (host.files().stat(path).isPresent()) {
            files.put(path, FileText.of(host.files().read(path)));
        }
    }

    Map<Path, CertificateChain> certificates(FoundUnit unit, FoundSettings found) throws InterruptedException {
        Map<Path, CertificateChain> certificates = new LinkedHashMap<>();
        for (Path path : paths(unit, found, CERTIFICATES).distinct().toList()) {
            FoundCertificate.chainAt(host, path).ifPresent(certificate -> certificates.put(path, certificate));
        }
        return certificates;
    }
}
