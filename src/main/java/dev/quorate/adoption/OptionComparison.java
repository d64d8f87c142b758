package dev.quorate.adoption;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.model.nodeconfig.ConfigurationForm;
import dev.quorate.model.nodeconfig.NodeSettings;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.MemberOverrides;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;

/** Compares the options of a member that has data by their effect on one version of etcd. */
public record OptionComparison(EtcdVersion version, ConfigurationForm form) {
    public static OptionComparison of(ClusterSpec spec) {
        return new OptionComparison(
                spec.etcd().version(), spec.configuration().form().rendered());
    }

    /** The options that differ, except the member's name and those that etcd ignores once a member has data. */
    public List<Setting> differences(NodeSettings left, NodeSettings right) {
        NodeSettings one = translated(left);
        NodeSettings other = translated(right);
        return Setting.all().stream()
                .filter(MemberOverrides::allows)
                .filter(option -> !one.get(option)
                        .map(option::meaning)
                        .equals(other.get(option).map(option::meaning)))
                .toList();
    }

    NodeSettings translated(NodeSettings settings) {
        return settings.fit(version, form) ? settings.namedFor(version, form) : settings;
    }

    public static String names(Collection<Setting> options) {
        return options.stream().map(Setting::flag).collect(Collectors.joining(", "));
    }
}
