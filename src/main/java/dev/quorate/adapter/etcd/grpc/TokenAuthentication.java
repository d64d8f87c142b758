package dev.quorate.adapter.etcd.grpc;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdSettings.Credentials;
import dev.quorate.adapter.etcd.EtcdSettings.Identity;
import dev.quorate.adapter.etcd.EtcdSettings.Token;
import io.etcd.jetcd.api.AuthGrpc;
import io.etcd.jetcd.api.AuthenticateRequest;
import io.etcd.jetcd.api.AuthenticateResponse;
import io.grpc.ConnectivityState;
import io.grpc.Deadline;
import io.grpc.Metadata;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * Authenticates calls with a token. Unless the operator gave one, it is requested with user and password before the
 * first call, and again when etcd no longer accepts it. A token is valid for all members.
 *
 * <p>etcd does not refuse a token from before a restore. The token contains an index of the log, and etcd holds the call until
 * the new log has reached it. A write that hangs so cannot be sent again. Therefore a token is in doubt as soon as the
 * connection on which it was issued ends, and is replaced before the next call. For the same reason each endpoint gets its own
 * token while the endpoints may belong to two clusters.
 */
final class TokenAuthentication {

    private static final Metadata.Key<String> TOKEN = Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER);

    /** Without their prefix, which is {@code auth:} for some calls of older versions, and else {@code etcdserver:}. */
    private static final List<String> REFUSALS_OF_A_TOKEN =
            List.of("invalid auth token", "revision of auth store is old", "revision in header is old");

    /** Refusals of a call without a token. etcd then takes the user from the client certificate, or has none. */
    private static final List<String> REFUSALS_WITHOUT_ONE =
            List.of("user name is empty", "user name not found", "etcdserver: permission denied");

    private final Optional<Credentials> credentials;
    /** A lock for each member, so that a member that does not answer its login delays no calls to the others. */
    private final Map<Endpoint, Object> logins = new ConcurrentHashMap<>();

    private final BooleanSupplier separate;

    /** By the endpoint that each is for; empty for all endpoints. */
    private final Map<Optional<Endpoint>, Login> tokens = new ConcurrentHashMap<>();

    /** The result of one login. Its token is empty if the cluster has authentication disabled. */
    private static final class Login {
        final String token;
        volatile boolean doubted;

        Login(String token) {
            this.token = token;
        }
    }

    /** @param separate whether the endpoints may belong to different clusters now */
    TokenAuthentication(Optional<Identity> identity, BooleanSupplier separate) {
        this.separate = separate;
        credentials = identity.filter(Credentials.class::isInstance).map(Credentials.class::cast);
        identity.filter(Token.class::isInstance)
                .map(Token.class::cast)
                .ifPresent(given -> tokens.put(Optional.empty(), new Login(given.text())));
    }

    /**
     * Adds the token to {@code headers}, requesting it through {@code channel} if there is none or it is in doubt.
     *
     * @return whether the token was requested for this call
     */
    boolean authenticate(Metadata headers, ReadyChannel channel, Deadline deadline)
            throws CallFailedException, InterruptedException {
        Login before = tokens.get(key(channel.endpoint()));
        Login known = before;
        if (credentials.isPresent() && (known == null || known.doubted)) {
            known = logIn(channel, deadline, headers.containsKey(Calls.HAS_LEADER));
        }
        if (known != null && !known.token.isEmpty()) {
            headers.put(TOKEN, known.token);
        }
        return !Objects.equals(known, before);
    }

    /**
     * Makes the first login, unless it would wait for a leader.
     *
     * @return the refusal of a member that has no leader; empty if there is a token now, or none is needed
     */
    Optional<CallFailedException> logInAtOnce(ReadyChannel channel, Deadline deadline)
            throws CallFailedException, InterruptedException {
        if (credentials.isEmpty() || tokens.containsKey(key(channel.endpoint()))) {
            return Optional.empty();
        }
        synchronized (logins.computeIfAbsent(channel.endpoint(), _ -> new Object())) {
            try {
                if (!tokens.containsKey(key(channel.endpoint()))) {
                    keep(fetch(channel, deadline), channel);
                }
                return Optional.empty();
            } catch (CallFailedException e) {
                if (e.says("etcdserver: no leader")) {
                    return Optional.of(e);
                }
                throw e;
            }
        }
    }

    /** Whether {@code failure} is the refusal of a call that had no token. */
    static boolean needsLogin(CallFailedException failure) {
        return REFUSALS_WITHOUT_ONE.stream().anyMatch(failure::says);
    }

    /** A login needs a quorum. So a call that a member can answer alone uses the token in doubt if there is no new one. */
    private Login logIn(ReadyChannel channel, Deadline deadline, boolean needsLeader)
            throws CallFailedException, InterruptedException {
        synchronized (logins.computeIfAbsent(channel.endpoint(), _ -> new Object())) {
            Login known = tokens.get(key(channel.endpoint()));
            if (known == null) {
                // Otherwise a member that has no leader does not answer, and looks as if it hangs.
                return keep(fetch(channel, deadline), channel);
            }
            if (!known.doubted) {
                return known;
            }
            try {
                return keep(fetch(channel, needsLeader ? deadline : half(deadline)), channel);
            } catch (CallFailedException e) {
                if (needsLeader) {
                    throw e;
                }
                return known;
            }
        }
    }

    private static Deadline half(Deadline deadline) {
        return Deadline.after(deadline.timeRemaining(TimeUnit.NANOSECONDS) / 2, TimeUnit.NANOSECONDS);
    }

    private Optional<Endpoint> key(Endpoint endpoint) {
        return credentials.isPresent() && separate.getAsBoolean() ? Optional.of(endpoint) : Optional.empty();
    }

    private Login keep(String token, ReadyChannel issuer) {
        Login fetched = new Login(token);
        tokens.put(key(issuer.endpoint()), fetched);
        issuer.channel().notifyWhenStateChanged(ConnectivityState.READY, () -> fetched.doubted = true);
        return fetched;
    }

    /** Whether no call to {@code endpoint} can be made before a login. */
    boolean needsLogin(Endpoint endpoint) {
        return credentials.isPresent() && !tokens.containsKey(key(endpoint));
    }

    /** Whether authentication was disabled at the last login. */
    boolean lacksToken() {
        return tokens.values().stream().anyMatch(login -> login.token.isEmpty());
    }

    /** Lets the next call log in first, because this one got no answer. Behind a proxy, that is the only sign of a restore. */
    void doubt() {
        tokens.values().forEach(login -> login.doubted = true);
    }

    /**
     * Whether {@code failure} only means that the token is no longer valid, or that one is needed because
     * authentication was turned on. If so, the token is discarded and the next call requests a new one.
     */
    synchronized boolean renewable(CallFailedException failure) {
        boolean stale = REFUSALS_OF_A_TOKEN.stream().anyMatch(failure::says);
        boolean turnedOn = lacksToken() && needsLogin(failure);
        return (stale || turnedOn) && discard();
    }

    /**
     * Like {@link #renewable}, for the reason with which etcd cancels a new watch. Older versions report an invalid token
     * there as a missing permission.
     */
    boolean renewableAfterWatch(String reason) {
        return Stream.concat(REFUSALS_OF_A_TOKEN.stream(), REFUSALS_WITHOUT_ONE.stream())
                        .anyMatch(reason::contains)
                && discard();
    }

    /** Returns false if there is no way to get another token. */
    private synchronized boolean discard() {
        if (credentials.isPresent()) {
            tokens.clear();
        }
        return credentials.isPresent();
    }

    /**
     * Requests a token; empty if the cluster has authentication disabled, so that user and password do not matter. A
     * failure is reported as one of the call that needs the token, of which nothing has been sent yet.
     */
    private String fetch(ReadyChannel channel, Deadline deadline) throws CallFailedException, InterruptedException {
        Metadata headers = new Metadata();
        headers.put(Calls.HAS_LEADER, "true");
        Credentials user = credentials.orElseThrow();
        AuthenticateRequest request = AuthenticateRequest.newBuilder()
                .setName(user.user())
                .setPassword(user.password())
                .build();
        try {
            AuthenticateResponse answer =
                    UnaryCall.send(channel, Rpc.read(AuthGrpc.getAuthenticateMethod()), request, headers, deadline);
            return answer.getToken();
        } catch (CallFailedException e) {
            if (e.says("etcdserver: authentication is not enabled")) {
                return "";
            }
            throw new CallFailedException(e.endpoint(), e.status(), false);
        }
    }
}
