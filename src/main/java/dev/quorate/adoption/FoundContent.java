package dev.quorate.adoption;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.model.nodeconfig.ConfigurationForm;
import dev.quorate.model.nodeconfig.FoundSettings;
import dev.quorate.model.nodeconfig.NodeSettings;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.spec.DerivedOptions;
import dev.quorate.model.spec.ServiceSpec;
import dev.quorate.model.spec.ServiceSpec.Account;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Compares the files of an adopted member with the cluster file by their meaning: they match if adopting them now would give
 * the same result. A unit may contain more than a cluster file can express.
 *
 * @param ignored the settings that are not compared
 */
public record FoundContent(NodeLayout layout, Set<Setting> ignored) {

    public FoundContent(NodeLayout layout) {
        this(layout, Set.of());
    }

    /** The settings that etcd would have if it started now; empty if no unit starts etcd, or it has no options. */
    Optional<NodeSettings> installedSettings() throws InterruptedException {
        MemberInspector inspector = inspector();
        return inspector
                .unitIfPresent(layout.spec().service().name())
                .filter(unit -> unit.parsed().startsEtcd())
                .filter(unit -> inspector
                        .settings(unit)
                        .settings()
                        .get(Setting.ADVERTISE_CLIENT_URLS)
                        .isPresent())
                .map(this::settings);
    }

    /** The settings of the member's process; empty if it has none. */
    public Optional<NodeSettings> runningSettings() throws InterruptedException {
        MemberInspector inspector = inspector();
        FoundUnit unit = MemberInspector.withProcess(
                inspector.unit(layout.spec().service().name()), EtcdProcess.on(layout.host()));
        return inspector.runningSettings(unit).map(found -> unit.resolve(found.settings()));
    }

    private NodeSettings settings(FoundUnit unit) {
        return unit.resolve(inspector().settings(unit).settings());
    }

    /** Whether etcd has the wanted settings, no matter where each of them is set. */
    boolean hasSettings(FoundUnit unit) {
        if (!unit.parsed().startsEtcd()) {
            return false;
        }
        EtcdVersion version = layout.spec().etcd().version();
        ConfigurationForm form = layout.spec().configuration().form().rendered();
        NodeSettings found = settings(unit);
        return !hasRemovedFlag(inspector().settings(unit))
                && found.fit(version, form)
                && comparable(found.namedFor(version, form))
                        .equals(comparable(layout.node().settings()));
    }

    /** Whether etcd would refuse to start because of a flag that only other versions have. */
    private static boolean hasRemovedFlag(FoundSettings found) {
        return !found.refusals().isEmpty()
                && found.others().keySet().stream()
                        .anyMatch(flag -> Setting.ofFlag(flag).isPresent());
    }

    /** Whether the unit starts the wanted program, with the wanted configuration file or options. */
    boolean isWanted(FoundUnit unit) {
        return unit.program().equals(Optional.of(layout.spec().etcd().program()))
                && comparable(FoundService.of(unit, layout.spec().service().account()))
                        .equals(comparable(layout.spec().service()))
                && configures(unit);
    }

    private MemberInspector inspector() {
        return new MemberInspector(layout.host(), layout.spec().etcd().version());
    }

    private boolean configures(FoundUnit unit) {
        Path file = layout.spec().configuration().file();
        return switch (layout.spec().configuration().form()) {
            case YAML -> unit.yamlFile().equals(Optional.of(file));
            case ENVIRONMENT -> unit.parsed().variableFiles().contains(file);
            case FLAGS, VARIABLES -> hasSettings(unit);
        };
    }

    /** The service without settings that come from the account, not from the unit. */
    private static ServiceSpec comparable(ServiceSpec service) {
        Account account = service.account();
        return new ServiceSpec(
                service.manager(),
                service.name(),
                service.file(),
                service.description(),
                service.documentation(),
                new Account(account.user(), account.group(), Optional.empty(), Account.DEFAULT.shell()),
                service.restart(),
                service.after(),
                service.openFiles());
    }

    /** The settings without those of the initial cluster that a running member ignores. */
    private Map<Setting, Object> comparable(NodeSettings settings) {
        Map<Setting, Object> comparable = new TreeMap<>();
        settings.values().forEach((setting, value) -> comparable.put(setting, setting.meaning(value)));
        comparable.putIfAbsent(Setting.INITIAL_CLUSTER_TOKEN, Adoption.DEFAULT_TOKEN);
        comparable.putIfAbsent(Setting.NAME, "default");
        comparable.remove(Setting.INITIAL_CLUSTER_STATE);
        comparable.keySet().removeAll(ignored);
        if (layout.joined()) {
            comparable.keySet().removeIf(DerivedOptions::isForBootstrap);
        }
        return comparable;
    }
}
