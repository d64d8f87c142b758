package dev.quorate.adapter.remote.ssh;

import com.hierynomus.sshj.key.KeyAlgorithm;
import com.hierynomus.sshj.key.KeyAlgorithms;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import javax.net.SocketFactory;
import net.schmizz.keepalive.KeepAlive;
import net.schmizz.keepalive.KeepAliveProvider;
import net.schmizz.keepalive.KeepAliveRunner;
import net.schmizz.sshj.Config;
import net.schmizz.sshj.DefaultConfig;
import net.schmizz.sshj.SSHClient;
import net.schmizz.sshj.common.Factory;
import net.schmizz.sshj.common.KeyType;
import net.schmizz.sshj.signature.Signature;
import net.schmizz.sshj.signature.SignatureRSA;
import net.schmizz.sshj.transport.cipher.Cipher;

/** Creates sshj clients, configured to avoid sshj's pitfalls. */
final class Clients {

    private static final int LOST_AFTER = 3;
    private static final Set<String> WEAK_KEY_EXCHANGES =
            Set.of("diffie-hellman-group1-sha1", "diffie-hellman-group14-sha1");

    private final SshLimits limits;
    private final Config config = config();

    Clients(SshLimits limits) {
        this.limits = limits;
    }

    /** A client that is not connected yet. */
    SSHClient client(HostKeyCheck check, Duration timeout) {
        SSHClient client = new SSHClient(config);
        client.addHostKeyVerifier(check);
        client.setTimeout((int) timeout.toMillis());
        client.getTransport().setTimeoutMs((int) timeout.toMillis());
        return client;
    }

    /** Begins the protocol on a connected socket, which the client then owns. */
    static void connect(SSHClient client, SshHop hop, Socket socket) throws IOException {
        client.setSocketFactory(new GivenSocket(new ShortBannerSocket(socket)));
        client.connect(hop.address(), hop.port());
    }

    /**
     * Starts sending keep-alive requests. This happens after the login: a server does not accept them earlier, and the login
     * may wait for an operator. sshj itself would start on connecting.
     */
    void keepAlive(SSHClient client) {
        KeepAlive asking = client.getConnection().getKeepAlive();
        asking.setKeepAliveInterval((int) limits.keepAlive().toSeconds());
        if (asking instanceof KeepAliveRunner runner) {
            runner.setMaxAliveCount(LOST_AFTER);
        }
        asking.setDaemon(true);
        asking.start();
    }

    /**
     * Removes algorithms that OpenSSH no longer offers by default. sshj still has them, and prefers hmac-sha1 and hmac-md5 to
     * hmac-sha2.
     */
    private static Config config() {
        DefaultConfig config = new DefaultConfig();
        config.setKeepAliveProvider(KeepAliveProvider.KEEP_ALIVE);
        config.setKeyExchangeFactories(without(config.getKeyExchangeFactories(), Clients::isWeakKeyExchange));
        config.setCipherFactories(ciphers(config.getCipherFactories()));
        config.setMACFactories(without(config.getMACFactories(), name -> !name.startsWith("hmac-sha2")));
        config.setKeyAlgorithms(keyAlgorithms(config.getKeyAlgorithms()));
        config.setVerifyHostKeyCertificates(false); // TrustedKeys does: sshj knows neither authorities nor aliases
        return config;
    }

    /** Certificates come first, as in OpenSSH. sshj has RSA certificates only with SHA-1. */
    private static List<Factory.Named<KeyAlgorithm>> keyAlgorithms(List<Factory.Named<KeyAlgorithm>> known) {
        List<Factory.Named<KeyAlgorithm>> algorithms =
                new ArrayList<>(without(known, name -> name.startsWith("ssh-dss") || name.startsWith("ssh-rsa")));
        for (Factory.Named<Signature> rsa :
                List.of(new SignatureRSA.FactoryRSASHA512(), new SignatureRSA.FactoryRSASHA256())) {
            algorithms.add(new KeyAlgorithms.Factory(KeyBlobs.certified(rsa.getName()), rsa, KeyType.RSA_CERT));
        }
        algorithms.sort(Comparator.comparing(algorithm -> !KeyBlobs.isCertificate(algorithm.getName())));
        return algorithms;
    }

    /** The fastest cipher comes first: the server takes the first one that it knows. */
    private static List<Factory.Named<Cipher>> ciphers(List<Factory.Named<Cipher>> known) {
        List<Factory.Named<Cipher>> ciphers = new ArrayList<>(List.of(JdkGcmCipher.factory()));
        ciphers.addAll(without(known, name -> isWeakCipher(name) || name.equals(JdkGcmCipher.NAME)));
        return ciphers;
    }

    private static boolean isWeakCipher(String name) {
        return name.endsWith("-cbc") || !(name.startsWith("aes") || name.startsWith("chacha20"));
    }

    private static boolean isWeakKeyExchange(String name) {
        return WEAK_KEY_EXCHANGES.contains(name) || name.contains("group-exchange-sha1");
    }

    private static <T> List<Factory.Named<T>> without(
            List<Factory.Named<T>> factories, java.util.function.Predicate<String> unwanted) {
        return factories.stream()
                .filter(factory -> !unwanted.test(factory.getName()))
                .toList();
    }

    /** Hands sshj a socket that is connected already. */
    static final class GivenSocket extends SocketFactory {

        private final Socket socket;

        GivenSocket(Socket socket) {
            this.socket = socket;
        }

        @Override
        public Socket createSocket() {
            return socket;
        }

        @Override
        public Socket createSocket(String host, int port) {
            return socket;
        }

        @Override
        public Socket createSocket(String host, int port, InetAddress localHost, int localPort) {
            return socket;
        }

        @Override
        public Socket createSocket(InetAddress host, int port) {
            return socket;
        }

        @Override
        public Socket createSocket(InetAddress host, int port, InetAddress localHost, int localPort) {
            return socket;
        }
    }

    /** A socket that limits how much a server may send before its SSH version. sshj itself has no limit. */
    private static final class ShortBannerSocket extends Socket {

        /** The same limit as in OpenSSH. sshj scans the whole line again for each byte. */
        private static final int MAX_LINE_LENGTH = 8 << 10;

        private static final int MAX_BANNER_BYTES = 64 << 10;

        private final Socket socket;

        ShortBannerSocket(Socket socket) {
            this.socket = socket;
        }

        @Override
        public InputStream getInputStream() throws IOException {
            return new Banner(socket.getInputStream());
        }

        /** Counts only bytes that are read one by one, as sshj does up to the version; it reads everything after it in blocks. */
        private static final class Banner extends FilterInputStream {

            private int length;
            private int line;

            Banner(InputStream in) {
                super(in);
            }

            @Override
            public int read() throws IOException {
                int read = super.read();
                length++;
                line = read == '\n' ? 0 : line + 1;
                if (length > MAX_BANNER_BYTES || line > MAX_LINE_LENGTH) {
                    throw new IOException("the server sent too much text without an SSH version string");
                }
                return read;
            }

            @Override
            public int read(byte[] bytes, int offset, int length) throws IOException {
                return in.read(bytes, offset, length);
            }
        }

        @Override
        public OutputStream getOutputStream() throws IOException {
            return new UninterruptedOutput(socket.getOutputStream());
        }

        @Override
        public void bind(SocketAddress address) throws IOException {
            socket.bind(address);
        }

        @Override
        public void connect(SocketAddress address, int timeout) throws IOException {
            socket.connect(address, timeout);
        }

        @Override
        public void setSoTimeout(int timeout) throws SocketException {
            socket.setSoTimeout(timeout);
        }

        @Override
        public boolean isConnected() {
            return socket.isConnected();
        }

        @Override
        public InetAddress getInetAddress() {
            return socket.getInetAddress();
        }

        @Override
        public int getPort() {
            return socket.getPort();
        }

        @Override
        public InetAddress getLocalAddress() {
            return socket.getLocalAddress();
        }

        @Override
        public int getLocalPort() {
            return socket.getLocalPort();
        }

        @Override
        public void close() throws IOException {
            socket.close();
        }
    }
}
