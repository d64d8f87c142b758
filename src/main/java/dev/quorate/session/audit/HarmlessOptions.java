package dev.quorate.session.audit;

import dev.quorate.kernel.command.Secrecy;
import dev.quorate.model.nodeconfig.Setting;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The options of etcd whose values may be shown to others. Tokens, the settings of discovery and unknown options are not among them. */
public final class HarmlessOptions {

    /** Of the options that take any text, those that take names, paths or addresses. */
    private static final Pattern OF_NAMES = Pattern.compile(
            "name|initial-cluster(-state)?|.*-(dir|urls|file|version|allowed-\\w+|type)"
                    + "|cipher-suites|auto-compaction-\\w+|logger|log-(level|outputs?|format)|metrics|proxy|v2-deprecation|auth-token|feature-gates");

    private static final Pattern QUANTITY = Pattern.compile("(?i)|true|false|t|f|on|off|-?([\\d.]+[a-zµ]{0,3}){1,4}");

    private HarmlessOptions() {}

    /**
     * {@code value} if it is harmless, or else {@code ***}.
     *
     * @param name a flag without dashes, a feature gate, or a variable that Go reads
     */
    public static String value(String name, String value) {
        Optional<Setting> option = Setting.ofFlag(name);
        boolean harmless;
        if (option.isPresent() && OF_NAMES.matcher(name).matches()) {
            harmless = Stream.of(value.split(",")).allMatch(item -> item.matches("\\S*") && HarmlessText.isName(item));
        } else if (option.filter(found -> found.kind() != Setting.Kind.TEXT).isPresent()
                || name.matches("GO(MAXPROCS|GC|MEMLIMIT)")) {
            harmless = value.length() <= 20 && QUANTITY.matcher(value).matches();
        } else {
            harmless = value.matches("|true|false");
        }
        return harmless ? value : Secrecy.HIDDEN;
    }
}
