package dev.quorate.adapter.remote.ssh;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import java.io.EOFException;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import net.schmizz.sshj.SSHClient;
import net.schmizz.sshj.common.Buffer;
import net.schmizz.sshj.userauth.method.AuthMethod;
import net.schmizz.sshj.userauth.method.AuthPublickey;

/** The keys and certificates to offer to one server: those of the agent, and those of files. */
final class LoginKeys {

    private final SSHClient client;
    private final SshHop hop;
    private final List<String> tried;
    private final List<KeyFile> files = new ArrayList<>();
    private final Map<Path, byte[]> certificates = new LinkedHashMap<>();
    private final List<Held> held = new ArrayList<>();

    /** A key in the agent. */
    private record Held(Agent agent, Agent.Identity identity) {

        boolean isOf(KeyFile file) {
            return file.blob()
                    .filter(blob -> KeyBlobs.sameKey(blob, identity.blob()))
                    .isPresent();
        }
    }

    private LoginKeys(SSHClient client, SshHop hop, List<String> tried) {
        this.client = client;
        this.hop = hop;
        this.tried = tried;
    }

    /**
     * @param tried gets a description of each key that is handed out, or that cannot be used
     * @throws OperatorException if a file that the operator named is missing; those of the configuration may be
     */
    static LoginKeys of(SSHClient client, SshHop hop, List<String> tried) {
        var keys = new LoginKeys(client, hop, tried);
        if (LoginMethod.PUBLIC_KEY.turnedOffBy(hop.options()).isEmpty()) {
            keys.openFiles();
            keys.readCertificates();
            agent(hop).ifPresent(keys::list);
        }
        return keys;
    }

    private void openFiles() {
        for (Path path : hop.identities()) {
            if (hop.settings().identities().contains(path) && !Files.isReadable(path)) {
                throw OperatorException.of(
                        ExitCode.INVALID_INPUT,
                        "the private key %s of host %s cannot be read".formatted(path, hop.name()),
                        "specify another key with IdentityFile in ~/.ssh/config, or with ssh.identity in the cluster file");
            }
            files.add(KeyFile.open(client, path, new char[0]));
        }
    }

    private void readCertificates() {
        List<Path> configured = hop.files("certificatefile");
        Stream<Path> nextToKeys = files.stream()
                .map(file -> Path.of(file.path().toString().replaceFirst("(-cert)?\\.pub$", "") + "-cert.pub"));
        Stream.concat(configured.stream(), nextToKeys)
                .forEach(path -> KeyFile.publicKey(path)
                        .filter(blob -> KeyBlobs.isCertificate(KeyBlobs.type(blob)))
                        .ifPresent(blob -> certificates.put(path, blob)));
        configured.stream()
                .filter(path -> !certificates.containsKey(path))
                .forEach(path -> tried.add(path + ", which is missing or not a certificate"));
    }

    static Optional<Agent> agent(SshHop hop) {
        String word = hop.options().value("identityagent").orElse("SSH_AUTH_SOCK");
        if (word.equals("none")) {
            return Optional.empty();
        }
        boolean variable = word.equals("SSH_AUTH_SOCK") || word.matches("\\$\\w+");
        String socket = variable
                ? hop.tokens().environment().getOrDefault(word.replace("$", ""), "")
                : hop.tokens().path(word).toString();
        return socket.isEmpty() ? Optional.empty() : Optional.of(new Agent(Path.of(socket)));
    }

    /** An agent that cannot be reached counts as empty. */
    private void list(Agent agent) {
        try {
            agent.identities().forEach(identity -> held.add(new Held(agent, identity)));
        } catch (IOException e) {
            hop.options()
                    .value("identityagent")
                    .ifPresent(word -> tried.add("IdentityAgent %s, which does not respond".formatted(word)));
        }
    }

    /** What needs no passphrase. Keys that are named come before the agent's others: servers allow only a few attempts. */
    List<AuthMethod> ready() {
        List<AuthMethod> methods = new ArrayList<>();
        Stream<Held> named = files.stream().flatMap(file -> held.stream().filter(key -> key.isOf(file)));
        List<Held> first = Stream.concat(named, held.stream().filter(this::hasCertificate))
                .distinct()
                .toList();
        first.forEach(key -> methods.addAll(of(key)));
        files.stream().filter(this::isNamedByOperator).forEach(file -> methods.addAll(unlessHeld(file)));
        if (!hop.identitiesOnly()) {
            held.stream().filter(key -> !first.contains(key)).forEach(key -> methods.addAll(of(key)));
        }
        files.stream().filter(file -> !isNamedByOperator(file)).forEach(file -> methods.addAll(unlessHeld(file)));
        // An agent may list a key and refuse to sign with it.
        files.stream()
                .filter(file -> file.state() == KeyFile.State.READY && isHeld(file))
                .forEach(file -> methods.addAll(of(file)));
        return methods;
    }

    /** The files that need a passphrase. */
    List<KeyFile> locked() {
        return files.stream()
                .filter(file -> file.state() == KeyFile.State.LOCKED)
                .toList();
    }

    private boolean isNamedByOperator(KeyFile file) {
        return hop.settings().identities().contains(file.path());
    }

    private boolean isHeld(KeyFile file) {
        return held.stream().anyMatch(key -> key.isOf(file));
    }

    private boolean hasCertificate(Held key) {
        return certificates.values().stream()
                .anyMatch(blob -> KeyBlobs.sameKey(blob, key.identity().blob()));
    }

    private List<AuthMethod> unlessHeld(KeyFile file) {
        if (isHeld(file) || file.state() == KeyFile.State.LOCKED) {
            return List.of();
        }
        if (file.state() == KeyFile.State.BROKEN) {
            tried.add(file.path() + ", " + file.problem());
            return List.of();
        }
        return of(file);
    }

    /** @param file one that is ready */
    List<AuthMethod> of(KeyFile file) {
        byte[] blob = file.blob().orElseThrow();
        List<AuthMethod> methods = certified(blob, data -> file.sign(client, data));
        if (isAllowed(blob, file.path().toString())) {
            // Ed25519 has only one way to sign. For other keys, sshj first asks which algorithm the server accepts.
            methods.add(
                    KeyBlobs.type(blob).equals("ssh-ed25519")
                            ? KeyAuthentication.signingAtOnce(blob, data -> file.sign(client, data))
                            : new AuthPublickey(file.provider().orElseThrow()));
        }
        return methods;
    }

    private List<AuthMethod> of(Held key) {
        byte[] blob = key.identity().blob();
        KeyAuthentication.Signer signer = data -> key.agent().sign(key.identity(), data);
        List<AuthMethod> methods =
                KeyBlobs.isCertificate(key.identity().type()) ? new ArrayList<>() : certified(blob, signer);
        if (isAllowed(blob, key.identity().comment() + " from the SSH agent")) {
            methods.add(new KeyAuthentication(blob, signer));
        }
        return methods;
    }

    private List<AuthMethod> certified(byte[] key, KeyAuthentication.Signer signer) {
        List<AuthMethod> methods = new ArrayList<>();
        certificates.forEach((path, blob) -> {
            if (KeyBlobs.sameKey(blob, key) && isAllowed(blob, path.toString())) {
                methods.add(new KeyAuthentication(blob, signer));
            }
        });
        return methods;
    }

    /** Records the key as tried, or as forbidden. */
    private boolean isAllowed(byte[] blob, String description) {
        boolean allowed = hop.options().allowsKey("pubkeyacceptedalgorithms", KeyBlobs.type(blob));
        tried.add(allowed ? description : description + ", which PubkeyAcceptedAlgorithms does not allow");
        return allowed;
    }

    /** The operator's ssh-agent (draft-ietf-sshm-ssh-agent): lists its keys and signs with them. */
    record Agent(Path socket) {

        private static final byte REQUEST_IDENTITIES = 11;
        private static final byte IDENTITIES_ANSWER = 12;
        private static final byte SIGN_REQUEST = 13;
        private static final byte SIGN_RESPONSE = 14;
        private static final int RSA_SHA2_512 = 4;
        private static final int MAX_ANSWER_BYTES = 1 << 20;

        /**
         * A public key the agent can sign with.
         *
         * @param blob the key as the protocol encodes it
         */
        record Identity(String type, byte[] blob, String comment) {}

        List<Identity> identities() throws IOException {
            Buffer.PlainBuffer answer = ask(new Buffer.PlainBuffer().putByte(REQUEST_IDENTITIES), IDENTITIES_ANSWER);
            long count = answer.readUInt32();
            List<Identity> identities = new ArrayList<>();
            for (long index = 0; index < count; index++) {
                byte[] blob = answer.readStringAsBytes();
                String type = new Buffer.PlainBuffer(blob).readString();
                identities.add(new Identity(type, blob, answer.readString()));
            }
            return identities;
        }

        /** The signature as the protocol encodes it: algorithm and bytes. */
        byte[] sign(Identity identity, byte[] data) throws IOException {
            Buffer.PlainBuffer request = new Buffer.PlainBuffer()
                    .putByte(SIGN_REQUEST)
                    .putString(identity.blob())
                    .putString(data)
                    .putUInt32(identity.type().startsWith("ssh-rsa") ? RSA_SHA2_512 : 0);
            return ask(request, SIGN_RESPONSE).readStringAsBytes();
        }

        private Buffer.PlainBuffer ask(Buffer.PlainBuffer request, byte wanted) throws IOException {
            try (SocketChannel channel = SocketChannel.open(StandardProtocolFamily.UNIX)) {
                channel.connect(UnixDomainSocketAddress.of(socket));
                ByteBuffer message = ByteBuffer.wrap(new Buffer.PlainBuffer()
                        .putString(request.getCompactData())
                        .getCompactData());
                while (message.hasRemaining()) {
                    channel.write(message);
                }
                int length = read(channel, Integer.BYTES).getInt();
                if (length < 1 || length > MAX_ANSWER_BYTES) {
                    throw new IOException("the SSH agent sent a response of invalid length (" + length + " bytes)");
                }
                Buffer.PlainBuffer answer =
                        new Buffer.PlainBuffer(read(channel, length).array());
                if (answer.readByte() != wanted) {
                    throw new IOException("the SSH agent refused the request");
                }
                return answer;
            }
        }

        private static ByteBuffer read(SocketChannel channel, int length) throws IOException {
            ByteBuffer bytes = ByteBuffer.allocate(length);
            while (bytes.hasRemaining()) {
                if (channel.read(bytes) < 0) {
                    throw new EOFException("the SSH agent closed the connection");
                }
            }
            return bytes.flip();
        }
    }
}
