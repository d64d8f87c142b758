package dev.quorate.adoption;

import dev.quorate.adapter.x509.Certificate;
import dev.quorate.adapter.x509.CertificateChain;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.model.nodeconfig.ConfigurationForm;
import dev.quorate.model.nodeconfig.FoundSettings;
import dev.quorate.model.nodeconfig.NodeSettings;
import dev.quorate.model.nodeconfig.ProcessManager;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.model.spec.PortSettings;
import dev.quorate.model.spec.TlsMode;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A member as it was found on its host.
 *
 * @param member its name, its address and how to reach its host
 * @param certificates the certificates that could be read, by path
 * @param mistakes the values on its host of the settings that {@code found} has corrected; empty for one that is not set
 * @param unmanageable why its files must not be changed; empty if they explain how it runs
 */
record FoundMember(
        NodeSpec member,
        FoundUnit unit,
        FoundSettings found,
        Map<Path, CertificateChain> certificates,
        FoundHost host,
        Optional<String> unmanageable,
        Map<Setting, String> mistakes) {

    FoundMember {
        certificates = Map.copyOf(certificates);
    }

    FoundMember(
            NodeSpec member,
            FoundUnit unit,
            FoundSettings found,
            Map<Path, CertificateChain> certificates,
            FoundHost host) {
        this(member, unit, found, certificates, host, Optional.empty(), Map.of());
    }

    FoundMember as(NodeSpec other) {
        return new FoundMember(other, unit, found, certificates, host, unmanageable, mistakes);
    }

    /** With the {@code right} values, which can also give it another address. */
    FoundMember corrected(Map<Setting, String> right, NodeSpec reached) {
        Map<Setting, String> wrong = new TreeMap<>();
        right.keySet().forEach(setting -> wrong.put(setting, setting(setting).orElse("")));
        var settings = new FoundSettings(
                found.form(), found.settings().withAll(right), found.others(), List.of(), Set.of(), found.keeper());
        NodeSpec named = NodeSpec.of(member.name(), reached.address()).withSsh(reached.ssh());
        return new FoundMember(named, unit, settings, certificates, host, unmanageable, wrong).placed();
    }

    boolean isPod() {
        return found.keeper().equals(Optional.of(ProcessManager.KUBELET));
    }

    Optional<String> setting(Setting setting) {
        return found.settings().get(setting).filter(value -> !value.isEmpty());
    }

    Optional<Path> path(Setting setting) {
        return setting(setting).flatMap(any -> found.settings().path(setting)).map(unit::resolve);
    }

    Optional<Certificate> certificate(Setting setting) {
        return chain(setting).map(CertificateChain::leaf);
    }

    /** The certificates in the file that a setting names. */
    Optional<CertificateChain> chain(Setting setting) {
        return path(setting).map(certificates::get);
    }

    /** The values of a setting that is a list. */
    List<String> list(Setting setting) {
        return found.settings().list(setting);
    }

    /** The URLs of a setting. */
    List<FoundUrl> urls(Setting setting) {
        return list(setting).stream()
                .map(FoundUrl::parse)
                .flatMap(Optional::stream)
                .toList();
    }

    /** This member with the address it listens on, if the member list has only a name, and with the names it advertises. */
    FoundMember placed() {
        List<String> names = Stream.of(Setting.INITIAL_ADVERTISE_PEER_URLS, Setting.ADVERTISE_CLIENT_URLS)
                .flatMap(setting -> urls(setting).stream())
                .filter(url -> !url.isAddress() && url.host().matches("[\\w.-]+"))
                .map(FoundUrl::host)
                .distinct()
                .toList();
        String address = address();
        Optional<String> way = member.host().or(() -> Optional.of(member.address()));
        NodeSpec placed = new NodeSpec(
                member.name(),
                address,
                way.filter(host -> !host.equals(address)),
                names.stream().filter(name -> !name.equals(address)).toList(),
                List.of(),
                member.zone(),
                member.ssh());
        return as(placed);
    }

    private String address() {
        return Stream.of(Setting.LISTEN_PEER_URLS, Setting.INITIAL_ADVERTISE_PEER_URLS, Setting.LISTEN_CLIENT_URLS)
                .flatMap(setting -> urls(setting).stream())
                .filter(url -> url.isAddress() && !url.everywhere() && !url.loopback())
                .map(FoundUrl::host)
                .findFirst()
                .orElse(member.address());
    }

    TlsMode clientTls() {
        return tls(PortSettings.CLIENTS, Setting.ADVERTISE_CLIENT_URLS, Setting.LISTEN_CLIENT_URLS);
    }

    TlsMode peerTls() {
        return tls(PortSettings.PEERS, Setting.INITIAL_ADVERTISE_PEER_URLS, Setting.LISTEN_PEER_URLS);
    }

    /** As in etcd, the scheme decides whether TLS is used, a certificate overrides auto-tls, and a trusted CA is enough to require certificates. */
    private TlsMode tls(PortSettings port, Setting advertised, Setting listening) {
        if (mainUrl(advertised)
                .or(() -> mainUrl(listening))
                .filter(FoundUrl::encrypted)
                .isEmpty()) {
            return TlsMode.NONE;
        }
        if (setting(port.certificate()).isEmpty()) {
            return isOn(port.auto()) ? TlsMode.AUTO : TlsMode.MUTUAL;
        }
        return setting(port.authority()).isPresent() || isOn(port.verifies()) ? TlsMode.MUTUAL : TlsMode.SERVER_ONLY;
    }

    boolean isOn(Setting setting) {
        return setting(setting).filter("true"::equals).isPresent();
    }

    /** The first URL of a setting that other hosts can reach, else its first. URLs with TLS come before those without. */
    Optional<FoundUrl> mainUrl(Setting setting) {
        return urls(setting).stream()
                .min(Comparator.comparing(FoundUrl::loopback).thenComparing(url -> !url.encrypted()));
    }

    /** Its data directory. etcd's default is {@code NAME.etcd} in the working directory. */
    Path dataDirectory() {
        return options().path(Setting.DATA_DIR).orElseThrow();
    }

    Path logDirectory() {
        return path(Setting.WAL_DIR).orElse(dataDirectory().resolve("member/wal"));
    }

    /** Its options, with the data directory filled in and with absolute paths. */
    NodeSettings options() {
        NodeSettings written = found.settings();
        // In a copy of a unit, the name may still have a specifier.
        return unit.resolve(
                written.get(Setting.DATA_DIR).isPresent()
                        ? written
                        : written.with(
                                Setting.DATA_DIR,
                                written.get(Setting.NAME)
                                                .filter(name -> !name.matches(".*[%$].*"))
                                                .orElse(member.name())
                                        + ".etcd"));
    }

    /** Refuses if its name or data directory is written, but ignored. Its data would seem lost, and a restore would go to the wrong place. */
    void requireIdentity(String host) {
        requireUnquoted();
        Stream.of(Setting.NAME, Setting.DATA_DIR)
                .filter(setting -> found.settings().get(setting).isEmpty())
                .forEach(setting -> {
                    unit.requireNotIgnored(setting, host);
                    requireReadable(setting, host);
                });
    }

    private void requireUnquoted() {
        String quoted = found.settings().values().entrySet().stream()
                .filter(each -> each.getValue().matches("[\"'“‘].*[\"'”’]"))
                .map(each -> each.getKey().flag())
                .collect(Collectors.joining(", "));
        if (quoted.matches(".*(name|-dir|-urls).*")) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    "on %s, etcd receives quotes as part of %s".formatted(member.address(), quoted),
                    "remove the quotes from these values in %s or the files that it reads, run systemctl daemon-reload, and restart etcd"
                            .formatted(unit.file()));
        }
    }

    /** A stray word or an open quote hides all that follows it. */
    private void requireReadable(Setting setting, String host) {
        if (found.form() != ConfigurationForm.YAML_FILE && unit.writes(setting)) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    "on %s, %s is written in %s or a file that it reads, but does not reach etcd%s"
                            .formatted(
                                    host,
                                    setting.flag(),
                                    unit.file(),
                                    found.worstFaults().stream()
                                            .map("; "::concat)
                                            .collect(Collectors.joining())),
                    "check the lines up to that setting for an open quote, a space in a value, a flag without its value or \"=\", or a typographic dash or quote; then run systemctl daemon-reload, and restart etcd");
        }
    }

    /** Refuses a name that no cluster file can have, while its place is still known. */
    FoundMember requireValidName() {
        if (member.name().startsWith("--")) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    "on %s, --name has no value, as when a variable is empty, so etcd takes the next flag for its name"
                            .formatted(member.address()),
                    "give --name the member's name from initial-cluster in %s, run systemctl daemon-reload, and restart etcd"
                            .formatted(unit.file()));
        }
        if (!NodeSpec.isValidName(member.name())) {
            requireUnquoted();
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    "on %s, etcd's name is \"%s\", which Quorate cannot use".formatted(member.address(), member.name()),
                    "if a script or systemd computes the name, start etcd first; otherwise use only letters, digits, '.', '_' and '-' for it in %s or the files that it reads, use the same name in initial-cluster, and restart etcd"
                            .formatted(unit.file()));
        }
        return this;
    }
}
