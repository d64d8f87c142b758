package dev.quorate.cluster.node;

import dev.quorate.adapter.remote.FileAccess;
import dev.quorate.adapter.remote.FileAccess.Owner;
import dev.quorate.adapter.remote.Host;
import dev.quorate.base.failure.Interruption;
import dev.quorate.cluster.binary.InstalledEtcd;
import dev.quorate.cluster.firewall.Firewall;
import dev.quorate.cluster.firewall.FirewallRule;
import dev.quorate.model.nodeconfig.ConfigurationForm;
import dev.quorate.model.nodeconfig.NodeSettings;
import dev.quorate.model.nodeconfig.RenderedFile;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.pki.PkiStore;
import dev.quorate.model.spec.CertificateFile;
import dev.quorate.model.spec.ClusterAuthority;
import dev.quorate.model.spec.ClusterCertificates;
import dev.quorate.model.spec.ClusterCertificates.Pair;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.ConfigurationSpec;
import dev.quorate.model.spec.ConfigurationSpec.Form;
import dev.quorate.model.spec.MemberSettings;
import dev.quorate.model.spec.MemberSettings.State;
import dev.quorate.model.spec.MemberUrls;
import dev.quorate.model.spec.MemberVariables;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.model.spec.ProfileSpec;
import dev.quorate.model.spec.TlsMode;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Where all files of a member are on its host, according to the cluster file.
 *
 * @param state whether the member starts a new cluster or joins an existing one
 * @param joined whether the cluster already relies on its data
 * @param initialCluster the members as the cluster itself reports them to a joining one; empty to use those of the cluster
 *     file
 * @param former where the member was when its host matched the cluster file last; empty if that is not known
 * @param unverified the cluster as adoption described it, if that was never compared with all hosts
 * @param adopted whether somebody else installed it, so that each of its existing files is an {@code AdoptedFile}
 * @param workingDirectory of its etcd; only known if the cluster file has a relative path
 */
public record NodeLayout(
        ClusterSpec spec,
        NodeSpec member,
        Host host,
        State state,
        boolean joined,
        Optional<String> initialCluster,
        Optional<Node> former,
        Optional<ClusterSpec> unverified,
        boolean adopted,
        Optional<Path> workingDirectory) {

    /** etcd allocates 64 MB for each file of its write-ahead log, and prepares the next one in advance. */
    public static final int MEGABYTES_OF_DATA = 256;

    private static final int GROUP_READS = 0640;

    /** @param spec as in the cluster file, with the paths of a host whose root is {@code /} */
    public NodeLayout(ClusterSpec spec, NodeSpec member, Host host, State state, boolean joined) {
        this(
                spec.on(member).below(host.root()),
                member,
                host,
                state,
                joined,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                false,
                WorkingDirectory.ifNeeded(spec, member, host));
    }

    /** The name of the member. */
    public String name() {
        return member.name();
    }

    /** Whether the member joins an existing cluster. */
    public boolean joins() {
        return state == State.EXISTING;
    }

    /** The same layout for a joining member, with {@code members} as the cluster itself reports them. */
    public NodeLayout joining(String members, boolean started) {
        return new NodeLayout(
                spec,
                member,
                host,
                State.EXISTING,
                started,
                Optional.of(members),
                former,
                unverified,
                adopted,
                workingDirectory);
    }

    /** The same layout for a member that joins without data, even if the cluster relies on its data now. */
    public NodeLayout withoutData() {
        return new NodeLayout(
                spec,
                member,
                host,
                State.EXISTING,
                false,
                Optional.empty(),
                former,
                unverified,
                adopted,
                workingDirectory);
    }

    /** The same layout for a member that was installed as {@code earlier}. */
    public NodeLayout after(Optional<Node> earlier) {
        return new NodeLayout(
                spec, member, host, state, joined, initialCluster, earlier, unverified, adopted, workingDirectory);
    }

    /** The same layout for a member of a cluster whose {@code description} from adoption may be wrong. */
    public NodeLayout withUnverified(Optional<ClusterSpec> description) {
        return new NodeLayout(
                spec, member, host, state, joined, initialCluster, former, description, adopted, workingDirectory);
    }

    public NodeLayout withAdopted(boolean isAdopted) {
        return new NodeLayout(
                spec, member, host, state, joined, initialCluster, former, unverified, isAdopted, workingDirectory);
    }

    /** The same layout for a member whose process uses {@code directory}, whatever the cluster file says. */
    public NodeLayout withDataDirectory(String directory) {
        var overrides = member.overrides();
        Map<Setting, String> options = new HashMap<>(overrides.options());
        options.put(Setting.DATA_DIR, directory);
        NodeSpec actual = member.withOverrides(overrides.withOptions(options, overrides.unset()));
        return new NodeLayout(
                spec,
                actual,
                host,
                state,
                joined,
                initialCluster,
                Optional.empty(),
                unverified,
                adopted,
                workingDirectory);
    }

    /** How the member changes its place on the host; empty if it does not, or if it is not known where it was. */
    public Optional<MemberMove> move() {
        return former.map(earlier -> new MemberMove(earlier, node())).filter(MemberMove::isNeeded);
    }

    public MemberRuntime runtime() {
        return MemberRuntime.of(spec);
    }

    /** The member where it has its data now. The cluster file may already have another data directory for it. */
    public Node asInstalled() {
        try {
            Node node = node();
            return move().isEmpty() || node.files().exists(node.data())
                    ? node
                    : move().orElseThrow().former();
        } catch (InterruptedException e) {
            throw new Interruption(e);
        }
    }

    public Node node() {
        InstalledEtcd program =
                new InstalledEtcd(spec.etcd().program(), spec.etcd().version());
        return new Node(
                member.name(),
                host,
                spec.service(),
                program,
                new Node.Configuration(form().rendered(), configuredIn(), settings()),
                owner(),
                joined,
                former.map(Node::name).orElse(member.name()),
                adopted);
    }

    private NodeSettings settings() {
        NodeSettings written = new MemberSettings(spec).of(member, state);
        NodeSettings settings = workingDirectory.map(written::resolvedIn).orElse(written);
        return initialCluster
                .map(members -> settings.with(Setting.INITIAL_CLUSTER, members))
                .orElse(settings)
                .namedFor(spec.etcd().version(), form().rendered());
    }

    /** The file that contains the cluster token, which only this cluster has. */
    private Path configuredIn() {
        return form() == Form.FLAGS ? spec.service().file() : configuration().file();
    }

    public Optional<Owner> owner() {
        return runtime().site().fileOwner(spec.service().account().ownership());
    }

    private ConfigurationSpec configuration() {
        return spec.configuration();
    }

    private Form form() {
        return configuration().form();
    }

    /** The configuration file; empty if all settings are in the unit. */
    public Optional<RenderedFile> configurationFile() {
        return switch (form()) {
            case YAML, ENVIRONMENT -> Optional.of(node().configurationFile());
            case FLAGS -> Optional.empty();
            case VARIABLES -> Optional.of(variables(sharesUnit()));
        };
    }

    /** The scripts of local processes differ in any case, because each has its own directory. */
    private boolean sharesUnit() {
        return form() == Form.VARIABLES && !runtime().site().isLocal();
    }

    /** The variables and the unit as earlier releases wrote them, with some of the member's values in the unit. */
    public List<RenderedFile> earlierFormat() {
        return sharesUnit() ? List.of(variables(false), unit(false).rendered()) : List.of();
    }

    private RenderedFile variables(boolean shared) {
        var source = new MemberVariables(spec);
        Map<String, String> variables = new LinkedHashMap<>(shared ? source.all(member) : source.of(member));
        initialCluster.ifPresent(members -> variables.put(MemberVariables.NODES, members));
        String text = variables.entrySet().stream()
                .map(variable -> variable.getKey() + "=" + variable.getValue() + "\n")
                .collect(Collectors.joining());
        return new RenderedFile(configuration().file(), text, access(FileAccess.PUBLIC));
    }

    /** Files that would configure the same etcd service in another form. */
    public OtherForms otherForms(String mark) {
        List<Path> files = runtime().installation().commonConfigurations().stream()
                .filter(file -> !file.equals(configuration().file()) || form() == Form.FLAGS)
                .toList();
        return files.isEmpty() || !spec.service().name().equals("etcd") ? OtherForms.NONE : new OtherForms(files, mark);
    }

    /** The file of an adopted member may have only the basic variables. */
    public ServiceUnit unit() {
        return unit(sharesUnit() && !adopted);
    }

    private ServiceUnit unit(boolean shared) {
        Optional<Path> environmentFile = Optional.of(configuration().file())
                .filter(file -> form() == Form.ENVIRONMENT || form() == Form.VARIABLES);
        return new ServiceUnit(spec.service(), environmentFile, command(shared));
    }

    private List<String> command(boolean shared) {
        Node node = node();
        if (form() != Form.VARIABLES) {
            return node.configuration().command(node.program());
        }
        var source = new MemberVariables(spec);
        NodeSettings settings = shared ? source.sharedSettings(member, state) : source.settings(member, state);
        return new Node.Configuration(ConfigurationForm.FLAGS, configuration().file(), settings)
                .command(node.program());
    }

    /** The certificate files to copy from the operator's {@code store} to the host. */
    public List<NodeFile> certificates(Path store, Path authority) {
        ClusterCertificates certificates = new ClusterCertificates(spec);
        List<NodeFile> files = new ArrayList<>();
        if (spec.tls().needsCertificates()) {
            files.add(new NodeFile(authority, certificates.authority(), access(FileAccess.PUBLIC)));
            certificates
                    .authorityCopy(member)
                    .ifPresent(copy -> files.add(new NodeFile(authority, copy, access(FileAccess.PUBLIC))));
        }
        if (spec.certificates().peerAuthority().isPresent()) {
            Path ofPeers = ClusterAuthority.ofPeers(spec).file(PkiStore.at(store, Clock.systemUTC()));
            files.add(new NodeFile(ofPeers, certificates.peerAuthority(), access(FileAccess.PUBLIC)));
        }
        for (CertificateFile file : certificates.filesFor(member)) {
            files.add(new NodeFile(store.resolve(file.stored()), file.target(), accessTo(file)));
        }
        return files;
    }

    /**
     * The key of the profile's client is readable by the group of its users. All other keys are readable only by their owner.
     */
    private FileAccess accessTo(CertificateFile file) {
        Optional<Path> shared = spec.profile()
                .filter(profile -> !profile.users().isEmpty())
                .map(profile -> profileClient(profile).key());
        if (shared.equals(Optional.of(file.target()))) {
            Owner readers = new Owner("root", spec.profile().orElseThrow().group());
            return FileAccess.of(GROUP_READS).withOwner(Optional.of(readers));
        }
        return access(file.secret() ? FileAccess.PRIVATE : FileAccess.PUBLIC);
    }

    private FileAccess access(FileAccess access) {
        return access.withOwner(owner());
    }

    /** The file with environment variables for login shells, if the cluster file has a profile. */
    public Optional<RenderedFile> profileFile() {
        return spec.profile().map(profile -> new RenderedFile(profile.file(), profileText(profile), FileAccess.PUBLIC));
    }

    /**
     * Sets the variables only for users who can read the key: for others, etcdctl would fail with them but may work without.
     */
    private String profileText(ProfileSpec profile) {
        Pair client = profileClient(profile);
        MemberUrls urls = new MemberUrls(spec);
        String endpoints = spec.members().stream().map(urls::advertiseClients).collect(Collectors.joining(","));
        return """
            if [ -r %5$s ]; then
                export ETCDCTL_API=3
                export ETCDCTL_ENDPOINTS=%2$s
                export ETCDCTL_CACERT=%3$s
                export ETCDCTL_CERT=%4$s
                export ETCDCTL_KEY=%5$s
                case :$PATH: in *:%1$s:*) ;; *) PATH=$PATH:%1$s ;; esac
            fi
            """.formatted(
                        spec.etcd().directory(),
                        endpoints,
                        new ClusterCertificates(spec).authority(),
                        client.certificate(),
                        client.key());
    }

    private Pair profileClient(ProfileSpec profile) {
        ClusterCertificates certificates = new ClusterCertificates(spec);
        return profile.client().equals(ProfileSpec.MEMBER)
                ? certificates.server(member)
                : certificates.client(member, profile.client());
    }

    /** Its revocation lists, each with the first option that names it. A relative path and a credential of the unit are not ours. */
    public Map<Setting, Path> revocationLists() {
        Map<Setting, Path> lists = new TreeMap<>();
        NodeSettings settings = settings();
        for (Setting option : List.of(Setting.CLIENT_CRL_FILE, Setting.PEER_CRL_FILE)) {
            TlsMode mode = option.equals(Setting.PEER_CRL_FILE)
                    ? spec.tls().peers()
                    : spec.tls().clients();
            Optional<Path> file = mode == TlsMode.MUTUAL ? settings.path(option) : Optional.empty();
            file.filter(path -> path.isAbsolute() && !UnitCredentials.include(path) && !lists.containsValue(path))
                    .ifPresent(path -> lists.put(option, path));
        }
        return lists;
    }

    /** The directories to create, parents first. */
    public List<NodeDirectory> directories() {
        Set<Path> open = new LinkedHashSet<>();
        List<Path> files = new ArrayList<>();
        configurationFile().ifPresent(file -> files.add(file.path()));
        files.addAll(new ClusterCertificates(spec).targets(member));
        files.removeIf(UnitCredentials::include);
        files.forEach(file -> addParents(file, open));
        List<NodeDirectory> directories = new ArrayList<>();
        if (runtime().site().isLocal()) {
            // there are no system directories such as /etc/default below the directory of a process
            configurationFile()
                    .map(file -> file.path().resolveSibling(""))
                    .filter(parent -> open.stream().noneMatch(path -> path.startsWith(parent)))
                    .ifPresent(open::add);
            directories.add(NodeDirectory.own(host.root(), access(FileAccess.PRIVATE_DIRECTORY)));
        }
        open.forEach(path -> directories.add(directory(path)));
        directories.add(
                NodeDirectory.own(configuration().dataDirectoryOf(member), access(FileAccess.PRIVATE_DIRECTORY)));
        return directories;
    }

    /** A system directory, such as {@code /etc/pki/tls/certs}, is not given to the etcd user. */
    private NodeDirectory directory(Path path) {
        boolean own = path.startsWith(spec.certificates().directory())
                || belowRoot(path).toString().contains("etcd");
        return own && runtime().owner().allows(OwnerTask.CREATE)
                ? NodeDirectory.own(path, access(FileAccess.PROGRAM))
                : NodeDirectory.shared(path);
    }

    /** {@code path} as seen from the root of the host. */
    private Path belowRoot(Path path) {
        return Path.of("/").resolve(host.root().relativize(path));
    }

    private void addParents(Path file, Set<Path> directories) {
        Path parent = file.getParent();
        if (parent != null && !NodeDirectory.SYSTEM.contains(belowRoot(parent))) {
            addParents(parent, directories);
            directories.add(parent);
        }
    }

    /** The paths where files of the member's user may be, whoever created them. */
    public List<Path> places() {
        Set<Path> places = new LinkedHashSet<>(node().stateDirectories());
        directories().stream()
                .filter(directory -> !directory.shared())
                .map(NodeDirectory::path)
                .forEach(places::add);
        configurationFile().map(RenderedFile::path).ifPresent(places::add);
        spec.service().account().home().ifPresent(places::add);
        return List.copyOf(places);
    }

    /** The paths of the programs on the host. */
    public List<Path> programs() {
        return spec.etcd().programs().stream()
                .map(spec.etcd().directory()::resolve)
                .toList();
    }

    public FileAccess programAccess() {
        return FileAccess.of(spec.etcd().mode())
                .withOwner(runtime().site().fileOwner(spec.etcd().owner()));
    }

    public Firewall firewall() {
        return new Firewall(host, spec.firewall().kind(), member.address());
    }

    /** The rules that let the other members and the sources named in the cluster file reach the member. */
    public List<FirewallRule> firewallRules() {
        return FirewallRule.of(spec, member);
    }

    public HostNeeds needs() {
        return runtime().site().needs(this);
    }
}
