package dev.quorate.feature.rescue.recover;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.diagnosis.evidence.ClusterEvidence;
import dev.quorate.diagnosis.settings.ObservedSettings;
import dev.quorate.kernel.output.Table;
import dev.quorate.kernel.output.TableView;
import dev.quorate.kernel.output.Tree;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.nodeconfig.SettingEntry;
import dev.quorate.session.audit.HarmlessOptions;
import dev.quorate.session.audit.HarmlessText;
import dev.quorate.session.health.Metrics;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The evidence of a diagnosis as nested data. It mirrors the records of this build field by field, so it is material for a bug report
 * and not a stable format. Of a text, only the harmless words stay, unless its field is listed here as a name.
 */
public final class EvidenceView implements TableView {

    /** Names the record where the declared type is an interface. */
    public static final String TYPE = "@type";

    /** The fields, with or without their record, that have names, addresses or checksums. */
    private static final Pattern NAMES = Pattern.compile(
            "Endpoint\\.text|UnfinishedRecovery\\.line|Commands\\.\\w+|UnknownCluster\\.(flags|connection)|EvidenceSubject\\.options|(Account|Owner)\\.group|Attribute\\.\\w+|AlternativeName\\.value|ScheduleStatus\\.directory"
                    + "|\\w+\\.(name|alias|cluster|members?|hosts?|address(es)?|from|to|\\w*[uU]rls|\\w*[nN]ames|zone|users?|jump|by|console|plan"
                    + "|roles|clients|peers|metrics|labels|sizes|version|namespace|context|container|helperImage|uid|unit|after|ciphers"
                    + "|serial|sha256|subject|commonName|node|nodeFile|nodeCertificate|nodeKey|certificateFile|keyFile|file|source|setting|extra)");

    private final ClusterEvidence evidence;
    private final Set<String> names = new HashSet<>();
    private HarmlessText words = HarmlessText.OF_NAMES;

    public EvidenceView(ClusterEvidence evidence) {
        this.evidence = evidence;
        of(evidence, false); // finds the names
        words = HarmlessText.knowing(names);
    }

    /** Knows the names and paths of the evidence. */
    HarmlessText words() {
        return words;
    }

    @Override
    public Tree tree() {
        return of(evidence, false);
    }

    @Override
    public Table table() {
        return Table.leftAligned(List.of("cluster"), List.of(List.of(evidence.cluster())));
    }

    /** @param named whether the field of {@code value} has names */
    private Tree of(Object value, boolean named) {
        return switch (value) {
            case Boolean flag -> Tree.of(flag);
            case Double number -> Tree.of(number.toString()); // JSON has no infinity
            case Number number -> Tree.of(number.longValue());
            case Enum<?> constant -> Tree.of(constant.name());
            case Bytes key -> Tree.of(harmless(key));
            case Optional<?> optional -> optional.map(item -> of(item, named)).orElseGet(Tree.Null::new);
            case OptionalInt optional -> optional.isPresent() ? Tree.of(optional.getAsInt()) : new Tree.Null();
            case Collection<?> items -> Tree.array(items, item -> of(item, named));
            case Map<?, ?> map -> Tree.array(map.entrySet(), entry -> entry(entry, named));
            case Metrics metrics ->
                fields(new Metrics(metrics.samples().stream()
                        .filter(sample -> sample.value() != 0 || !sample.name().startsWith("grpc_"))
                        .toList()));
            case Record record -> fields(record);
            case String text -> Tree.of(named ? name(text) : words.of(text));
            case Path path -> Tree.of(name(path.toString()));
            case Instant _, Duration _, Setting _ -> Tree.of(value.toString());
            default -> throw new IllegalArgumentException("not a plain value: " + value.getClass());
        };
    }

    private String name(String text) {
        String shown = text.matches("\\S*") && HarmlessText.isName(text) ? text : HarmlessText.OF_NAMES.of(text);
        names.add(shown);
        return shown;
    }

    private byte[] harmless(Bytes key) {
        return words.of(new String(key.unsafeArray(), StandardCharsets.ISO_8859_1))
                .getBytes(StandardCharsets.ISO_8859_1);
    }

    private Tree entry(Map.Entry<?, ?> entry, boolean named) {
        Tree value = entry.getKey() instanceof Setting setting
                ? option(setting.flag(), entry.getValue().toString())
                : of(entry.getValue(), named);
        return Tree.array(List.of(of(entry.getKey(), named), value));
    }

    private Tree option(String name, String value) {
        String shown = HarmlessOptions.value(name, value);
        names.add(shown);
        return Tree.of(shown);
    }

    private Tree fields(Record record) {
        Tree.Builder fields = Tree.fields();
        String type = record.getClass().getSimpleName();
        if (Stream.of(record.getClass().getInterfaces()).anyMatch(Class::isSealed)) {
            fields.put(TYPE, type);
        }
        for (RecordComponent component : record.getClass().getRecordComponents()) {
            String name = component.getName();
            if (!name.equals("passwordHash")) {
                fields.put(
                        name,
                        of(
                                valueOf(component.getAccessor(), record),
                                NAMES.matcher(type + "." + name).matches()));
            }
        }
        if (record instanceof SettingEntry entry && !entry.setting().equals(ObservedSettings.TOKEN_KEY)) {
            fields.put("value", option(entry.setting(), entry.value()));
        }
        return fields.build();
    }

    private static Object valueOf(Method accessor, Record record) {
        try {
            accessor.setAccessible(true);
            return Objects.requireNonNull(accessor.invoke(record));
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("cannot read " + accessor, e);
        }
    }
}
