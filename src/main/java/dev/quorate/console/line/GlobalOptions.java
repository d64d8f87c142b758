package dev.quorate.console.line;

import dev.quorate.kernel.command.CompletionKind;
import dev.quorate.kernel.command.Flag;
import dev.quorate.kernel.command.ValueTypes;
import dev.quorate.session.SettingName;
import dev.quorate.session.SettingValues;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The options that every line takes: {@code --help}, and one for each session setting, which changes it for this line only.
 * If a command declares a flag of the same name, as {@code endpoint health} does with etcdctl's {@code --cluster}, the
 * command's flag is used; {@code --context} then names a context.
 */
public final class GlobalOptions {

    public static final Flag<Boolean> HELP =
            Flag.bool("help", "shows help for the command").shortName('h');

    /** The members that a line is limited to. */
    public static final Flag<List<String>> AT = Flag.list(
            "at",
            ValueTypes.TEXT.named("member").completing(CompletionKind.MEMBER),
            "queries only the named members (cluster means all members); same as @NAME before the command. Commands that read or restore past data take a time here instead");

    private static final Flag<Optional<String>> CLUSTER = Flag.optional(
            "cluster", ValueTypes.TEXT.named("name").completing(CompletionKind.CONTEXT), "same as --context");

    private static final Map<Flag<?>, SettingName> SETTINGS = new LinkedHashMap<>();

    /** All of them, in the order help lists them. */
    public static final List<Flag<?>> ALL = all();

    private GlobalOptions() {}

    private static List<Flag<?>> all() {
        List<Flag<?>> all = new ArrayList<>();
        for (SettingName name : SettingName.values()) {
            if (name.part() == SettingName.Part.CONSOLE || name.isFound()) {
                continue;
            }
            Flag<?> flag = name.flag();
            SETTINGS.put(flag, name);
            all.add(flag);
        }
        SETTINGS.put(CLUSTER, SettingName.CONTEXT);
        all.add(CLUSTER);
        all.add(AT);
        all.add(HELP);
        return List.copyOf(all);
    }

    /** The setting that {@code flag} changes, if it is a global option for a setting. */
    static Optional<SettingName> setting(Flag<?> flag) {
        return Optional.ofNullable(SETTINGS.get(flag));
    }

    /** Adds {@code words}, the values of {@code flag}, to {@code settings}. */
    static SettingValues add(SettingValues settings, Flag<?> flag, List<String> words) {
        return setting(flag).map(name -> settings.with(name, name.join(words))).orElse(settings);
    }
}
