package dev.quorate.adapter.remote.ssh;

import dev.quorate.base.concurrent.Daemons;
import dev.quorate.base.environment.OperatingSystem;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeoutException;

/**
 * Runs commands on this machine under the conditions that sshd would give them: in a session of their own without a terminal, in the
 * home directory, and without the operator's environment variables and umask. etcd's programs would obey {@code ETCD_*} variables.
 */
record LocalShell(SshHop end) implements LoginTransport {

    private static final int CONNECT_TIMEOUT_MILLIS = 2000;
    private static final String PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

    @Override
    public boolean alive() {
        return true;
    }

    @Override
    public void close() {}

    @Override
    public HostProcess start(String line, Runnable makeRoom) {
        OperatingSystem.requireLinux("using this machine as a host");
        Path home = end.tokens().home();
        String user = SshTokens.localUser();
        ProcessBuilder builder = new ProcessBuilder("/bin/sh", "-c", "umask 022; exec setsid sh -c \"$1\"", "sh", line)
                .directory((Files.isDirectory(home) && Files.isExecutable(home) ? home : Path.of("/")).toFile());
        builder.environment().clear();
        builder.environment().putAll(Map.of("PATH", PATH, "HOME", home.toString(), "USER", user, "LOGNAME", user));
        try {
            return new LocalProcess(builder.start());
        } catch (IOException e) {
            String what = "cannot start a shell for %s, which is this machine: %s".formatted(host(), e.getMessage());
            throw OperatorException.of(ExitCode.IO, what, e);
        }
    }

    @Override
    public ForwardedConnection forward(String address, int port) throws IOException {
        Socket socket = new Socket();
        socket.setTcpNoDelay(true);
        socket.connect(new InetSocketAddress(address, port), CONNECT_TIMEOUT_MILLIS);
        return new ForwardedConnection(socket.getInputStream(), socket.getOutputStream(), socket);
    }

    private record LocalProcess(Process process) implements HostProcess {

        @Override
        public OutputStream input() {
            return process.getOutputStream();
        }

        @Override
        public InputStream output() {
            return process.getInputStream();
        }

        @Override
        public InputStream errors() {
            return process.getErrorStream();
        }

        @Override
        public int status(Duration timeout) throws InterruptedException, TimeoutException {
            if (!process.waitFor(timeout)) {
                throw new TimeoutException();
            }
            return process.exitValue();
        }

        /** In the background, because closing the input waits for a write that is blocked. */
        @Override
        public void close() {
            Daemons.start("shell close", new FutureTask<>(() -> {
                input().close();
                return process;
            }));
        }
    }
}
