package dev.quorate.model.spec.file;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.model.spec.NodeSpec;
import java.util.Map;

/** The text of a cluster file, and the changes that commands make to it. The {@link SettingsEditor} writes them. */
public record ClusterText(String text) {

    /** This text with one more member, after the last. */
    public ClusterText withMember(NodeSpec member) {
        if (!settings().below(SettingPath.MEMBERS.child(member.name())).values().isEmpty()) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT, "the cluster file already has a member named \"" + member.name() + "\"");
        }
        FileSettings added = FileSettings.of(SpecWriter.member(member));
        return with(settings().with(added.values().keySet(), added));
    }

    /** @throws OperatorException if it has no such member */
    public ClusterText withoutMember(String name) {
        SettingPath member = member(name);
        return with(settings().only(path -> !path.startsWith(member)));
    }

    /**
     * This text with another address for a member, also in the URLs among its own options. Its {@code host}, which is how SSH reaches
     * the old host, is removed.
     *
     * @throws OperatorException if it has no such member
     */
    public ClusterText withAddress(String name, String address) {
        SettingPath member = member(name);
        FileSettings all = settings();
        String old = inUrl(all.get(member.child("address")).replace("\"", ""));
        for (Map.Entry<SettingPath, String> option :
                all.below(member.child("options")).values().entrySet()) {
            all = all.with(option.getKey(), option.getValue().replace(old, inUrl(address)));
        }
        return with(
                all.with(member.child("address"), FileSettings.scalar(address)).with(member.child("host"), ""));
    }

    private static String inUrl(String address) {
        return address.contains(":") ? "://[" + address + "]:" : "://" + address + ":";
    }

    /** Whether it sets {@code section.key}. */
    public boolean has(String section, String key) {
        return !settings().get(SettingPath.of(section, key)).isEmpty();
    }

    public ClusterText with(String section, String key, String value) {
        return with(SettingPath.of(section, key), value);
    }

    public ClusterText withName(String name, String newName) {
        member(name);
        return new ClusterText(SettingsEditor.rename(text, name, newName));
    }

    /** This text with {@code value} for one of the own options of the member called {@code name}. */
    public ClusterText withOption(String name, String option, String value) {
        return with(member(name).child("options").child(option), value);
    }

    /** This text with {@code value} for one of the options that all members share. */
    public ClusterText withOption(String option, String value) {
        return with(SettingPath.of("configuration", "options", option), value);
    }

    private ClusterText with(SettingPath path, String value) {
        return with(settings().with(path, FileSettings.scalar(value)));
    }

    private ClusterText with(FileSettings wanted) {
        return new ClusterText(SettingsEditor.edit(text, wanted));
    }

    private FileSettings settings() {
        return FileSettings.of(text);
    }

    private SettingPath member(String name) {
        SettingPath member = SettingPath.MEMBERS.child(name);
        if (settings().below(member).values().isEmpty()) {
            throw OperatorException.of(ExitCode.INVALID_INPUT, "the cluster file has no member named \"" + name + "\"");
        }
        return member;
    }
}
