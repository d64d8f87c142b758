package dev.quorate.feature.admin.access;

import dev.quorate.adapter.etcd.Access;
import dev.quorate.adapter.etcd.Access.Permission;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Whether etcd allows a query. As in etcd, the permissions of all the user's roles are combined, and the role root may do
 * everything.
 *
 * @param roles the user's roles
 * @param grounds the permissions that allow it; if it is refused, those that allow a part of it
 * @param idle whether authentication is disabled, so that etcd checks no permissions
 */
record AccessDecision(
        AccessQuery query, boolean allowed, List<String> roles, List<GrantingPermission> grounds, boolean idle) {

    static AccessDecision on(AccessQuery query, Access access) {
        List<String> roles = access.rolesOf(query.user()).names();
        boolean idle = isOff(access);
        if (roles.contains(RootUser.NAME)) {
            return new AccessDecision(query, true, roles, List.of(GrantingPermission.ofRoot()), idle);
        }
        Interval wanted = Interval.of(query.keys());
        List<GrantingPermission> grounds = grounds(query, wanted, roles, access);
        List<Interval> granted =
                grounds.stream().flatMap(ground -> ground.interval().stream()).toList();
        Optional<GrantingPermission> sufficient = grounds.stream()
                .filter(ground ->
                        ground.interval().filter(part -> part.covers(wanted)).isPresent())
                .findFirst();
        return new AccessDecision(
                query,
                wanted.coveredBy(granted),
                roles,
                sufficient.map(List::of).orElse(grounds),
                idle);
    }

    private static List<GrantingPermission> grounds(
            AccessQuery query, Interval wanted, List<String> roles, Access access) {
        List<GrantingPermission> grounds = new ArrayList<>();
        for (String role : roles) {
            for (Permission permission : access.permissionsOf(role).permissions()) {
                boolean concerns = Interval.of(permission.range()).overlaps(wanted);
                if (concerns && query.right().grantedBy(permission)) {
                    grounds.add(new GrantingPermission(role, Optional.of(permission)));
                }
            }
        }
        return grounds;
    }

    /**
     * Whether authentication is disabled. If the status is not available, as in etcd 3.4 or without permission, it counts as
     * enabled.
     */
    private static boolean isOff(Access access) {
        try {
            return !access.status().enabled();
        } catch (OperatorException e) {
            return false;
        }
    }

    /** @throws OperatorException if it is refused, so that scripts can use the exit status */
    void requireAllowed() {
        if (allowed) {
            return;
        }
        String role = roles.isEmpty() ? "ROLE" : roles.getFirst();
        String hint = "to allow the access, run: role grant-permission " + role + " "
                + query.right().verb() + " KEY";
        throw OperatorException.of(ExitCode.ERROR, query.user() + " is not allowed to " + query.deed(), hint);
    }
}
