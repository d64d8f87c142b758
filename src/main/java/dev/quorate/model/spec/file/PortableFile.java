package dev.quorate.model.spec.file;

import dev.quorate.base.failure.OperatorException;
import dev.quorate.model.nodeconfig.SettingEntry;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.NodeSpec;
import java.nio.file.Path;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * A cluster file, divided into the settings that a team shares and those that stay on one machine: how it logs in to the hosts, its own
 * files, and secrets. Each machine may also have its own name for the cluster.
 */
public record PortableFile(String text) {

    private static final SettingPath NAME = SettingPath.of("name");
    private static final SettingPath TOKEN = SettingPath.of("token");
    private static final SettingPath SOURCE = SettingPath.of("etcd", "source");
    private static final SettingPath PEER_CA = SettingPath.of("certificates", "peer-authority");

    /** Stands for a source on another machine: the hosts already have those programs. */
    private static final String PRESENT = "present";

    private static final Pattern HOST = Pattern.compile("members/[^/]+/host");

    private static boolean isLocal(SettingPath path, FileSettings all) {
        return ClusterKeys.scopeOf(path) == FileKey.Scope.LOCAL
                || (path.isOption() && SettingEntry.hasSecret(path.keys().getLast(), all.get(path)));
    }

    private static boolean hasLocalSource(FileSettings all) {
        return all.get(SOURCE).contains("/");
    }

    /** The settings that are the same for everybody. */
    public FileSettings shared() {
        FileSettings all = FileSettings.of(text);
        return all.only(path -> !isLocal(path, all))
                .with(PEER_CA, all.below(PEER_CA).values().isEmpty() ? "" : FileSettings.EMPTY_SECTION)
                .with(TOKEN, all.values().getOrDefault(TOKEN, all.get(NAME)))
                .with(SOURCE, hasLocalSource(all) ? PRESENT : all.get(SOURCE));
    }

    /** A file with only the shared settings, for the cluster {@code name}. It is written anew, because a comment may contain anything. */
    public PortableFile withoutLocal(String name) {
        return new PortableFile("name: " + YamlWriter.of(name) + "\n").with(shared());
    }

    /** This file with the local settings and the name that {@code own} has. */
    public PortableFile withLocalOf(PortableFile own) {
        ClusterSpec spec = document().faulty();
        ClusterSpec other = own.document().faulty();
        // Adoption may have found a member under one of its DNS names.
        return edited(
                shared(),
                own.withHostsOf(name -> spec.member(name)
                        .flatMap(member ->
                                other.member(name).map(NodeSpec::address).filter(member::isAt))
                        .isPresent()));
    }

    /** This file with other shared settings. */
    public PortableFile with(FileSettings shared) {
        FileSettings own = FileSettings.of(text);
        return edited(shared, withHostsOf(name -> own.get(addressOf(name)).equals(shared.get(addressOf(name)))));
    }

    private static SettingPath addressOf(String member) {
        return SettingPath.MEMBERS.child(member).child("address");
    }

    /** All settings, but a {@code host} only for the members that are {@code unmoved}. That of another would lead SSH to its former machine. */
    private FileSettings withHostsOf(Predicate<String> unmoved) {
        return FileSettings.of(text)
                .only(path -> !HOST.matcher(String.join("/", path.keys())).matches()
                        || unmoved.test(path.keys().get(1)));
    }

    private PortableFile edited(FileSettings shared, FileSettings own) {
        FileSettings all =
                shared.with(own.only(path -> isLocal(path, own)).values().keySet(), own);
        if (hasLocalSource(own) && shared.get(SOURCE).equals(PRESENT)) {
            all = all.with(SOURCE, own.get(SOURCE));
        }
        boolean implied = all.get(TOKEN).equals(all.get(NAME))
                && FileSettings.of(text).get(TOKEN).isEmpty();
        return new PortableFile(SettingsEditor.edit(text, implied ? all.with(TOKEN, "") : all));
    }

    /** The file as commands read it, with its errors. */
    public ClusterDocument document() {
        return ClusterDocument.parse(Path.of(ClusterFile.NAME), text);
    }

    /**
     * Whether a file from elsewhere may be used for the cluster {@code own}. It must be valid, and mean exactly what its shared settings
     * say, so that no feature of YAML can hide a local one. It must run members in the same way, or they could become local processes.
     */
    public boolean isSafeFor(ClusterSpec own) {
        try {
            ClusterSpec spec = document().spec();
            return spec.service().manager() == own.service().manager()
                    && spec.equals(withoutLocal(spec.name()).document().spec());
        } catch (OperatorException _) {
            return false;
        }
    }
}
