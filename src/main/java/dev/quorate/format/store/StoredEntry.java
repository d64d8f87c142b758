package dev.quorate.format.store;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import dev.quorate.format.bolt.DamagedException;
import dev.quorate.format.bolt.Slice;
import java.io.IOException;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Decodes an entry of any bucket but {@code key} to its end. etcd panics on one that it cannot decode ({@code server/storage/schema}).
 * Unknown buckets, keys and fields pass, because a newer release may add them.
 */
public final class StoredEntry {
    private static final int REVISION_BYTES = 17;
    private static final Pattern MEMBER_ID = Pattern.compile("\\p{XDigit}{1,16}");
    private static final Pattern VERSION = Pattern.compile("\\d+\\.\\d+\\.\\d+([-+].*)?");

    private static final Message LEASE = new Message(Set.of(1, 2, 3), Set.of(), Map.of());
    private static final Message ALARM = new Message(Set.of(1, 2), Set.of(), Map.of());
    private static final Message USER =
            new Message(Set.of(), Set.of(1, 2, 3), Map.of(4, new Message(Set.of(1), Set.of(), Map.of())));
    private static final Message ROLE =
            new Message(Set.of(), Set.of(1), Map.of(2, new Message(Set.of(1), Set.of(2, 3), Map.of())));

    private StoredEntry() {}

    /** The fields of a protobuf message, by their type. */
    private record Message(Set<Integer> numbers, Set<Integer> bytes, Map<Integer, Message> messages) {
        boolean describes(Slice content) {
            try {
                var fields = new ProtobufFields(content);
                while (fields.next()) {
                    Message nested = messages.get(fields.field());
                    if ((numbers.contains(fields.field()) && !fields.isNumber())
                            || (bytes.contains(fields.field()) && !fields.isBytes())
                            || (nested != null && !(fields.isBytes() && nested.describes(fields.bytes())))) {
                        return false;
                    }
                }
                return true;
            } catch (DamagedException _) {
                return false;
            }
        }
    }

    public static boolean isReadable(String bucket, Slice key, Slice value) {
        return switch (bucket) {
            case "lease" -> key.length() == Long.BYTES && LEASE.describes(value) && repeats(key, value);
            case "alarm" -> ALARM.describes(key);
            case "authUsers" -> USER.describes(value) && repeats(key, value);
            case "authRoles" -> ROLE.describes(value) && repeats(key, value);
            case "members" -> MEMBER_ID.matcher(key.text()).matches() && isJsonObject(value);
            case "members_removed" -> MEMBER_ID.matcher(key.text()).matches();
            case "auth", "cluster", "meta" -> isReadableSetting(key.text(), value);
            default -> true;
        };
    }

    /** A lease begins with its ID, and a user or a role with its name. */
    private static boolean repeats(Slice key, Slice value) {
        try {
            var fields = new ProtobufFields(value);
            return fields.next()
                    && fields.field() == 1
                    && (fields.isNumber()
                            ? fields.number() == key.number()
                            : fields.bytes().equals(key));
        } catch (DamagedException _) {
            return false;
        }
    }

    private static boolean isReadableSetting(String name, Slice value) {
        return switch (name) {
            case "authRevision", "consistent_index", "term" -> value.length() == Long.BYTES;
            case "finishedCompactRev", "scheduledCompactRev" ->
                value.length() == REVISION_BYTES && value.at(Long.BYTES) == '_';
            case "clusterVersion" -> VERSION.matcher(value.text()).matches();
            case "confState", "downgrade" -> isJsonObject(value);
            default -> true;
        };
    }

    private static boolean isJsonObject(Slice value) {
        try (JsonParser json = new JsonFactory().createParser(value.text())) {
            return json.nextToken() == JsonToken.START_OBJECT
                    && json.skipChildren().nextToken() == null;
        } catch (IOException _) {
            return false;
        }
    }
}
