package dev.quorate.adapter.remote.ssh;

import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.adapter.remote.ShellScript;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A command in a session of its own, whose output is separated from whatever login scripts and sudo print.
 *
 * <p>The marks are printed under sudo, because sudo can lose the end of the output when it logs it. Whether sudo reads the
 * password depends on rules that may change at any time, so the input has a marked beginning too.
 */
final class HostSession implements HostProcess {

    /** On the RHEL family, sudo's {@code secure_path} lacks the directories into which kubeadm and containerd are often installed. */
    private static final String EXTEND_PATH = "export PATH=\"$PATH:/usr/local/sbin:/usr/local/bin:/opt/bin\"; ";

    /** The process group is what an interruption ends. */
    private static final String REPORT_GROUP =
            "read -r a b c d group rest </proc/$$/stat && echo \"" + GroupMark.WORD + " $group\" >&2; ";

    private static final String EXECUTE = "exec \"$@\"";
    private static final String BEGIN =
            ShellScript.file("begin-session", "begin a session").text() + EXTEND_PATH;
    private static final String MEASURE =
            ShellScript.file("measure-output", "run a command").text();
    private static final Pattern SUMMARY = Pattern.compile("(\\d{1,3}) (?:(\\d{1,18})|uncounted)");

    /** The statuses after SIGHUP, SIGINT, SIGKILL and SIGTERM. */
    private static final Set<Integer> KILLED = Set.of(129, 130, 137, 143);

    private final HostProcess process;
    private final boolean measured;
    private final SessionStream output;
    private final SessionStream errors;

    private HostSession(HostProcess process, boolean measured) throws InterruptedException {
        String mark = MarkedStream.randomMark();
        this.process = process;
        this.measured = measured;
        output = new SessionStream(process.output(), mark, measured);
        errors = new SessionStream(process.errors(), mark, measured);
        process.sendFirst(("quorate-input-begins" + mark + "\n").getBytes(StandardCharsets.US_ASCII));
    }

    /** Starts a command that reports its process group, and whose output is checked for its end and its length. */
    static HostSession run(Transport transport, Elevation elevation, ShellCommand command, Runnable makeRoom)
            throws IOException, InterruptedException {
        return new HostSession(
                elevation.start(transport, BEGIN + REPORT_GROUP + MEASURE, words(command), makeRoom), true);
    }

    /** Starts a command that has a protocol of its own. No byte of its output is held back. */
    static HostSession open(Transport transport, Elevation elevation, ShellCommand command, Runnable makeRoom)
            throws IOException, InterruptedException {
        return new HostSession(elevation.start(transport, BEGIN + EXECUTE, words(command), makeRoom), false);
    }

    /** The words that run {@code command} in an open session, after they have reported its process group. */
    static String entering(ShellCommand command) {
        return Elevation.shell(REPORT_GROUP + EXECUTE, words(command));
    }

    /** A shell would silently drop a NUL, and so run another command. */
    private static String words(ShellCommand command) {
        String line = command.line();
        if (line.indexOf('\0') >= 0) {
            throw OperatorException.of(ExitCode.INVALID_INPUT, "a command for a host cannot contain a NUL character");
        }
        return line;
    }

    @Override
    public OutputStream input() {
        return process.input();
    }

    @Override
    public InputStream output() {
        return output;
    }

    @Override
    public InputStream errors() {
        return errors;
    }

    /**
     * @throws NoShellException if the command did not begin
     * @throws BrokenOutputException if its output is not complete
     */
    @Override
    public int status(Duration timeout) throws IOException, InterruptedException, TimeoutException {
        int status = process.status(timeout);
        if (!output.hasBegun() && !errors.hasBegun()) {
            throw new NoShellException(status, (output.greeting() + " " + errors.greeting()).strip());
        }
        if (!measured || KILLED.contains(status)) {
            return status;
        }
        Matcher summary = SUMMARY.matcher(output.summary().orElse(""));
        if (!summary.matches() || errors.summary().isEmpty()) {
            throw BrokenOutputException.cutOff(output.length());
        }
        if (summary.group(2) != null && Long.parseLong(summary.group(2)) != output.length()) {
            throw BrokenOutputException.changed(Long.parseLong(summary.group(2)), output.length());
        }
        return Integer.parseInt(summary.group(1));
    }

    @Override
    public void close() {
        process.close();
    }
}
