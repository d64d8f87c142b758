package dev.quorate.feature.rescue.recover;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.diagnosis.evidence.ClusterEvidence;
import dev.quorate.kernel.output.Table;
import dev.quorate.kernel.output.TableView;
import dev.quorate.kernel.output.Tree;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.nodeconfig.SettingEntry;
import dev.quorate.session.audit.SecretLines;
import dev.quorate.session.health.Metrics;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

/**
 * The evidence of a diagnosis as nested data, without secrets. It mirrors the records of this build field by field, so it is material for
 * a bug report and not a stable format.
 */
public record EvidenceView(ClusterEvidence evidence) implements TableView {

    /** Names the record where the declared type is an interface. */
    public static final String TYPE = "@type";

    @Override
    public Tree tree() {
        return of(evidence);
    }

    @Override
    public Table table() {
        return Table.leftAligned(List.of("cluster"), List.of(List.of(evidence.cluster())));
    }

    private static Tree of(Object value) {
        return switch (value) {
            case Boolean flag -> Tree.of(flag);
            case Double number -> Tree.of(number.toString()); // JSON has no infinity
            case Number number -> Tree.of(number.longValue());
            case Enum<?> constant -> Tree.of(constant.name());
            case Bytes bytes -> Tree.of(bytes.unsafeArray());
            case Optional<?> optional -> optional.map(EvidenceView::of).orElseGet(Tree.Null::new);
            case OptionalInt optional -> optional.isPresent() ? Tree.of(optional.getAsInt()) : new Tree.Null();
            case Collection<?> items ->
                Tree.array(items.stream().map(EvidenceView::of).toList());
            case Map<?, ?> map ->
                Tree.array(map.entrySet().stream().map(EvidenceView::entry).toList());
            case Metrics metrics ->
                fields(new Metrics(metrics.samples().stream()
                        .filter(sample -> sample.value() != 0 || !sample.name().startsWith("grpc_"))
                        .toList()));
            case SettingEntry entry ->
                fields(new SettingEntry(
                        entry.setting(),
                        entry.source(),
                        hidden(entry.setting(), entry.value()),
                        entry.status(),
                        entry.reason()));
            case Record record -> fields(record);
            case String text -> Tree.of(SecretLines.removedFromError(text));
            case Path _, Instant _, Duration _, Setting _ -> Tree.of(value.toString());
            default -> throw new IllegalArgumentException("not a plain value: " + value.getClass());
        };
    }

    private static Tree entry(Map.Entry<?, ?> entry) {
        Object value = entry.getKey() instanceof Setting setting
                ? hidden(setting.flag(), entry.getValue().toString())
                : entry.getValue();
        return Tree.array(List.of(of(entry.getKey()), of(value)));
    }

    private static String hidden(String name, String value) {
        return SecretLines.removedFromError(name + "=" + value).substring(name.length() + 1);
    }

    private static Tree fields(Record record) {
        Tree.Builder fields = Tree.fields();
        if (Stream.of(record.getClass().getInterfaces()).anyMatch(Class::isSealed)) {
            fields.put(TYPE, record.getClass().getSimpleName());
        }
        for (RecordComponent component : record.getClass().getRecordComponents()) {
            if (!component.getName().equals("passwordHash")) {
                fields.put(component.getName(), of(valueOf(component.getAccessor(), record)));
            }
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
