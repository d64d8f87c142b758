package dev.quorate.feature.admin.access;

import static dev.quorate.feature.admin.access.AccessWords.command;

import dev.quorate.adapter.etcd.Access;
import dev.quorate.adapter.etcd.EtcdSettings.Credentials;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.kernel.command.Argument;
import dev.quorate.kernel.command.CommandGroup;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.Effect;
import dev.quorate.kernel.command.Flag;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.command.ValueTypes;
import dev.quorate.kernel.output.OutputFormat;
import dev.quorate.session.Connections;
import java.util.List;

/** {@code user …}. */
record UserCommands(Connections connections, CutOffNotice notice, OwnLogins own, boolean asEtcdctl)
        implements CommandGroup {

    private static final String ADD_DETAILS = """
            Asks for the password twice. With --interactive=false, the password is read from standard input.

              user add ann
              user add ann --new-user-password @file:password-file
              user add ann --no-password       # ann is the common name of a certificate
            """;
    private static final String DELETE_DETAILS =
            "At a terminal, shows which clients may log in as the user. At the prompt of the console, also asks you to confirm.";
    private static final String PASSWORD_DETAILS = """
            Asks for the password twice. With --interactive=false, the password is read from standard input.
            Clients that have the old password are refused at once. At a terminal, Quorate first shows which clients
            these may be. A password that Quorate has saved in the context is updated. If the backups on the hosts
            log in as the user, Quorate shows the command that gives them the new password.""";
    private static final Argument<String> NEW_USER =
            Argument.required("user[:password]", ValueTypes.LOGIN.named("user"), "name of the new user");
    private static final Flag<Boolean> DETAIL = Flag.bool("detail", "also show the permissions of each role");

    @Override
    public List<CommandSpec> commands() {
        return List.of(
                command("user add", "Adds a user")
                        .sends("Auth.UserAdd")
                        .effect(Effect.WRITES)
                        .details(ADD_DETAILS)
                        .arguments(NEW_USER)
                        .flags(NewPassword.INTERACTIVE, NewPassword.GIVEN, NewPassword.NONE)
                        .runs(this::add),
                command("user delete", "Deletes a user")
                        .example("user delete ann")
                        .details(DELETE_DETAILS)
                        .effect(Effect.DISRUPTS)
                        .arguments(AccessWords.USER)
                        .runs(this::delete),
                command("user get", "Shows the roles of a user")
                        .example("user get ann --detail")
                        .arguments(AccessWords.USER)
                        .flags(DETAIL)
                        .runs(this::get),
                command("user list", "Lists the users").example("user list").runs(this::list),
                command("user passwd", "Changes the password of a user")
                        .sends("Auth.UserChangePassword")
                        .example("user passwd ann")
                        .effect(Effect.DISRUPTS)
                        .details(PASSWORD_DETAILS)
                        .arguments(AccessWords.USER_WITH_PASSWORD)
                        .flags(NewPassword.INTERACTIVE, NewPassword.GIVEN)
                        .runs(this::changePassword),
                command("user grant-role", "Grants a role to a user")
                        .example("user grant-role ann app")
                        .effect(Effect.WRITES)
                        .arguments(AccessWords.USER, AccessWords.ROLE)
                        .runs(this::grantRole),
                command("user revoke-role", "Revokes a role from a user")
                        .example("user revoke-role ann app")
                        .effect(Effect.DISRUPTS)
                        .arguments(AccessWords.USER, AccessWords.ROLE)
                        .runs(this::revokeRole));
    }

    private void add(Invocation invocation) {
        NewUser user = NewUser.of(invocation, invocation.get(NEW_USER));
        user.password().ifPresent(password -> refuseEmpty(user.name(), password));
        invocation.print(ChangeView.ofUser(user.name(), "created", user.add(access())));
    }

    private void delete(Invocation invocation) throws InterruptedException {
        String user = invocation.get(AccessWords.USER);
        notice.confirmDeletion(invocation, user);
        invocation.print(ChangeView.ofUser(user, "deleted", access().deleteUser(user)));
        own.warnOfBackups(invocation, user);
    }

    private void get(Invocation invocation) {
        String user = invocation.get(AccessWords.USER);
        Access access = access();
        Access.Names roles = access.rolesOf(user);
        if (invocation.get(DETAIL)) {
            UserDetail.print(user, roles.names(), access, invocation);
            return;
        }
        invocation.print(new UserView(user, roles));
    }

    private void list(Invocation invocation) {
        Access.Names users = access().users();
        boolean withRoles = invocation.format() == OutputFormat.AUTO && !asEtcdctl;
        invocation.print(withRoles ? new UserRolesView(access(), users) : new NamesView("user", users));
    }

    private void changePassword(Invocation invocation) throws InterruptedException {
        String user = invocation.get(AccessWords.USER_WITH_PASSWORD);
        if (!invocation.given(NewPassword.GIVEN)) {
            notice.beforeNewPassword(invocation, user);
        }
        String password = invocation.get(NewPassword.GIVEN).orElseGet(() -> NewPassword.of(invocation, user));
        refuseEmpty(user, password);
        invocation.print(ChangeView.ofPassword(user, access().changePassword(user, password)));
        own.afterNewPassword(invocation, new Credentials(user, password));
    }

    /** etcd and etcdctl accept an empty password, which usually comes from an unset variable or an empty file. */
    private void refuseEmpty(String user, String password) {
        if (password.isEmpty() && !asEtcdctl) {
            throw OperatorException.of(
                    ExitCode.BAD_ARGUMENTS,
                    "the new password of %s is empty, so anyone could log in as %1$s; nothing was changed"
                            .formatted(user),
                    "specify a password; to create a user who logs in only with a certificate, use 'user add --no-password'");
        }
    }

    private void grantRole(Invocation invocation) {
        String user = invocation.get(AccessWords.USER);
        String role = invocation.get(AccessWords.ROLE);
        invocation.print(ChangeView.ofGrant(user, role, "is granted to", access().grantRole(user, role)));
    }

    private void revokeRole(Invocation invocation) {
        String user = invocation.get(AccessWords.USER);
        String role = invocation.get(AccessWords.ROLE);
        invocation.print(ChangeView.ofGrant(user, role, "is revoked from", access().revokeRole(user, role)));
    }

    private Access access() {
        return connections.client().access();
    }
}
