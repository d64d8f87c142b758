package dev.quorate.adapter.remote.ssh;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;

/**
 * Lets a thread that is already interrupted write to a socket without closing it. When a connection fails, sshj says goodbye on
 * such a thread, which would end the connection to the jump host too.
 */
final class UninterruptedOutput extends FilterOutputStream {

    UninterruptedOutput(OutputStream out) {
        super(out);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        boolean interrupted = Thread.interrupted();
        try {
            out.write(bytes, offset, length);
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Does not flush, because that may wait for a write that is blocked. */
    @Override
    public void close() throws IOException {
        out.close();
    }
}
