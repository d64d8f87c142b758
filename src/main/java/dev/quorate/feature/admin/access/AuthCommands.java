package dev.quorate.feature.admin.access;

import dev.quorate.adapter.etcd.Access;
import dev.quorate.kernel.command.CommandGroup;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.Effect;
import dev.quorate.kernel.command.Flag;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.command.ValueTypes;
import dev.quorate.kernel.output.PlainView;
import dev.quorate.kernel.output.Table;
import dev.quorate.kernel.output.Tree;
import dev.quorate.kernel.output.View;
import dev.quorate.session.Connections;
import java.time.Duration;
import java.util.List;

/** {@code auth …}. */
record AuthCommands(Connections connections, AuthGuard guard, AuthGuard.Notice notice, AuthGuard.Notice afterwards)
        implements CommandGroup {

    private static final Flag<Duration> CONFIRM_WITHIN = Flag.value(
            "confirm-within",
            ValueTypes.DURATION,
            Duration.ofSeconds(60),
            "at a terminal, how long to wait for confirmation before authentication is disabled again");
    private static final Flag<Boolean> VERIFY_LOGIN = Flag.bool(
            "verify-login",
            "in a script, enables authentication only if the current user can log in and has the role root");

    @Override
    public List<CommandSpec> commands() {
        return List.of(
                AccessWords.command("auth enable", "Enables authentication: every client must log in")
                        .effect(Effect.DISRUPTS)
                        .details("""
                            The user root must exist. It is granted the role root if it does not have that role yet.

                            At a terminal, Quorate first shows the known clients that need a login; there may be others.
                            It then tests the login of root on a second connection. If the login fails, or if
                            you do not confirm in time, authentication is disabled again. A background process does this even
                            if the console is killed. In a script or with --yes, authentication is enabled immediately, as
                            etcdctl does.

                            At the prompt, the console stays logged in as root, and offers to save that login in the context.

                              user add root
                              auth enable
                            """)
                        .flags(CONFIRM_WITHIN, VERIFY_LOGIN)
                        .runs(this::enable),
                AccessWords.command("auth disable", "Disables authentication: clients do not have to log in")
                        .example("auth disable")
                        .effect(Effect.DISRUPTS)
                        .runs(this::disable),
                AccessWords.command("auth status", "Shows whether authentication is enabled (etcd 3.5 and newer)")
                        .example("auth status")
                        .runs(this::status));
    }

    private void enable(Invocation invocation) throws InterruptedException {
        Access access = access();
        if (!RootUser.exists(access)) {
            access.enable(); // etcd refuses, and says why
        } else if ((invocation.interactive() || invocation.get(VERIFY_LOGIN)) && !invocation.dryRun()) {
            guard.enableOnTrial(invocation, invocation.get(CONFIRM_WITHIN), notice);
        } else {
            notice.show(invocation);
            RootUser.giveRole(access);
            access.enable();
        }
        invocation.print(switched(true));
        afterwards.show(invocation);
    }

    private void disable(Invocation invocation) {
        guard.beforeDisabling(invocation);
        access().disable();
        invocation.print(switched(false));
    }

    private void status(Invocation invocation) {
        invocation.print(new AuthStatusView(access().status()));
    }

    private Access access() {
        return connections.client().access();
    }

    static View switched(boolean enabled) {
        return new PlainView(
                Tree.fields().put("enabled", enabled).build(),
                Table.leftAligned(List.of("authentication"), List.of(List.of(enabled ? "enabled" : "disabled"))),
                List.of(enabled ? "Authentication Enabled" : "Authentication Disabled"));
    }
}
