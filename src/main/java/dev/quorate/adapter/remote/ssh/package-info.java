/**
 * A host over SSH, on which nothing needs to be installed: commands, files written by commands, and systemd services.
 *
 * <p>The only package that uses sshj. It rests on three decisions. Files are written by commands, not by SFTP, because SFTP
 * cannot become root and a stream into a command is as fast. Every command first reports its process group, so that an
 * interrupted command can be ended on the host, even under sudo, where sshd may not signal it. The host key is checked before
 * the operator is asked: an unknown key ends the first connection and is shown, and a second connection is made if the
 * operator accepts it.
 *
 * <p>A session costs several round trips, a login shell and sudo. So ordinary commands go to long-lived shells
 * ({@code ShellPool}), and cost one round trip. Streams, large inputs and every command for which no shell is available run in a
 * session of their own.
 *
 * <p>The login shell sees one fixed line ({@code LoginShell}), and all output is marked ({@code HostSession}), so neither the kind of
 * that shell nor its greetings matter.
 *
 * <p>Each server on a route has its own {@code SshLink}, of sshj or of the system's ssh. {@code ServerAdmission} checks the host key
 * for both, and only then does {@code LoginAttempt} choose between them.
 *
 * <p>If a login would lead back to this machine ({@code ThisMachine}) and is not set up, only the {@code Transport} differs: the same command lines run
 * in a local shell, with the same sudo, files and services. {@code ProgramHost} does the same through a program such as kubectl.
 *
 * <p>{@code ssh -G} resolves the configuration of a host, so that it means what it means to {@code ssh}; a reader of our own
 * serves machines without OpenSSH. Both yield {@code SshOptions}. A setting that changes the route or the trust is applied or
 * named in a message. {@code known_hosts} is parsed here, because sshj does not report which line contradicts a changed key.
 *
 * <p>Our reader understands {@code Host}, {@code Include}, and {@code Match} with {@code all}, {@code host}, {@code originalhost},
 * {@code user} and {@code localuser}, in {@code ~/.ssh/config} and {@code /etc/ssh/ssh_config}. A refused login is not repeated with
 * the same keys, because OpenSSH 9.8 and later block an address after a few refusals.
 */
@NullMarked
package dev.quorate.adapter.remote.ssh;

import org.jspecify.annotations.NullMarked;
