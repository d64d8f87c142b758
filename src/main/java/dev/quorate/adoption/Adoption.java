package dev.quorate.adoption;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.adapter.remote.ReadOnlyHost;
import dev.quorate.adapter.x509.Certificate;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.hosts.ClusterHosts;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.cluster.shared.FoundRecord;
import dev.quorate.cluster.shared.HostRecords;
import dev.quorate.model.nodeconfig.ConfigurationChecks;
import dev.quorate.model.nodeconfig.NodeSettings;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.pki.PkiStore;
import dev.quorate.model.spec.CertificatesSpec;
import dev.quorate.model.spec.ClusterCertificates;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.EtcdSpec;
import dev.quorate.model.spec.FirewallSpec;
import dev.quorate.model.spec.MemberSettings;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.model.spec.ServiceSpec;
import dev.quorate.model.spec.SshSpec;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One cluster specification made from what was found on all hosts.
 *
 * @param remarks what the specification cannot express, and the problems that were found; one sentence each
 * @param complete whether the files of all members were read
 * @param uninspected by address, why the settings of a host are unknown
 * @param read the addresses of the members whose files were read, if it is not complete
 */
public record Adoption(
        ClusterSpec spec, List<String> remarks, boolean complete, Map<String, Failure> uninspected, List<String> read) {

    /** The token that etcd uses if none is set. */
    public static final String DEFAULT_TOKEN = "etcd-cluster";

    public Adoption {
        remarks = List.copyOf(remarks);
    }

    public Adoption(ClusterSpec spec, List<String> remarks, boolean complete) {
        this(spec, remarks, complete, Map.of(), List.of());
    }

    /** The remark about one of the {@code uninspected} hosts. */
    public static String assumed(String address, Failure why) {
        return address + " could not be inspected, so its settings are unknown: " + why.what();
    }

    /** @param members at least one; where they differ, each gets its own settings */
    static Adoption of(String name, List<FoundMember> members, EtcdVersion version, SshSpec ssh) {
        return withRemarks(new MemberDifferences(members).addTo(derive(name, members, version, ssh)), members);
    }

    /** For files from which a new cluster is built: the first member counts, and differences become remarks. */
    static Adoption ofTemplates(String name, List<FoundMember> members, EtcdVersion version, SshSpec ssh) {
        return withRemarks(derive(name, members, version, ssh), members);
    }

    private static ClusterSpec derive(String name, List<FoundMember> members, EtcdVersion version, SshSpec ssh) {
        requireOneKind(members);
        FoundCertificates certificates = new FoundCertificates(members);
        FoundMember first = members.getFirst();
        return new ClusterSpec(
                name,
                first.setting(Setting.INITIAL_CLUSTER_TOKEN).orElse(DEFAULT_TOKEN),
                certificates.named(),
                etcd(members, version),
                new FoundConfiguration(members).spec(),
                first.isPod() ? ServiceSpec.STATIC_PODS : new FoundService(first.unit(), first.host()).spec(),
                certificates.spec(),
                ssh,
                FirewallSpec.NONE,
                Optional.empty());
    }

    private static Adoption withRemarks(ClusterSpec spec, List<FoundMember> members) {
        List<String> remarks = new ArrayList<>(faults(members));
        differences(members, remarks);
        members.forEach(member -> remarks.addAll(inexpressible(spec, member)));
        remarks.addAll(new FoundCertificates(members).remarks());
        return new Adoption(spec, remarks, true);
    }

    /**
     * With the name of the operator's certificate as that of the cluster's client, so that certificates issued here are for the
     * same etcd user. A member's certificate, or a name that cannot be that of a file, changes nothing.
     */
    public Adoption withClient(Certificate client) {
        CertificatesSpec old = spec.certificates();
        return client.subject()
                .commonName()
                .filter(name -> name.matches("[A-Za-z0-9][A-Za-z0-9._-]*") && !name.equals(PkiStore.AUTHORITY))
                .filter(name -> spec.member(name).isEmpty()
                        && new ClusterCertificates(spec)
                                .plan().requests().stream()
                                        .noneMatch(request -> request.name().equals(name)))
                .map(name -> new CertificatesSpec(
                        old.mode(),
                        old.authority(),
                        old.sharedName(),
                        old.names(),
                        List.of(name),
                        old.roles(),
                        old.directory(),
                        old.peerAuthority()))
                .map(certificates -> new Adoption(spec.withCertificates(certificates), remarks, complete))
                .orElse(this);
    }

    /** With members of which only the names and addresses are known. {@link CheckAdoption} compares their hosts before any change. */
    Adoption withUnread(List<NodeSpec> members, Map<String, Failure> reasons) {
        List<String> all = new ArrayList<>(remarks);
        reasons.forEach((address, why) -> all.add(assumed(address, why)));
        return new Adoption(
                spec.withMembers(
                        Stream.concat(spec.members().stream(), members.stream()).toList()),
                all,
                complete && members.isEmpty(),
                reasons,
                spec.members().stream()
                        .map(NodeSpec::address)
                        .filter(_ -> !members.isEmpty())
                        .toList());
    }

    /** With a remark on each of {@code members} that the specification lacks, or has under another name. */
    public Adoption comparedWith(ListedMembers members) {
        return new Adoption(
                spec,
                Stream.concat(remarks.stream(), members.remarks(spec).stream()).toList(),
                complete,
                uninspected,
                read);
    }

    Adoption and(String remark) {
        return new Adoption(
                spec, Stream.concat(remarks.stream(), Stream.of(remark)).toList(), complete, uninspected, read);
    }

    private static void requireOneKind(List<FoundMember> members) {
        List<String> pods = members.stream()
                .filter(FoundMember::isPod)
                .map(found -> found.member().name())
                .toList();
        if (!pods.isEmpty() && pods.size() < members.size()) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    "only some members are static pods: " + String.join(", ", pods),
                    "run all members in the same way, because a cluster file cannot mix them; you can still"
                            + " use 'connect' to read keys and to run 'snapshot save'");
        }
    }

    private static EtcdSpec etcd(List<FoundMember> members, EtcdVersion version) {
        FoundMember first = members.getFirst();
        if (first.isPod()) {
            return EtcdSpec.DEFAULT.withVersion(version).withSource(new EtcdSpec.Source.Present());
        }
        Path program = first.unit().program().orElse(EtcdSpec.DEFAULT.program());
        Path directory = program.isAbsolute() ? program.getParent() : EtcdSpec.DEFAULT.directory();
        List<FoundHost.Program> programs = first.host().programs();
        Optional<FoundHost.Program> server = programs.stream().findFirst();
        return new EtcdSpec(
                version,
                first.host().packages().isEmpty()
                        ? new EtcdSpec.Source.Present()
                        : new EtcdSpec.Source.Package(first.host().packages()),
                directory == null ? EtcdSpec.DEFAULT.directory() : directory,
                server.map(FoundHost.Program::owner).orElse(EtcdSpec.DEFAULT.owner()),
                server.map(FoundHost.Program::mode).orElse(EtcdSpec.DEFAULT.mode()),
                programs.isEmpty()
                        ? List.of("etcd", "etcdctl")
                        : programs.stream()
                                .map(FoundHost.Program::name)
                                .filter(name -> members.stream()
                                        .allMatch(member -> member.host().has(name)))
                                .toList());
    }

    /** The problems of the members. A problem that all members have is reported once. */
    private static List<String> faults(List<FoundMember> members) {
        Map<String, Set<String>> byMeaning = new LinkedHashMap<>();
        for (FoundMember member : members) {
            List<String> faults = new ArrayList<>();
            faults(member, faults);
            String name = member.member().name();
            faults.forEach(fault -> byMeaning
                    .computeIfAbsent(
                            fault.replace(name, "each member")
                                    .replace("http://" + member.member().address() + ":", "http://ADDRESS:"),
                            meaning -> new LinkedHashSet<>())
                    .add(fault));
        }
        return byMeaning.entrySet().stream()
                .flatMap(each -> members.size() > 1 && each.getValue().size() == members.size()
                        ? Stream.of(each.getKey())
                        : each.getValue().stream())
                .toList();
    }

    private static void faults(FoundMember found, List<String> remarks) {
        String name = found.member().name();
        found.found().faults().forEach(fault -> remarks.add(name + ": " + fault));
        found.mistakes()
                .forEach((setting, wrong) ->
                        remarks.add("%s: %s is %s on the host, which cannot work, so the cluster file has %s"
                                .formatted(
                                        name,
                                        setting.flag(),
                                        wrong.isEmpty() ? "not set" : wrong,
                                        found.setting(setting).orElseThrow())));
        if (found.isPod()) {
            return; // the rest is how kubeadm sets up every member
        }
        if (found.unit().user().equals("root")) {
            remarks.add(name + ": etcd runs as root, so a bug in etcd affects the whole host");
        }
        found.host()
                .profiles()
                .forEach(file -> remarks.add(
                        name + ": " + file + " sets ETCDCTL_* variables. Quorate does not manage that file"));
        ConfigurationChecks.of(name, found.found().settings()).forEach(finding -> remarks.add(finding.message()));
    }

    /** Adds a remark for each member whose options differ from those of the first, apart from its own names and paths. */
    private static void differences(List<FoundMember> members, List<String> remarks) {
        FoundMember first = members.getFirst();
        for (FoundMember other : members.subList(1, members.size())) {
            Set<Setting> all = new HashSet<>(first.found().settings().values().keySet());
            all.addAll(other.found().settings().values().keySet());
            String different = Setting.all().stream()
                    .filter(all::contains)
                    .filter(FoundConfiguration::isOption)
                    .filter(setting -> !first.setting(setting).equals(other.setting(setting)))
                    .map(Setting::flag)
                    .collect(Collectors.joining(", "));
            if (!different.isEmpty()) {
                remarks.add(other.member().name() + " differs from "
                        + first.member().name() + " in " + different);
            }
        }
    }

    /** A remark for each URL or path of a member that would change if it were configured from {@code spec}. */
    private static List<String> inexpressible(ClusterSpec spec, FoundMember found) {
        NodeSettings written =
                new MemberSettings(spec).of(spec.member(found.member().name()).orElseThrow(), MemberSettings.State.NEW);
        List<String> remarks = new ArrayList<>();
        for (Setting setting : List.of(
                Setting.DATA_DIR,
                Setting.LISTEN_CLIENT_URLS,
                Setting.ADVERTISE_CLIENT_URLS,
                Setting.INITIAL_ADVERTISE_PEER_URLS,
                Setting.PEER_TRUSTED_CA_FILE)) {
            written.get(setting)
                    .ifPresent(wanted -> found.options()
                            .get(setting)
                            .filter(now -> !setting.meaning(now).equals(setting.meaning(wanted)))
                            .ifPresent(now -> remarks.add("%s: %s is %s, but the cluster file would set it to %s"
                                    .formatted(found.member().name(), setting.flag(), now, wanted))));
        }
        return remarks;
    }

    /** Whether no host has an etcd that runs, so that this serves a diagnosis, but must not become a cluster file. */
    public boolean isGuess() {
        return spec.members().stream().map(NodeSpec::sshHost).allMatch(uninspected::containsKey);
    }

    /** The same cluster under another name. */
    public Adoption named(String name) {
        return new Adoption(spec.named(name), remarks, complete, uninspected, read);
    }

    /** Reads the record that changes have left on the hosts that were inspected. */
    public Optional<FoundRecord> sharedRecord(ClusterHosts connections) throws InterruptedException {
        try (ClusterHosts.Hosts open = connections.open(spec)) {
            return FoundRecord.of(
                    spec,
                    HostRecords.read(
                            spec,
                            spec.members().stream()
                                    .filter(member -> Stream.of(member.sshHost(), member.address(), member.name())
                                            .noneMatch(uninspected::containsKey))
                                    .map(member -> new NodeLayout(
                                            spec,
                                            member,
                                            new ReadOnlyHost(open.of(member)),
                                            MemberSettings.State.EXISTING,
                                            true))
                                    .toList()));
        }
    }
}
