/**
 * A host over SSH, on which nothing needs to be installed: commands, files written by commands, and systemd services.
 *
 * <p>The only package that uses sshj. It rests on three decisions. Files are written by commands, not by SFTP, because SFTP
 * cannot become root and a stream into a command is as fast. Every command first reports its process group, so that an
 * interrupted command can be ended on the host, even under sudo, where sshd may not signal it. The host key is checked before
 * the operator is asked: an unknown key ends the first connection and is shown, and a second connection is made if the
 * operator accepts it.
 *
 * <p>This package parses {@code ~/.ssh/config} and {@code known_hosts} itself: sshj 0.40 cannot read the former, and does not
 * report which line of the latter contradicts a changed key.
 */
@NullMarked
package dev.quorate.adapter.remote.ssh;

import org.jspecify.annotations.NullMarked;
