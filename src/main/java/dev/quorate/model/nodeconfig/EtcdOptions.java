package dev.quorate.model.nodeconfig;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.base.failure.Nearest;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * The options that an etcd accepts, and what it does with others.
 *
 * @param version the version of the etcd; if it is empty, options of any version are accepted
 */
record EtcdOptions(Optional<EtcdVersion> version) {

    /** Flags that are commands of the program, not options of a member. */
    private static final Set<String> COMMANDS = Set.of("version", "help", "h");

    private static final String CONFIG_FILE = "config-file";

    /** A message if etcd has no flag {@code name}; empty if it has one. */
    Optional<String> missingFlag(String name) {
        if (isCommand(name) || name.equals(CONFIG_FILE)) {
            return Optional.empty();
        }
        Optional<Setting> setting = Setting.ofFlag(name);
        if (setting.isEmpty()) {
            return Optional.of("etcd has no flag --" + name + " and will not start"
                    + meant(nearest(name).map(OptionName::flag)));
        }
        return setting.filter(each -> !has(each.releases()))
                .map(each -> "etcd " + line() + " has no flag --" + name + " and will not start"
                        + instead(each, OptionName::flag));
    }

    static boolean isCommand(String flag) {
        return COMMANDS.contains(flag);
    }

    /** A message if etcd ignores {@code variable}, which begins with {@code ETCD_}; empty if etcd reads it. */
    Optional<String> missingVariable(String variable) {
        Optional<Setting> setting = Setting.ofVariable(variable);
        if (setting.isEmpty()) {
            String flag = variable.substring("ETCD_".length())
                    .toLowerCase(Locale.ROOT)
                    .replace('_', '-');
            return Optional.of("etcd does not recognise " + variable + " and only logs a warning"
                    + meant(nearest(flag).map(OptionName::variable)));
        }
        return setting.filter(each -> !has(each.releases()))
                .map(each -> "etcd " + line() + " does not recognise " + variable + " and only logs a warning"
                        + instead(each, OptionName::variable));
    }

    /** Whether it has {@code setting} as a flag and as a variable. */
    boolean takes(Setting setting) {
        return has(setting.releases());
    }

    /** The option that {@code key} sets in the configuration file of any version. */
    static Optional<Setting> ofFile(String section, String key) {
        return Setting.table().inFile(section.isEmpty() ? key : section + "." + key);
    }

    boolean isInFile(Setting setting) {
        return has(setting.inFile());
    }

    /** The options that {@code key} would set elsewhere in the configuration file. */
    static List<Setting> elsewhere(String key) {
        String bare = key.startsWith("peer-") ? key.substring("peer-".length()) : key;
        return Setting.table().inFile().stream()
                .filter(setting -> setting.kind() != Setting.Kind.SECTION)
                .filter(setting -> setting.path().equals(key)
                        || !setting.section().isEmpty()
                                && (setting.yamlKey().equals(key)
                                        || setting.section().startsWith("peer")
                                                && !bare.equals(key)
                                                && setting.yamlKey().equals(bare)))
                .toList();
    }

    /** The key that an unknown {@code key} of {@code section} was probably meant to be. */
    Optional<String> nearestKey(String section, String key) {
        List<String> keys = Setting.table().inFile().stream()
                .filter(setting -> setting.section().equalsIgnoreCase(section) && isInFile(setting))
                .map(Setting::yamlKey)
                .toList();
        return Nearest.to(key.toLowerCase(Locale.ROOT).replace('_', '-'), keys);
    }

    /** The option that an unknown {@code flag} was probably meant to be, under its name in this version. */
    Optional<OptionName> nearest(String flag) {
        List<String> flags = Setting.all().stream()
                .filter(setting -> named(setting).isPresent())
                .map(Setting::flag)
                .toList();
        return Nearest.to(flag.replace('_', '-'), flags)
                .flatMap(Setting::ofFlag)
                .flatMap(this::named);
    }

    private Optional<OptionName> named(Setting setting) {
        return version.map(setting::in)
                .orElseGet(() -> Optional.of(OptionName.of(setting)).filter(name -> setting.isFlag()));
    }

    static String meant(Optional<String> nearest) {
        return nearest.map(name -> "; did you mean " + name + "?").orElse("");
    }

    /** The end of a message: what to write instead of {@code setting} in this version, if it has an equivalent. */
    String instead(Setting setting, Function<OptionName, String> form) {
        return version.flatMap(setting::in)
                .map(form)
                .map(name -> "; use " + name + " instead")
                .orElse("");
    }

    private boolean has(Releases releases) {
        return version.map(releases::include).orElse(!releases.isEmpty());
    }

    /** The minor version, such as {@code 3.5}; {@code 3} if the version is not known. */
    String line() {
        return version.map(EtcdVersion::minorVersion).orElse("3");
    }
}
