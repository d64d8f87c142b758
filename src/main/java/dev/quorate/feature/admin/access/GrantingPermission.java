package dev.quorate.feature.admin.access;

import dev.quorate.adapter.etcd.Access.Permission;
import dev.quorate.kernel.output.Tree;
import dev.quorate.session.view.PermissionText;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * A permission that allows a user to do something, and the role that has it.
 *
 * @param permission empty for the role root, which may do everything
 */
record GrantingPermission(String role, Optional<Permission> permission) {

    static GrantingPermission ofRoot() {
        return new GrantingPermission(RootUser.NAME, Optional.empty());
    }

    Optional<Interval> interval() {
        return permission.map(Permission::range).map(Interval::of);
    }

    /** {@code role app: readwrite foo (prefix)}. */
    String text() {
        return "role " + role + ": "
                + permission
                        .map(has -> has.type().name().toLowerCase(Locale.ROOT) + " " + PermissionText.cell(has.range()))
                        .orElse("everything");
    }

    Tree tree() {
        Tree.Builder fields = Tree.fields().put("role", role);
        permission.ifPresent(
                has -> fields.put("perm", RoleView.trees(List.of(has)).getFirst()));
        return fields.build();
    }
}
