package dev.quorate.change.runtime.pod;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.model.nodeconfig.ConfigurationForm;
import dev.quorate.model.nodeconfig.FlagLines;
import dev.quorate.model.nodeconfig.FoundSettings;
import dev.quorate.model.nodeconfig.NodeSettings;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.spec.DerivedOptions;
import dev.quorate.model.spec.source.PodManifest;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The flags of a manifest that must change for a member. These are the options of the cluster file and, for a member that is to
 * join, its initial cluster. Flags that the cluster file never had stay, and so do all options of a manifest that
 * kubeadm has written for another version.
 */
public record ManifestEdit(NodeLayout layout, PodManifest manifest) {
    private static final Set<Setting> BEGINNING = Set.of(Setting.INITIAL_CLUSTER, Setting.INITIAL_CLUSTER_STATE);
    private static final Set<Setting> TLS =
            Set.of(Setting.CIPHER_SUITES, Setting.TLS_MIN_VERSION, Setting.TLS_MAX_VERSION);

    /**
     * The text of the edited manifest.
     *
     * @throws OperatorException if it is written in a way that cannot be edited line by line
     */
    public String text() {
        FlagLines lines = new FlagLines(manifest.text());
        for (Map.Entry<Setting, String> change : changed().entrySet()) {
            lines = lines.with(change.getKey().flag(), change.getValue());
        }
        for (Setting setting : removed()) {
            lines = lines.without(setting.flag());
        }
        ManifestEdit again = new ManifestEdit(layout, new PodManifest(manifest.source(), lines.text()));
        if (!again.changed().isEmpty()
                || !again.removed().isEmpty()
                || !refusals().containsAll(again.refusals())) {
            throw impossible(manifest, Stream.concat(changed().keySet().stream(), removed().stream()));
        }
        return lines.text();
    }

    /** The failure of an edit that does not have the effect that it should. */
    public static OperatorException impossible(PodManifest manifest, Stream<Setting> settings) {
        return OperatorException.of(
                ExitCode.INVALID_INPUT,
                "cannot change %s in %s".formatted(flags(settings), manifest.source()),
                "write each etcd flag only once and on its own line: - --name=value");
    }

    /** The options that only the manifest has, as flags; empty if there are none. */
    public Optional<String> unknown() {
        Set<Setting> known = wanted().keySet();
        List<Setting> removed = removed();
        return Optional.of(flags(found().keySet().stream()
                        .filter(setting ->
                                isOption(setting) && !known.contains(setting) && !removed.contains(setting))))
                .filter(text -> !text.isEmpty());
    }

    private static String flags(Stream<Setting> settings) {
        return settings.map(setting -> "--" + setting.flag()).collect(Collectors.joining(", "));
    }

    private EtcdVersion version() {
        return manifest.version().orElse(layout.spec().etcd().version());
    }

    private boolean isOption(Setting setting) {
        return version().equals(layout.spec().etcd().version())
                && (DerivedOptions.of(setting).isEmpty() || TLS.contains(setting));
    }

    private Map<Setting, String> changed() {
        Map<Setting, String> found = found();
        Map<Setting, String> changed = new TreeMap<>(wanted());
        changed.entrySet()
                .removeIf(each -> found.containsKey(each.getKey())
                        && each.getKey()
                                .meaning(each.getValue())
                                .equals(each.getKey().meaning(found.get(each.getKey()))));
        return changed;
    }

    /** Options that were deleted from the cluster file, and the one that would split the cluster at each start. */
    private List<Setting> removed() {
        Set<Setting> former =
                layout.former().map(node -> node.settings().values().keySet()).orElse(Set.of());
        Set<Setting> known = wanted().keySet();
        return found().keySet().stream()
                .filter(setting -> !known.contains(setting))
                .filter(setting ->
                        (isOption(setting) && former.contains(setting)) || setting.equals(Setting.FORCE_NEW_CLUSTER))
                .toList();
    }

    private Map<Setting, String> wanted() {
        Map<Setting, String> wanted = new TreeMap<>(layout.node().settings().values());
        wanted.keySet().removeIf(setting -> BEGINNING.contains(setting) ? layout.joined() : !isOption(setting));
        wanted.remove(Setting.WAL_DIR);
        return wanted;
    }

    private Map<Setting, String> found() {
        EtcdVersion version = version();
        NodeSettings found = manifest.settings(version).settings();
        Map<Setting, String> named = new TreeMap<>(
                (found.fit(version, ConfigurationForm.FLAGS) ? found.namedFor(version, ConfigurationForm.FLAGS) : found)
                        .values());
        named.remove(Setting.WAL_DIR);
        return named;
    }

    /** What keeps etcd from starting with the manifest. */
    private Set<String> refusals() {
        EtcdVersion version = version();
        FoundSettings found = manifest.settings(version);
        Set<String> refusals = new HashSet<>(found.refusals());
        if (!found.settings().fit(version, ConfigurationForm.FLAGS)) {
            refusals.add("an option is unknown, or is set under two names");
        }
        return refusals;
    }
}
