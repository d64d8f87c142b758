package dev.quorate.feature.admin.access;

import dev.quorate.adapter.etcd.EtcdSettings.Credentials;
import dev.quorate.backup.schedule.BackupLogins;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.feature.SharedServices;
import dev.quorate.kernel.command.EndOfInputException;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.command.ReplayNotes;
import dev.quorate.kernel.guard.Confirmation;
import dev.quorate.session.KeptLogin;
import java.util.Optional;

/** Keeps a change of logins from locking out Quorate itself: the console, the saved context and the backups on the hosts. */
record OwnLogins(SharedServices shared) {

    /** Logs the console in with {@code typed}, and offers to save that login. */
    void stayLoggedIn(Invocation invocation, Credentials typed) {
        Optional<String> context = kept().context();
        kept().logIn(typed);
        invocation.note("you are now logged in as root");
        if (context.isPresent() && ReplayNotes.unnoted(() -> agreesToKeep(invocation, context.get()))) {
            kept().keep(context.get(), typed);
            invocation.note("new consoles and scripts on " + context.get() + " will log in as root");
        } else {
            invocation.note("to log in later, run set user root, or add --user root to a command");
        }
        ReplayNotes.current()
                .warn("the commands after it need a login; run the script with --user root --password-file FILE");
    }

    /** Authentication stays enabled if there is no answer, so Ctrl-D must not make the command fail. */
    private boolean agreesToKeep(Invocation invocation, String context) {
        invocation.note(
                "New consoles and scripts need a login too. Quorate can save the password, unencrypted and readable only by you, in");
        invocation.note("  " + shared.contexts().passwordFile(context));
        try {
            return Confirmation.isYes(invocation.readLine("Keep this login in the context " + context + "? (yes/no) "));
        } catch (EndOfInputException _) {
            return false;
        }
    }

    void afterEnabling(Invocation invocation) {
        backups(invocation).ifPresent(backups -> backups.afterEnabling().forEach(invocation::note));
    }

    void afterNewPassword(Invocation invocation, Credentials changed) {
        if (!invocation.dryRun()) {
            kept().follow(kept().context(), changed, invocation::note);
        }
        warnOfBackups(invocation, changed.user());
    }

    void warnOfBackups(Invocation invocation, String user) {
        backups(invocation).ifPresent(backups -> backups.afterChangeOf(user).forEach(invocation::note));
    }

    private Optional<BackupLogins> backups(Invocation invocation) {
        if (invocation.dryRun()) {
            return Optional.empty();
        }
        return kept().context()
                .map(name -> new BackupLogins(
                        new ClusterDirectory(shared.stateDirectory().cluster(name))));
    }

    private KeptLogin kept() {
        return new KeptLogin(shared.contexts(), shared.resolver(), shared.sessions(), shared.connections());
    }
}
