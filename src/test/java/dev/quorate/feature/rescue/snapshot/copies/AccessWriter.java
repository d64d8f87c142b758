package dev.quorate.feature.rescue.snapshot.copies;

import static dev.quorate.feature.rescue.snapshot.copies.JournalWriter.done;
import static dev.quorate.feature.rescue.snapshot.copies.RestoredEtcd.bytes;

import io.etcd.jetcd.Auth;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.auth.Permission;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;

/** Keeps so many users and roles that they have pages of their own, and changes them. */
final class AccessWriter {

    private static final int COUNT = 24;

    private final SplittableRandom random;
    private final List<ByteSequence> users = new ArrayList<>();
    private final List<ByteSequence> roles = new ArrayList<>();
    private int names;

    AccessWriter(long seed) {
        this.random = new SplittableRandom(seed);
    }

    void fill(Auth auth) throws Exception {
        for (int each = 0; each < COUNT; each++) {
            done(auth.userAdd(added(users, "user"), bytes("secret")));
            done(auth.roleAdd(added(roles, "role")));
            done(auth.userGrantRole(users.getLast(), roles.getLast()));
            permit(auth, roles.getLast());
        }
    }

    void changeUser(Auth auth) throws Exception {
        switch (random.nextInt(3)) {
            case 0 -> done(auth.userAdd(added(users, "user"), bytes("secret")));
            case 1 -> done(auth.userDelete(users.remove(random.nextInt(users.size()))));
            default -> done(auth.userGrantRole(any(users), any(roles)));
        }
    }

    void changeRole(Auth auth) throws Exception {
        switch (random.nextInt(3)) {
            case 0 -> done(auth.roleAdd(added(roles, "role")));
            case 1 -> done(auth.roleDelete(roles.remove(random.nextInt(roles.size()))));
            default -> permit(auth, any(roles));
        }
    }

    private void permit(Auth auth, ByteSequence role) throws Exception {
        String prefix = "/applications/" + names++;
        done(auth.roleGrantPermission(role, bytes(prefix + "/"), bytes(prefix + "0"), Permission.Type.READWRITE));
    }

    private ByteSequence added(List<ByteSequence> all, String kind) {
        all.add(bytes(kind + names++));
        return all.getLast();
    }

    private ByteSequence any(List<ByteSequence> all) {
        return all.get(random.nextInt(all.size()));
    }

    /** A line for each user with its roles, and for each role with its permissions. */
    static Set<String> served(Auth auth) throws Exception {
        Set<String> lines = new TreeSet<>();
        for (String user : done(auth.userList()).getUsers()) {
            lines.add("user " + user + " " + done(auth.userGet(bytes(user))).getRoles());
        }
        for (String role : done(auth.roleList()).getRoles()) {
            lines.add("role " + role + " "
                    + done(auth.roleGet(bytes(role))).getPermissions().stream()
                            .map(each -> each.getPermType() + " " + each.getKey())
                            .toList());
        }
        return lines;
    }
}
