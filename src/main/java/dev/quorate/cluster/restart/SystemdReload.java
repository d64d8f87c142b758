package dev.quorate.cluster.restart;

import dev.quorate.adapter.remote.ShellScript;
import dev.quorate.cluster.node.Node;

/** Makes systemd reload its units on the host of a member, without hiding that the member needs a restart for a removed drop-in. */
public final class SystemdReload {

    private static final ShellScript RELOAD =
            new ShellScript("reload the units of systemd", "reload_units \"$1\"").withReloadFunction();

    private SystemdReload() {}

    /** {@code systemctl enable} and {@code disable} also reload, so this belongs before them. */
    public static void on(Node member) throws InterruptedException {
        member.host().run(RELOAD.changes(member.service())).orThrow();
    }
}
