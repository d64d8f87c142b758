package dev.quorate.adapter.remote.ssh;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;

/** A TCP connection that starts on a host, as with {@code ssh -L}. */
public record ForwardedConnection(InputStream input, OutputStream output, Closeable connection) implements Closeable {

    @Override
    public void close() throws IOException {
        connection.close();
    }
}
