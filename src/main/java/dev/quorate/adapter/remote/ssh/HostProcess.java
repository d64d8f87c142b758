package dev.quorate.adapter.remote.ssh;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.concurrent.TimeoutException;

/** A command line that runs on a host, with its three streams. */
interface HostProcess extends AutoCloseable {

    OutputStream input();

    InputStream output();

    InputStream errors();

    /**
     * Called after both output streams have ended.
     *
     * @return the exit status; 128 plus the signal number if a signal ended the command
     * @throws IOException if the connection was lost
     */
    int status(Duration timeout) throws IOException, InterruptedException, TimeoutException;

    /** Sends what precedes the command's own input. If the process has exited, its output and status tell why. */
    default void sendFirst(byte[] bytes) throws InterruptedException {
        try {
            input().write(bytes);
            input().flush();
        } catch (IOException e) {
            try {
                Interruptions.rethrow(e);
            } catch (InterruptedException interruption) {
                close();
                throw interruption;
            }
        }
    }

    /** Releases the streams without waiting. A command that has not ended may keep running. */
    @Override
    void close();
}
