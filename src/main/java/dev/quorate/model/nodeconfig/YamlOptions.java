package dev.quorate.model.nodeconfig;

import dev.quorate.base.time.GoDuration;
import dev.quorate.model.nodeconfig.Setting.Kind;
import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Collects the options of a {@code --config-file} and reports, with line numbers, those that etcd ignores or refuses. */
final class YamlOptions {

    /** The depth of the deepest options: 0 is the top level, 1 a block below it. */
    private static final int DEEPEST = 1;

    /** YAML's merge key, which is not an option. */
    private static final String MERGE = "<<";

    private final EtcdOptions known;
    private final SettingsCollector collector = new SettingsCollector();
    private final List<String> items = new ArrayList<>();

    YamlOptions(EtcdOptions known) {
        this.known = known;
    }

    /**
     * A key of the file.
     *
     * @param section the block that the key is in; empty for the top level
     */
    record Key(String section, String name, int line) {

        String path() {
            return section.isEmpty() ? name : section + "." + name;
        }
    }

    void key(Key key, boolean again, int depth) {
        if (again) {
            fault(key, key.name() + " is set twice; the last value is used");
        }
        if (depth > DEEPEST
                || key.section().startsWith("discovery-config")
                || key.name().equals(MERGE)) {
            return;
        }
        Optional<Setting> option = EtcdOptions.ofFile(key.section(), key.name());
        if (option.isEmpty() && sectionIsKnown(key)) {
            fault(key, unknown(key));
        } else if (option.filter(each -> !known.isInFile(each)).isPresent()) {
            fault(
                    key,
                    "etcd " + known.line() + " does not recognise " + key.name() + " and silently ignores it"
                            + known.instead(option.get(), OptionName::key));
        }
    }

    private boolean sectionIsKnown(Key key) {
        return key.section().isEmpty() || EtcdOptions.ofFile("", key.section()).isPresent();
    }

    private String unknown(Key key) {
        List<Setting> elsewhere = EtcdOptions.elsewhere(key.name());
        String ignored = "etcd does not recognise " + key.path() + " and silently ignores it";
        if (!elsewhere.isEmpty()) {
            return ignored + "; put "
                    + elsewhere.stream().map(YamlOptions::place).collect(Collectors.joining(", or "));
        }
        return ignored + EtcdOptions.meant(known.nearestKey(key.section(), key.name()));
    }

    private static String place(Setting option) {
        return option.section().isEmpty()
                ? option.yamlKey() + " at the top level"
                : option.yamlKey() + " under " + option.section();
    }

    /** The option that this version of etcd reads from {@code key}. */
    private Optional<Setting> read(Key key) {
        return EtcdOptions.ofFile(key.section(), key.name()).filter(known::isInFile);
    }

    /** Called at the start of the block below {@code key}. */
    void section(Key key, int depth) {
        Optional<Setting> option = read(key);
        if (depth == 0) {
            option.filter(each -> each.kind() != Kind.SECTION)
                    .ifPresent(each -> refused(key, each, "a block of options"));
        }
    }

    void scalar(Key key, YamlScalar scalar) {
        Optional<Setting> option = read(key);
        if (scalar.kind() == YamlScalar.Kind.ENDLESS) {
            endless(key, scalar);
        } else if (option.isEmpty()) {
            other(key, scalar.text());
        } else {
            known(key, option.get(), scalar);
        }
    }

    /** Refuses infinity and NaN anywhere in the file: etcd converts the whole file to JSON, which has neither. */
    private void endless(Key key, YamlScalar scalar) {
        refusal(
                key,
                key.name() + " has the value " + scalar.text()
                        + ", which YAML reads as infinity or NaN, so etcd will not start; put the value in quotes");
    }

    private void known(Key key, Setting option, YamlScalar scalar) {
        if (scalar.kind() == YamlScalar.Kind.NOTHING) {
            return;
        }
        String value = value(option.kind(), scalar).orElseGet(() -> {
            refused(key, option, kind(scalar) + " (" + scalar.text() + ")");
            return meant(option.kind(), scalar);
        });
        put(key, option, value);
    }

    private void put(Key key, Setting option, String value) {
        if (!value.isEmpty()) {
            collector.replace(Optional.of(option.option()).filter(Setting::isFlag), key.path(), value);
        }
    }

    private void other(Key key, String value) {
        collector.replace(Optional.empty(), key.path(), value);
    }

    /** The value that etcd reads; empty if the scalar has the wrong type, because etcd then does not start. */
    private static Optional<String> value(Kind kind, YamlScalar scalar) {
        return switch (kind) {
            case TEXT, GATES -> Optional.of(scalar.text()).filter(text -> scalar.kind() == YamlScalar.Kind.TEXT);
            case BOOLEAN ->
                Optional.of(Boolean.toString(scalar.isYes())).filter(text -> scalar.kind() == YamlScalar.Kind.TRUTH);
            case NUMBER -> number(scalar).flatMap(WholeNumber::unsigned).map(String::valueOf);
            case INTEGER -> number(scalar).flatMap(WholeNumber::signed).map(String::valueOf);
            case DURATION -> number(scalar).flatMap(WholeNumber::signed).map(YamlOptions::duration);
            case LIST, SECTION -> Optional.empty();
        };
    }

    private static Optional<String> number(YamlScalar scalar) {
        return scalar.kind() == YamlScalar.Kind.NUMBER ? scalar.whole().map(String::valueOf) : Optional.empty();
    }

    private static String duration(BigInteger nanoseconds) {
        return GoDuration.brief(Duration.ofNanos(nanoseconds.longValueExact()));
    }

    /** The value that was probably intended, if it is valid for the option; otherwise an empty string. */
    private static String meant(Kind kind, YamlScalar scalar) {
        boolean fits = switch (kind) {
            case TEXT, GATES, LIST -> true;
            case BOOLEAN -> scalar.text().equals("true") || scalar.text().equals("false");
            case NUMBER, INTEGER -> scalar.text().matches("\\d{1,18}");
            case DURATION -> GoDuration.parse(scalar.text()).isPresent();
            case SECTION -> false;
        };
        return fits ? scalar.text() : "";
    }

    private static String kind(YamlScalar scalar) {
        return switch (scalar.kind()) {
            case NOTHING -> "nothing";
            case TRUTH -> "a YAML boolean";
            case NUMBER -> "a number";
            case ENDLESS -> "infinity or NaN";
            case TEXT -> "text";
        };
    }

    void begin(Key key) {
        items.clear();
        read(key).filter(option -> option.kind() != Kind.LIST).ifPresent(option -> refused(key, option, "a list"));
    }

    void item(Key key, YamlScalar scalar) {
        Optional<Setting> option = read(key).filter(each -> each.kind() == Kind.LIST);
        if (scalar.kind() == YamlScalar.Kind.ENDLESS) {
            endless(key, scalar);
        } else if (option.isPresent() && scalar.kind() != YamlScalar.Kind.TEXT) {
            noText(key, kind(scalar) + " (" + scalar.text() + ")", "put the value in quotes");
        }
        items.add(scalar.text());
    }

    /** Called for a list or a block inside a list. */
    void itemOfItems(Key key) {
        read(key)
                .filter(each -> each.kind() == Kind.LIST)
                .ifPresent(option -> noText(key, "a list or a block", "use the form [one, two]"));
    }

    private void noText(Key key, String is, String hint) {
        refusal(key, key.name() + " contains " + is + ", but etcd expects text and will not start; " + hint);
    }

    void endList(Key key) {
        String value = String.join(",", items);
        read(key).ifPresentOrElse(option -> put(key, option, value), () -> other(key, value));
    }

    void end(boolean more) {
        if (more) {
            collector.fault("etcd ignores everything after the second \"---\"");
        }
    }

    private void refused(Key key, Setting option, String is) {
        String hint = switch (option.kind()) {
            case TEXT, GATES -> "; put the value in quotes";
            case BOOLEAN, NUMBER, INTEGER -> "; write the value without quotes";
            case DURATION -> "; for example, write 5000000000 for 5 s";
            case LIST -> "; use the form [one, two]";
            case SECTION -> "";
        };
        boolean helps = option.kind() != Kind.TEXT || !is.startsWith("a list") && !is.startsWith("a block");
        refusal(
                key,
                "%s is %s, but etcd expects %s and will not start%s"
                        .formatted(key.name(), is, option.kind().inFile(), helps ? hint : "; use the form one,two"));
    }

    private void fault(Key key, String text) {
        collector.fault(place(key, text));
    }

    private void refusal(Key key, String text) {
        collector.refusal(place(key, text));
    }

    private static String place(Key key, String text) {
        return "line " + key.line() + ": " + text;
    }

    FoundSettings found() {
        return collector.found(ConfigurationForm.YAML_FILE);
    }
}
