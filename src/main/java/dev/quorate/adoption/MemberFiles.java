package dev.quorate.adoption;

import dev.quorate.adapter.etcd.Advisories;
import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.model.nodeconfig.ConfigurationReader;
import dev.quorate.model.nodeconfig.FoundSettings;
import dev.quorate.model.nodeconfig.ProcessManager;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.nodeconfig.UnitFile;
import dev.quorate.model.nodeconfig.UnitName;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.EtcdSpec;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.model.spec.SshSpec;
import dev.quorate.model.spec.source.ContainedMembers;
import dev.quorate.model.spec.source.ContainedMembers.Contained;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Creates a cluster file from local files that were written for hosts: a unit, a file with variables or a file with options
 * for each member, or one unit for all of them.
 *
 * @param source one such file, or a directory with them; only a name if {@code text} is present
 */
public record MemberFiles(Path source, Optional<String> text) {

    public MemberFiles(Path source) {
        this(source.toAbsolutePath(), Optional.empty());
    }

    /** Whether {@code text} is the content of such a file. */
    public static boolean isOne(String text) {
        return LocalMemberFiles.isMemberFile(text);
    }

    /** @param wanted the etcd version to run; if empty, the latest release that fits the options of the files best */
    public Adoption adopt(String name, Optional<EtcdVersion> wanted, SshSpec ssh) {
        LocalMemberFiles localFiles =
                text.map(each -> LocalMemberFiles.of(source, each)).orElseGet(() -> LocalMemberFiles.at(source));
        EtcdVersion version = wanted.orElseGet(() -> fitting(localFiles));
        new ContainedRefusal(localFiles, version).check();
        Map<String, FoundMember> found = new LinkedHashMap<>();
        for (WrittenMember written : WrittenMember.all(localFiles, root(), version)) {
            FoundMember member = written.found();
            FoundMember twin = found.putIfAbsent(member.member().name(), member);
            if (twin != null) {
                throw OperatorException.of(
                        ExitCode.INVALID_INPUT,
                        "%s configures the member %s a second time"
                                .formatted(written.file(), member.member().name()),
                        "specify a directory that contains the files of one cluster, with each member only once");
            }
        }
        if (found.isEmpty()) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    "no file in " + source + " configures a member"
                            + WrittenMember.firstFault(localFiles, root(), version)
                                    .map(fault -> ": " + fault)
                                    .orElse(""),
                    "provide a unit that starts etcd, a file with ETCD_ variables, or a YAML file with etcd options");
        }
        return adopt(
                List.copyOf(found.values()), Adoption.ofTemplates(name, List.copyOf(found.values()), version, ssh));
    }

    /**
     * The latest release that has the fewest problems with the files. They do not name a version, but some options exist
     * only in some versions.
     */
    private EtcdVersion fitting(LocalMemberFiles localFiles) {
        return Advisories.known().latest().stream()
                .min(Comparator.comparingInt(version -> faults(localFiles, version)))
                .orElseThrow();
    }

    private int faults(LocalMemberFiles localFiles, EtcdVersion version) {
        return WrittenMember.all(localFiles, root(), version).stream()
                .mapToInt(member -> member.settings().faults().size())
                .sum();
    }

    private Path root() {
        Path parent = source.getParent();
        return Files.isDirectory(source) || parent == null ? source : parent;
    }

    private Adoption adopt(List<FoundMember> found, Adoption adoption) {
        ClusterSpec spec = adoption.spec();
        List<NodeSpec> members = new ArrayList<>(spec.members());
        List<NodeSpec> others = others(found);
        members.addAll(others);
        EtcdSpec etcd = EtcdSpec.DEFAULT;
        Adoption all = new Adoption(
                spec.withMembers(members)
                        .withEtcd(new EtcdSpec(
                                spec.etcd().version(),
                                etcd.source(),
                                spec.etcd().directory(),
                                etcd.owner(),
                                etcd.mode(),
                                etcd.programs())),
                adoption.remarks(),
                others.isEmpty());
        for (NodeSpec other : others) {
            all = all.and(
                    other.name()
                            + ": no file configures this member, so its settings were taken from the files of the other members");
        }
        List<String> unknown = new FoundCertificates(found).unknown();
        return unknown.size() == found.size()
                ? all.and("no certificates were found next to the files, so the default certificate settings are used")
                : all;
    }

    /** The members that only the settings of other members name. */
    private static List<NodeSpec> others(List<FoundMember> found) {
        Map<String, NodeSpec> others = new LinkedHashMap<>();
        for (FoundMember member : found) {
            FoundSettings settings = member.found();
            WrittenMember.entries(settings)
                    .forEach((name, url) -> FoundUrl.parse(url)
                            .ifPresent(parsed -> others.putIfAbsent(name, NodeSpec.of(name, parsed.host()))));
        }
        found.forEach(member -> others.remove(member.member().name()));
        return List.copyOf(others.values());
    }

    /**
     * Refuses members that something other than systemd runs: a plan would install a second etcd next to theirs. The error says
     * what runs them and how to connect to them.
     */
    private record ContainedRefusal(LocalMemberFiles localFiles, EtcdVersion version) {

        private static final int MAX_COUNT = 5;

        /** @throws OperatorException if there is such a member */
        void check() {
            List<Contained> members = new ArrayList<>();
            localFiles.contained().forEach((path, text) -> {
                List<Contained> found = ContainedMembers.read(path.toString(), text, reader());
                if (found.isEmpty()
                        && localFiles.contained().size() == 1
                        && localFiles.units().isEmpty()) {
                    throw OperatorException.of(
                            ExitCode.INVALID_INPUT,
                            path + " does not define a container or a program that starts etcd",
                            "specify the configuration files of the members: units, environment files, option files,"
                                    + " an inventory or a table");
                }
                members.addAll(found);
            });
            localFiles.units().forEach((path, text) -> unit(path, text).ifPresent(members::add));
            if (!members.isEmpty()) {
                throw refuse(members);
            }
        }

        private Optional<Contained> unit(Path path, String text) {
            String name = String.valueOf(path.getFileName()).replaceFirst("\\.service$", "");
            String filled = new UnitName(name, Optional.empty()).fill(text);
            if (UnitFile.parse(filled).keeper().isEmpty()) {
                return Optional.empty();
            }
            FoundSettings settings = reader().read(path.toString(), filled);
            return settings.keeper()
                    .map(keeper ->
                            new Contained(settings.settings().get(Setting.NAME).orElse(name), keeper, settings));
        }

        private ConfigurationReader reader() {
            return new ConfigurationReader(localFiles::copyOf, Optional.of(version));
        }

        private static OperatorException refuse(List<Contained> members) {
            Contained first = members.getFirst();
            String names = members.stream()
                    .map(Contained::name)
                    .distinct()
                    .limit(MAX_COUNT)
                    .collect(Collectors.joining(", "));
            String clients = members.stream()
                    .map(member -> member.settings().settings())
                    .flatMap(settings -> settings.list(Setting.ADVERTISE_CLIENT_URLS).stream())
                    .distinct()
                    .limit(MAX_COUNT)
                    .collect(Collectors.joining(","));
            String withoutHosts =
                    (clients.isEmpty() ? "connect to its endpoints" : "connect to the cluster: connect " + clients)
                            + "; check its files with pki lint --config FILE";
            if (first.keeper() == ProcessManager.KUBELET) {
                return OperatorException.of(
                        ExitCode.INVALID_INPUT,
                        "on %s, etcd is %s, so the cluster file must be created from the nodes"
                                .formatted(names, first.keeper().kind()),
                        "run 'cluster adopt NAME --hosts NODE'; without SSH, " + withoutHosts);
            }
            return OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    "on %s, etcd is %s and is run by %s, so Quorate cannot manage it"
                            .formatted(
                                    names, first.keeper().kind(), first.keeper().word()),
                    withoutHosts);
        }
    }
}
