package dev.quorate.change.adoption;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.adapter.x509.CertificateChain;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.change.binary.EtcdProgram;
import dev.quorate.change.step.host.OtherEtcd;
import dev.quorate.model.nodeconfig.ConfigurationReader;
import dev.quorate.model.nodeconfig.FoundSettings;
import dev.quorate.model.nodeconfig.Keeper;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.nodeconfig.UnitFile;
import dev.quorate.model.nodeconfig.UnitName;
import dev.quorate.model.spec.EtcdSpec;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.model.spec.ServiceSpec;
import dev.quorate.model.spec.file.FileText;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Inspects the etcd of one host. Changes nothing, and reads only the PEM headers of keys. */
final class MemberInspector {

    private static final List<Setting> CERTIFICATES =
            List.of(Setting.CERT_FILE, Setting.PEER_CERT_FILE, Setting.TRUSTED_CA_FILE, Setting.PEER_TRUSTED_CA_FILE);

    private static final List<Path> MANIFESTS =
            List.of(ServiceSpec.STATIC_PODS.file(), Path.of("/etc/kubernetes/etcd.yaml.stopped"));

    private final Host host;
    private final EtcdVersion version;

    /** @param version the version of the etcd there */
    MemberInspector(Host host, EtcdVersion version) {
        this.host = host;
        this.version = version;
    }

    /** @param unit the unit that starts etcd; searched for if empty */
    FoundMember at(NodeSpec member, Optional<String> unit) throws InterruptedException {
        Optional<FoundUnit> found = starter(unit);
        if (found.isEmpty()) {
            return pod(member);
        }
        FoundSettings settings = settings(found.get());
        settings.keeper().ifPresent(keeper -> {
            throw kept(keeper);
        });
        return new FoundMember(
                member, found.get(), settings, certificates(settings), surroundings(found.get(), settings));
    }

    private FoundMember pod(NodeSpec member) throws InterruptedException {
        FoundSettings settings = new PodInspector(host).manifest().content().settings(version);
        FoundUnit none = new FoundUnit(ServiceSpec.STATIC_PODS.name(), ServiceSpec.STATIC_PODS.file(), "");
        return new FoundMember(member, none, settings, certificates(settings), surroundings(none, settings));
    }

    /** Asks the program of a unit, or the image of a pod, for its version, which is needed to read its settings. */
    static EtcdVersion version(Host host, Optional<String> unit) throws InterruptedException {
        Optional<FoundUnit> found = new MemberInspector(host, EtcdSpec.DEFAULT.version()).starter(unit);
        if (found.isEmpty()) {
            return new PodInspector(host).version();
        }
        Optional<Path> program = found.get().program();
        Optional<EtcdVersion> version =
                program.isEmpty() ? Optional.empty() : EtcdProgram.versionAt(host, program.get());
        if (version.isEmpty()) {
            new PodInspector(host).refuseOthers();
        }
        return version.orElseThrow(() -> OperatorException.of(
                ExitCode.INVALID_INPUT,
                "%s on %s is not an etcd that runs"
                        .formatted(
                                program.map(Path::toString).orElse(found.get().name()), host.name()),
                "name the unit that starts etcd: --unit NAME"));
    }

    /** The effective settings of the etcd that {@code unit} starts. */
    FoundSettings settings(FoundUnit unit) throws InterruptedException {
        Map<Path, String> files = configurationFiles(unit);
        ConfigurationReader reader =
                new ConfigurationReader(path -> Optional.ofNullable(files.get(path)), Optional.of(version));
        return reader.read(unit.name() + ".service on " + host.name(), unit.text());
    }

    private FoundHost surroundings(FoundUnit unit, FoundSettings settings) throws InterruptedException {
        List<Path> keys = Stream.of(Setting.KEY_FILE, Setting.PEER_KEY_FILE)
                .flatMap(setting -> settings.settings().path(setting).stream())
                .distinct()
                .toList();
        Path directory = unit.program().map(Path::getParent).orElse(Path.of("/usr/bin"));
        return FoundHost.look(host, unit.user(), directory, keys);
    }

    private OperatorException kept(Keeper keeper) {
        return OperatorException.of(
                ExitCode.INVALID_INPUT,
                "the etcd on %s is %s: %s runs it, so quorate does not manage it"
                        .formatted(host.name(), keeper.kind(), keeper.word()),
                keeper == Keeper.SUPERVISORD
                        ? "connect to its endpoints and use all that needs no hosts"
                        : OtherEtcd.Owner.CONTAINER.advice());
    }

    /** Empty if no unit starts etcd itself. A unit that is down next to a manifest is left from a package. */
    private Optional<FoundUnit> starter(Optional<String> named) throws InterruptedException {
        if (named.isPresent()) {
            return PodInspector.isKubelet(named.get()) ? Optional.empty() : Optional.of(unit(named.get()));
        }
        // systemd has not loaded a unit that is stopped and disabled
        for (String listing : List.of("list-units", "list-unit-files")) {
            Optional<String> unit = firstOf(listing);
            if (unit.isPresent()) {
                boolean left = !host.files().stats(MANIFESTS).isEmpty()
                        && !host.services().status(unit.get()).alive();
                return left ? Optional.empty() : Optional.of(unit(unit.get()));
            }
        }
        return Optional.empty();
    }

    /** The status is not checked: list-unit-files fails if nothing matches. */
    private Optional<String> firstOf(String listing) throws InterruptedException {
        return host.run(ShellCommand.reads(
                        "systemctl",
                        listing,
                        "--type=service",
                        "--all",
                        "--plain",
                        "--no-legend",
                        "--no-pager",
                        "etcd*"))
                .text()
                .lines()
                .map(String::strip)
                .filter(line -> !line.isEmpty() && !line.contains(" not-found "))
                .sorted(Comparator.comparing((String line) -> !line.contains(" active "))
                        .thenComparing(line -> !line.startsWith("etcd.service")))
                .map(line -> line.substring(0, line.indexOf(' ')))
                .findFirst();
    }

    FoundUnit unit(String name) throws InterruptedException {
        String bare = name.endsWith(".service") ? name.substring(0, name.length() - ".service".length()) : name;
        String text = host.run(ShellCommand.reads("systemctl", "cat", "--no-pager", bare + ".service"))
                .orThrow()
                .text();
        return FoundUnit.of(bare, text, UnitName.asksHost(text) ? hostName() : "");
    }

    private String hostName() throws InterruptedException {
        return host.run(ShellCommand.reads("uname", "-n")).orThrow().text().strip();
    }

    private Map<Path, String> configurationFiles(FoundUnit unit) throws InterruptedException {
        Map<Path, String> files = new LinkedHashMap<>();
        UnitFile parsed = unit.parsed();
        for (Path path : parsed.variableFiles()) {
            read(path, files);
        }
        Optional<String> configuration = unit.flag("config-file")
                .or(() -> Optional.ofNullable(parsed.environment().get("ETCD_CONFIG_FILE")));
        if (configuration.isPresent()) {
            read(Path.of(configuration.get()), files);
        }
        return files;
    }

    private void read(Path path, Map<Path, String> files) throws InterruptedException {
        if (host.files().stat(path).isPresent()) {
            files.put(path, FileText.of(host.files().read(path)));
        }
    }

    private Map<Path, CertificateChain> certificates(FoundSettings found) throws InterruptedException {
        Map<Path, CertificateChain> certificates = new LinkedHashMap<>();
        for (Setting setting : CERTIFICATES) {
            Optional<Path> path = found.settings().path(setting);
            if (path.isPresent()) {
                FoundCertificate.chainAt(host, path.get())
                        .ifPresent(certificate -> certificates.put(path.get(), certificate));
            }
        }
        return certificates;
    }
}
