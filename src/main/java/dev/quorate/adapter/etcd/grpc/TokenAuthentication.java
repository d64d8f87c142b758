package dev.quorate.adapter.etcd.grpc;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdSettings.Credentials;
import dev.quorate.adapter.etcd.EtcdSettings.Identity;
import dev.quorate.adapter.etcd.EtcdSettings.Token;
import io.etcd.jetcd.api.AuthGrpc;
import io.etcd.jetcd.api.AuthenticateRequest;
import io.etcd.jetcd.api.AuthenticateResponse;
import io.grpc.Deadline;
import io.grpc.Metadata;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Authenticates calls with a token. Unless the operator gave one, it is requested with user and password before the
 * first call, and again when etcd no longer accepts it. A token is valid for all members.
 */
final class TokenAuthentication {

    private static final Metadata.Key<String> TOKEN = Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER);

    private static final List<String> REFUSALS_OF_A_TOKEN =
            List.of("etcdserver: invalid auth token", "etcdserver: revision of auth store is old");

    /** Refusals of a call without a token. etcd then takes the user from the client certificate, or has none. */
    private static final List<String> REFUSALS_WITHOUT_ONE = List.of(
            "etcdserver: user name is empty", "etcdserver: user name not found", "etcdserver: permission denied");

    private final Optional<Credentials> credentials;
    /** A lock for each member, so that a member that does not answer its login delays no calls to the others. */
    private final Map<Endpoint, Object> logins = new ConcurrentHashMap<>();

    private @Nullable String token;

    TokenAuthentication(Optional<Identity> identity) {
        credentials = identity.filter(Credentials.class::isInstance).map(Credentials.class::cast);
        token = identity.filter(Token.class::isInstance)
                .map(Token.class::cast)
                .map(Token::text)
                .orElse(null);
    }

    /** Adds the token to {@code headers}, requesting it through {@code channel} if there is none yet. */
    void authenticate(Metadata headers, ReadyChannel channel, Deadline deadline)
            throws CallFailedException, InterruptedException {
        String known = token();
        if (known == null && credentials.isPresent()) {
            known = logIn(credentials.get(), channel, deadline);
        }
        if (known != null && !known.isEmpty()) {
            headers.put(TOKEN, known);
        }
    }

    private String logIn(Credentials user, ReadyChannel channel, Deadline deadline)
            throws CallFailedException, InterruptedException {
        synchronized (logins.computeIfAbsent(channel.endpoint(), _ -> new Object())) {
            String known = token();
            if (known != null) {
                return known;
            }
            String fetched = fetch(user, channel, deadline);
            keep(fetched);
            return fetched;
        }
    }

    private synchronized @Nullable String token() {
        return token;
    }

    private synchronized void keep(String fetched) {
        token = fetched;
    }

    /**
     * Whether {@code failure} only means that the token is no longer valid, or that one is needed because
     * authentication was turned on. If so, the token is discarded and the next call requests a new one.
     */
    synchronized boolean renewable(CallFailedException failure) {
        boolean stale = REFUSALS_OF_A_TOKEN.stream().anyMatch(failure::says);
        boolean turnedOn = token != null
                && token.isEmpty()
                && REFUSALS_WITHOUT_ONE.stream().anyMatch(failure::says);
        if (credentials.isEmpty() || !(stale || turnedOn)) {
            return false;
        }
        token = null;
        return true;
    }

    /**
     * Requests a token; empty if the cluster has authentication disabled, so that user and password do not matter. A
     * failure is reported as one of the call that needs the token, of which nothing has been sent yet.
     */
    private static String fetch(Credentials credentials, ReadyChannel channel, Deadline deadline)
            throws CallFailedException, InterruptedException {
        AuthenticateRequest request = AuthenticateRequest.newBuilder()
                .setName(credentials.user())
                .setPassword(credentials.password())
                .build();
        try {
            AuthenticateResponse answer =
                    UnaryCall.send(channel, AuthGrpc.getAuthenticateMethod(), request, new Metadata(), deadline);
            return answer.getToken();
        } catch (CallFailedException e) {
            if (e.says("etcdserver: authentication is not enabled")) {
                return "";
            }
            throw new CallFailedException(e.endpoint(), e.status(), false);
        }
    }
}
