package dev.quorate.format.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.quorate.format.bolt.DamagedException;
import dev.quorate.format.bolt.Slice;
import dev.quorate.format.kubernetes.KubeTypes.Field;
import dev.quorate.format.kubernetes.KubeTypes.Shape;
import dev.quorate.format.store.StoredMessage;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;

/** Converts one object from Kubernetes' protobuf encoding to the JSON that the API server would return. */
final class KubeProtobuf {
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;
    private static final DateTimeFormatter MICROSECONDS = DateTimeFormatter.ofPattern(
                    "uuuu-MM-dd'T'HH:mm:ss.SSSSSSX", Locale.ROOT)
            .withZone(ZoneOffset.UTC);

    /** Some types contain themselves, so only a limit keeps a damaged value from exhausting the stack. */
    private static final int DEEPEST = 64;

    private final Set<String> unknownFields = new TreeSet<>();
    private int depth;

    private KubeProtobuf() {}

    /** @param envelope a {@code runtime.Unknown}: the API version and the kind in field 1, the object in field 2 */
    static KubeValue decode(Slice envelope) throws DamagedException {
        StoredMessage outer = StoredMessage.of(envelope);
        StoredMessage names = part(outer, 1);
        String apiVersion = names.bytes(1).text();
        String kind = names.bytes(2).text();
        if (kind.isEmpty() || outer.all(2).isEmpty()) {
            throw new DamagedException("is incomplete");
        }
        if (!KubeTypes.has(apiVersion + "." + kind)) {
            return new KubeValue.Unreadable(
                    "unknown kind " + KubeValue.name(kind) + " of " + KubeValue.name(apiVersion));
        }
        KubeProtobuf decoder = new KubeProtobuf();
        ObjectNode object = decoder.object(apiVersion + "." + kind, part(outer, 2));
        return new KubeObject(
                object.put("apiVersion", apiVersion).put("kind", kind),
                KubeObject.Encoding.PROTOBUF,
                List.copyOf(decoder.unknownFields));
    }

    private static StoredMessage part(StoredMessage message, int field) throws DamagedException {
        List<Slice> found = message.all(field);
        return StoredMessage.of(found.isEmpty() ? new Slice(new byte[0], 0, 0) : found.getLast());
    }

    private ObjectNode object(String type, StoredMessage message) throws DamagedException {
        if (++depth > DEEPEST) {
            throw new DamagedException("is nested too deeply");
        }
        ObjectNode object = NODES.objectNode();
        Set<Integer> left = message.fields();
        for (Field field : KubeTypes.fields(type)) {
            if (left.remove(field.number())) {
                put(object, field, field(field, message));
            } else if (!field.omitEmpty() && field.shape() != Shape.VALUE) {
                object.putNull(field.name());
            }
        }
        left.stream()
                .filter(number ->
                        message.number(number) != 0 || !message.bytes(number).isEmpty())
                .forEach(number -> unknownFields.add("field " + number + " of " + type));
        depth--;
        return object;
    }

    private static void put(ObjectNode object, Field field, JsonNode value) {
        if (field.name().isEmpty() && value instanceof ObjectNode inline) {
            object.setAll(inline);
        } else if (!field.omitEmpty() || field.shape() != Shape.VALUE || !isZero(value)) {
            object.set(field.name(), value);
        }
    }

    private static boolean isZero(JsonNode value) {
        return value.isTextual() ? value.asText().isEmpty() : value.isEmpty() && value.asLong() == 0;
    }

    private JsonNode field(Field field, StoredMessage message) throws DamagedException {
        return switch (field.shape()) {
            case VALUE, POINTER -> last(field.type(), message, field.number());
            case LIST -> all(field.type(), message, field.number());
            case MAP -> map(field.type(), message.all(field.number()));
        };
    }

    private ObjectNode map(String type, List<Slice> entries) throws DamagedException {
        ObjectNode map = NODES.objectNode();
        for (Slice slice : entries) {
            StoredMessage entry = StoredMessage.of(slice);
            map.set(entry.bytes(1).text(), last(type, entry, 2));
        }
        return map;
    }

    private JsonNode last(String type, StoredMessage message, int field) throws DamagedException {
        ArrayNode all = all(type, message, field);
        return all.isEmpty() ? NODES.nullNode() : all.get(all.size() - 1);
    }

    private ArrayNode all(String type, StoredMessage message, int field) throws DamagedException {
        ArrayNode all = NODES.arrayNode();
        switch (type) {
            case "int" -> message.numbers(field).forEach(all::add);
            case "bool" -> message.numbers(field).forEach(number -> all.add(number != 0));
            case "string" -> message.all(field).forEach(slice -> all.add(slice.text()));
            case "bytes" ->
                message.all(field)
                        .forEach(slice -> all.add(Base64.getEncoder()
                                .encodeToString(StoredMessage.bytes(slice).unsafeArray())));
            default -> {
                for (Slice slice : message.all(field)) {
                    all.add(message(type, StoredMessage.of(slice)));
                }
            }
        }
        return all;
    }

    private JsonNode message(String type, StoredMessage message) throws DamagedException {
        return switch (type) {
            case "Time" -> time(message, 0, DateTimeFormatter.ISO_INSTANT);
            case "MicroTime" -> time(message, message.number(2), MICROSECONDS);
            case "Quantity" -> last("string", message, 1);
            case "IntOrString" -> message.number(1) == 0 ? last("int", message, 2) : last("string", message, 3);
            case "Strings" -> all("string", message, 1);
            case "FieldsV1", "RawExtension" -> KubeJson.parse(message.bytes(1)).orElse(last("bytes", message, 1));
            default -> object(type, message);
        };
    }

    private static JsonNode time(StoredMessage time, long nanoseconds, DateTimeFormatter format)
            throws DamagedException {
        if (time.fields().isEmpty()) {
            return NODES.nullNode();
        }
        try {
            return NODES.textNode(format.format(Instant.ofEpochSecond(time.number(1), nanoseconds)));
        } catch (DateTimeException | ArithmeticException _) {
            throw new DamagedException("has a time that is out of range");
        }
    }
}
