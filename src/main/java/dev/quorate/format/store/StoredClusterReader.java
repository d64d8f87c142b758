package dev.quorate.format.store;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import dev.quorate.adapter.etcd.Access.Permission;
import dev.quorate.adapter.etcd.Alarm;
import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.adapter.etcd.KeyRange;
import dev.quorate.adapter.etcd.Member;
import dev.quorate.format.bolt.BoltDatabase;
import dev.quorate.format.bolt.DamagedException;
import dev.quorate.format.bolt.Slice;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Collects a {@link StoredCluster} from the entries of a database. */
public final class StoredClusterReader implements BoltDatabase.Visitor {

    private final List<Member> members = new ArrayList<>();
    private final List<StoredCluster.User> users = new ArrayList<>();
    private final Map<String, List<Permission>> roles = new TreeMap<>();
    private final List<Alarm> alarms = new ArrayList<>();
    private Map<String, List<String>> raft = Map.of();
    private String bucket = "";
    private Optional<EtcdVersion> clusterVersion = Optional.empty();
    private long consistentIndex;
    private long term;
    private boolean authentication;
    private long leases;
    private long removed;

    @Override
    public void bucket(Slice name) {
        bucket = name.text();
    }

    @Override
    public void entry(Slice key, Slice value) throws DamagedException {
        switch (bucket) {
            case "members" -> members.add(member(value));
            case "cluster" -> cluster(key, value);
            case "meta" -> meta(key, value);
            case "auth" -> authentication |= key.is("authEnabled") && value.length() == 1 && value.at(0) == 1;
            case "authUsers" -> users.add(user(StoredMessage.of(value)));
            case "authRoles" -> role(StoredMessage.of(value));
            case "alarm" -> alarms.add(alarm(StoredMessage.of(key)));
            case "lease" -> leases++;
            case "members_removed" -> removed++;
            default -> {
                // StoredKeys reads the keys; the other buckets contain nothing of use to an operator.
            }
        }
    }

    /** A member as etcd stores it, in the database or in the log. */
    public static Member member(Slice json) throws DamagedException {
        return MemberJson.read(json.text());
    }

    private void cluster(Slice key, Slice value) {
        if (key.is("clusterVersion")) {
            clusterVersion = EtcdVersion.parse(value.text());
        }
    }

    private void meta(Slice key, Slice value) {
        if (key.is("confState")) {
            raft = MemberJson.lists(value.text());
        }
        if (value.length() != Long.BYTES) {
            return;
        }
        if (key.is("consistent_index")) {
            consistentIndex = value.number();
        } else if (key.is("term")) {
            term = value.number();
        }
    }

    private static StoredCluster.User user(StoredMessage user) {
        return new StoredCluster.User(
                user.bytes(1).text(),
                user.all(3).stream().map(Slice::text).toList(),
                user.bytes(2).text());
    }

    private void role(StoredMessage role) throws DamagedException {
        List<Permission> permissions = new ArrayList<>();
        for (Slice each : role.all(2)) {
            StoredMessage permission = StoredMessage.of(each);
            permissions.add(new Permission(
                    constant(Permission.Type.values(), permission.number(1)),
                    new KeyRange(permission.bytes(2), permission.bytes(3))));
        }
        roles.put(role.bytes(1).text(), permissions);
    }

    private static Alarm alarm(StoredMessage alarm) throws DamagedException {
        return new Alarm(alarm.number(1), constant(Alarm.Type.values(), alarm.number(2)));
    }

    /** The constant with this number. The constants are declared in the order of etcd's numbers. */
    private static <E> E constant(E[] constants, long number) throws DamagedException {
        if (number < 0 || number >= constants.length) {
            throw new DamagedException("has an entry from a newer etcd version that quorate does not support");
        }
        return constants[(int) number];
    }

    /** Whether the members are in raft's configuration, which etcd stores with each change of members since 3.5. */
    public boolean raftHasAllMembers() {
        return members.stream().allMatch(member -> isAmong("voters", member) || isAmong("learners", member));
    }

    private boolean isAmong(String group, Member member) {
        return raft.getOrDefault(group, List.of()).contains(Long.toUnsignedString(member.id()));
    }

    /** A member never loses its vote, and only raft's configuration has every promotion (etcd issue 19557). */
    public StoredCluster cluster() {
        List<Member> listed = members.stream()
                .map(member -> isAmong("voters", member)
                        ? new Member(member.id(), member.name(), member.peerUrls(), member.clientUrls(), false)
                        : member)
                .toList();
        return new StoredCluster(
                clusterVersion, consistentIndex, term, listed, authentication, users, roles, alarms, leases, removed);
    }

    /** Reads a member as etcd stores it. Uses only Jackson's parser, as its mapper would add 60 ms to {@code snapshot save}. */
    private static final class MemberJson {

        private static final JsonFactory JSON = new JsonFactory();

        static Member read(String text) throws DamagedException {
            try (JsonParser json = JSON.createParser(text)) {
                return member(json);
            } catch (IOException e) {
                throw new DamagedException("has a member record that cannot be read");
            }
        }

        /** The lists in an object, by their names. None if it is damaged, which the check of a database reports. */
        static Map<String, List<String>> lists(String text) {
            Map<String, List<String>> lists = new TreeMap<>();
            try (JsonParser json = JSON.createParser(text)) {
                json.nextToken();
                for (String field = json.nextFieldName(); field != null; field = json.nextFieldName()) {
                    json.nextToken();
                    lists.put(field, texts(json));
                }
                return lists;
            } catch (IOException _) {
                return Map.of();
            }
        }

        private static Member member(JsonParser json) throws IOException {
            long id = 0;
            String name = "";
            List<String> peerUrls = List.of();
            List<String> clientUrls = List.of();
            boolean learner = false;
            boolean isObject = json.nextToken() == JsonToken.START_OBJECT;
            while (isObject && json.nextToken() == JsonToken.FIELD_NAME) {
                String field = json.currentName();
                JsonToken value = json.nextToken();
                switch (field) {
                    case "id" ->
                        id = value.isNumeric() ? json.getBigIntegerValue().longValue() : 0;
                    case "name" -> name = json.getValueAsString("");
                    case "peerURLs" -> peerUrls = texts(json);
                    case "clientURLs" -> clientUrls = texts(json);
                    case "isLearner" -> learner = json.getValueAsBoolean();
                    default -> {}
                }
                json.skipChildren();
            }
            return new Member(id, name, peerUrls, clientUrls, learner);
        }

        private static List<String> texts(JsonParser json) throws IOException {
            List<String> texts = new ArrayList<>();
            boolean isList = json.isExpectedStartArrayToken();
            while (isList && json.nextToken() != JsonToken.END_ARRAY) {
                texts.add(json.getValueAsString(""));
                json.skipChildren();
            }
            return texts;
        }
    }
}
