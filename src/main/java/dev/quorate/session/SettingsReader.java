package dev.quorate.session;

import dev.quorate.adapter.etcd.BadUrlException;
import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EndpointList;
import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.adapter.etcd.EtcdSettings.Credentials;
import dev.quorate.adapter.etcd.EtcdSettings.Identity;
import dev.quorate.adapter.etcd.EtcdSettings.KeepAlive;
import dev.quorate.adapter.etcd.EtcdSettings.Limits;
import dev.quorate.adapter.etcd.EtcdSettings.Timeouts;
import dev.quorate.adapter.etcd.EtcdSettings.Tls;
import dev.quorate.adapter.etcd.EtcdSettings.Token;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.kernel.command.BadValueException;
import dev.quorate.kernel.output.Compat;
import dev.quorate.kernel.output.OutputFormat;
import dev.quorate.session.SettingSource.Kind;
import dev.quorate.session.audit.SecretRule;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Creates a session from the settings in force. Their values were checked where they were given. */
record SettingsReader(Function<SettingName, Optional<SettingValue>> values) {

    Session session(SettingLayers layers) {
        return new Session(layers.context(), etcd(layers.context()), options(), login(), layers);
    }

    private EtcdSettings etcd(Optional<String> cluster) {
        Timeouts timeouts = timeouts();
        KeepAlive keepAlive =
                new KeepAlive(duration(SettingName.KEEPALIVE_TIME), duration(SettingName.KEEPALIVE_TIMEOUT));
        Limits limits = new Limits(bytes(SettingName.MAX_REQUEST_BYTES), bytes(SettingName.MAX_RECV_BYTES));
        return new EtcdSettings(
                endpoints(),
                tls(),
                given(),
                timeouts,
                keepAlive,
                limits,
                flag(SettingName.DRY_RUN),
                values.apply(SettingName.STATEFULSET).map(SettingValue::word),
                cluster);
    }

    private List<Endpoint> endpoints() {
        return domain().map(this::discovered).orElseGet(this::written);
    }

    /**
     * The domain to look up endpoints in. As in etcdctl it takes precedence over endpoints, unless those have a
     * stronger source.
     */
    private Optional<SettingValue> domain() {
        return values.apply(SettingName.DISCOVERY_SRV)
                .filter(domain -> !domain.word().isEmpty())
                .filter(domain -> !isWeaker(domain, values.apply(SettingName.ENDPOINTS)));
    }

    /**
     * Looks up the endpoints of {@code domain}. If the domain comes from a variable and has none, only what needs the
     * cluster fails, because a line may give its own endpoints.
     */
    private List<Endpoint> discovered(SettingValue domain) {
        try {
            return ServiceRecords.ofTheSystem()
                    .endpoints(
                            domain.word(), word(SettingName.DISCOVERY_SRV_NAME), flag(SettingName.INSECURE_DISCOVERY));
        } catch (OperatorException e) {
            if (domain.source().kind() == Kind.ENVIRONMENT) {
                return List.of(Endpoint.missingIn(domain.word()));
            }
            throw e;
        }
    }

    private static boolean isWeaker(SettingValue value, Optional<SettingValue> other) {
        return other.filter(
                        found -> value.source().kind().compareTo(found.source().kind()) > 0)
                .isPresent();
    }

    private List<Endpoint> written() {
        try {
            return EndpointList.parse(word(SettingName.ENDPOINTS));
        } catch (BadUrlException e) {
            return EndpointList.unusable(word(SettingName.ENDPOINTS));
        }
    }

    private Tls tls() {
        return new Tls(
                path(SettingName.CACERT),
                path(SettingName.CERT),
                path(SettingName.KEY),
                flag(SettingName.INSECURE_SKIP_TLS_VERIFY),
                !flag(SettingName.INSECURE_TRANSPORT));
    }

    private Session.Options options() {
        return new Session.Options(
                read(SettingName.WRITE_OUT, OutputFormat.class),
                read(SettingName.COMPAT, Compat.class),
                flag(SettingName.HEX),
                flag(SettingName.YES),
                flag(SettingName.DRY_RUN),
                flag(SettingName.DEBUG),
                flag(SettingName.PAGER),
                flag(SettingName.TIMING),
                flag(SettingName.EXPAND),
                values.apply(SettingName.FULL).isPresent() && flag(SettingName.FULL),
                SecretRule.of(word(SettingName.SECRET_WORDS), !flag(SettingName.HISTORY_VALUES)),
                read(SettingName.TUNNEL, TunnelMode.class));
    }

    private Optional<Identity> given() {
        Optional<SettingValue> token = token();
        if (token.isPresent()) {
            return Optional.of(new Token(token.get().word()));
        }
        return login().flatMap(login -> login.password() instanceof Login.Given given
                ? Optional.of(new Credentials(login.user(), given.password()))
                : Optional.empty());
    }

    private Optional<Login> login() {
        return token().isPresent()
                ? Optional.empty()
                : values.apply(SettingName.USER)
                        .filter(user -> !user.word().isEmpty())
                        .map(this::login);
    }

    /** The token. As in etcdctl it takes precedence over a user, unless the user has a stronger source. */
    private Optional<SettingValue> token() {
        Optional<SettingValue> token = values.apply(SettingName.AUTH_JWT_TOKEN)
                .filter(given -> !given.word().isEmpty());
        return token.filter(given -> !isWeaker(given, values.apply(SettingName.USER)));
    }

    private Login login(SettingValue user) {
        Optional<SettingValue> password = belongingTo(user, values.apply(SettingName.PASSWORD));
        if (password.isPresent()) {
            return new Login(user.word(), new Login.Given(password.get().word()));
        }
        int colon = user.word().indexOf(':');
        if (colon >= 0) {
            return new Login(
                    Login.nameIn(user.word()), new Login.Given(user.word().substring(colon + 1)));
        }
        return belongingTo(user, values.apply(SettingName.PASSWORD_FILE))
                .map(file -> new Login(user.word(), new Login.InFile(Path.of(file.word()))))
                .orElseGet(() -> new Login(user.word(), new Login.Asked()));
    }

    /**
     * The password, unless it comes from a context or {@code set} and the user has a stronger source: it may be another
     * user's.
     */
    private static Optional<SettingValue> belongingTo(SettingValue user, Optional<SettingValue> password) {
        return password.filter(found -> {
            Kind place = found.source().kind();
            boolean weaker = place.compareTo(user.source().kind()) > 0;
            return !weaker || place == Kind.ENVIRONMENT;
        });
    }

    private String word(SettingName name) {
        return values.apply(name).map(SettingValue::word).orElse("");
    }

    private Optional<Path> path(SettingName name) {
        return values.apply(name).map(SettingValue::word).map(Path::of);
    }

    /** Without a dial timeout, the command timeout limits the wait for a connection, as in etcdctl. */
    private Timeouts timeouts() {
        Duration dial = duration(SettingName.DIAL_TIMEOUT);
        Duration command = duration(SettingName.COMMAND_TIMEOUT);
        return new Timeouts(dial.isZero() ? command : dial, command);
    }

    private Duration duration(SettingName name) {
        return read(name, Duration.class);
    }

    /** A number of bytes. A negative number means no limit, as in etcdctl. */
    private int bytes(SettingName name) {
        return Math.clamp(read(name, Long.class), 0, Integer.MAX_VALUE);
    }

    private boolean flag(SettingName name) {
        return read(name, Boolean.class);
    }

    private <T> T read(SettingName name, Class<T> type) {
        try {
            return type.cast(name.type().parse(word(name)));
        } catch (BadValueException e) {
            throw new IllegalStateException(name.word() + " was not checked", e);
        }
    }
}
