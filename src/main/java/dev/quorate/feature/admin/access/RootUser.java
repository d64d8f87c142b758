package dev.quorate.feature.admin.access;

import dev.quorate.adapter.etcd.Access;
import java.util.List;

/** The user root and its role root, which etcd requires before authentication can be enabled. */
final class RootUser {

    static final String NAME = "root";

    private RootUser() {}

    /** Whether the user exists. Without it, etcd refuses to enable authentication. */
    static boolean exists(Access access) {
        return has(access.users().names());
    }

    /** Grants the role root to the user root, as etcdctl does. */
    static void giveRole(Access access) {
        if (has(access.rolesOf(NAME).names())) {
            return;
        }
        if (!has(access.roles().names())) {
            access.addRole(NAME);
        }
        access.grantRole(NAME, NAME);
    }

    private static boolean has(List<String> names) {
        return names.contains(NAME);
    }
}
