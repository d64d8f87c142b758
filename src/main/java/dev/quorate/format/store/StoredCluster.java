package dev.quorate.format.store;

import dev.quorate.adapter.etcd.Access.Permission;
import dev.quorate.adapter.etcd.Alarm;
import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.adapter.etcd.Member;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a database contains about its cluster, apart from the keys.
 *
 * @param clusterVersion the lowest minor version of its members, such as {@code 3.5.0}
 * @param consistentIndex index of the last raft log entry that was applied to the database
 * @param term of that entry; 0 before etcd 3.5
 * @param authentication whether authentication is enabled
 * @param roles the permissions of each role, by its name
 * @param leases number of leases
 * @param removed number of members that were removed
 */
public record StoredCluster(
        Optional<EtcdVersion> clusterVersion,
        long consistentIndex,
        long term,
        List<Member> members,
        boolean authentication,
        List<User> users,
        Map<String, List<Permission>> roles,
        List<Alarm> alarms,
        long leases,
        long removed) {

    /** The name of the user, and of the role, that may do everything. */
    public static final String ROOT = "root";

    /** A user with the names of its roles. */
    public record User(String name, List<String> roles, String passwordHash) {

        @Override
        public String toString() {
            return name + " " + roles;
        }
    }

    public StoredCluster withMembers(List<Member> others) {
        return new StoredCluster(
                clusterVersion, consistentIndex, term, others, authentication, users, roles, alarms, leases, removed);
    }

    public Optional<User> user(String name) {
        return users.stream().filter(user -> user.name().equals(name)).findFirst();
    }

    public boolean isAdministrator(String name) {
        return user(name).filter(user -> user.roles().contains(ROOT)).isPresent();
    }

    /** The role root can be granted without having been added. */
    public boolean hasRole(String name) {
        return name.equals(ROOT) || roles.containsKey(name);
    }

    /** The roles that users have, but that do not exist. */
    public Stream<String> missingRoles() {
        return users.stream()
                .flatMap(user -> user.roles().stream())
                .filter(role -> !hasRole(role))
                .distinct();
    }

    /** Each alarm with the name of its member: {@code NOSPACE of etcd1}. */
    public List<String> alarmTexts() {
        return alarms.stream()
                .map(alarm -> alarm.type() + " of " + nameOf(alarm.memberId()))
                .toList();
    }

    private String nameOf(long id) {
        return members.stream()
                .filter(member -> member.id() == id)
                .map(Member::name)
                .findFirst()
                .orElse(Long.toHexString(id));
    }
}
