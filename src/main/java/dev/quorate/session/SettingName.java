package dev.quorate.session;

import dev.quorate.adapter.etcd.BadUrlException;
import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EndpointList;
import dev.quorate.kernel.command.BadValueException;
import dev.quorate.kernel.command.CompletionKind;
import dev.quorate.kernel.command.Flag;
import dev.quorate.kernel.command.Secrecy;
import dev.quorate.kernel.command.ValueType;
import dev.quorate.kernel.command.ValueTypes;
import dev.quorate.kernel.output.Compat;
import dev.quorate.kernel.output.OutputFormat;
import dev.quorate.session.audit.SecretRule;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A setting with the same name wherever it is given: {@code --word} on a line, {@code set word} in a session,
 * {@code word} in a saved context, and {@code ETCDCTL_WORD} in the environment. The variables are etcdctl's.
 */
public enum SettingName {
    ENDPOINTS(
            "endpoints",
            Part.CONNECTION,
            ValueType.of("endpoints", SettingName::endpoints)
                    .completing(CompletionKind.ENDPOINT)
                    .keeping(Secrecy.ADDRESSES),
            "127.0.0.1:2379",
            "comma-separated list of cluster endpoints, with or without a scheme"),
    CACERT("cacert", Part.CONNECTION, ValueTypes.FILE, null, "CA bundle for verifying server certificates"),
    CERT("cert", Part.CONNECTION, ValueTypes.FILE, null, "client certificate file"),
    KEY("key", Part.CONNECTION, ValueTypes.FILE, null, "private key file for the client certificate"),
    DISCOVERY_SRV(
            "discovery-srv",
            Part.CONNECTION,
            ValueTypes.TEXT.named("domain"),
            null,
            "domain whose DNS SRV records list the endpoints"),
    DISCOVERY_SRV_NAME(
            "discovery-srv-name",
            Part.CONNECTION,
            ValueTypes.TEXT.named("name"),
            null,
            "service name to look up in the SRV records"),
    INSECURE_DISCOVERY(
            "insecure-discovery",
            Part.CONNECTION,
            ValueTypes.BOOL,
            "true",
            "accepts endpoints without TLS from the SRV records; set to false to ignore them"),
    INSECURE_TRANSPORT(
            "insecure-transport",
            Part.CONNECTION,
            ValueTypes.BOOL,
            "true",
            "allows connections without TLS; set to false to use TLS even without certificate files or" + " https://"),
    INSECURE_SKIP_TLS_VERIFY(
            "insecure-skip-tls-verify",
            Part.CONNECTION,
            ValueTypes.BOOL,
            "false",
            "accepts any server certificate; use only for testing"),
    USER("user", Part.CONNECTION, ValueTypes.LOGIN, null, "user name; prompts for the password if none is specified"),
    PASSWORD("password", Part.CONNECTION, ValueTypes.PASSWORD, null, "password of the user"),
    PASSWORD_FILE("password-file", Part.CONNECTION, ValueTypes.FILE, null, "file whose first line is the password"),
    AUTH_JWT_TOKEN(
            "auth-jwt-token",
            Part.CONNECTION,
            ValueTypes.TEXT.named("token").keeping(Secrecy.SECRET),
            null,
            "authentication token to use instead of a user name and password"),
    STATEFULSET("statefulset", Part.CONNECTION, ValueTypes.TEXT, null, "the StatefulSet whose pods the endpoints are"),
    DIAL_TIMEOUT(
            "dial-timeout",
            Part.TIMING,
            ValueType.of("duration", Timing::parseOrZero),
            "2s",
            "timeout for connecting to an endpoint"),
    COMMAND_TIMEOUT(
            "command-timeout",
            Part.TIMING,
            ValueType.of("duration", Timing::parse),
            "5s",
            "timeout for one request, excluding the time to connect"),
    KEEPALIVE_TIME(
            "keepalive-time",
            Part.TIMING,
            ValueType.of("duration", Timing::parse),
            "2s",
            "idle time before a keepalive probe is sent"),
    KEEPALIVE_TIMEOUT(
            "keepalive-timeout",
            Part.TIMING,
            ValueType.of("duration", Timing::parse),
            "6s",
            "timeout for the response to a keepalive probe"),
    MAX_REQUEST_BYTES(
            "max-request-bytes",
            Part.TIMING,
            ValueTypes.INT64,
            "0",
            "maximum size of a request in bytes (0: no limit)"),
    MAX_RECV_BYTES(
            "max-recv-bytes", Part.TIMING, ValueTypes.INT64, "0", "maximum size of a response in bytes (0: no limit)"),
    WRITE_OUT("write-out", Part.BEHAVIOUR, ValueTypes.choice(OutputFormat.class), "auto", "output format"),
    COMPAT(
            "compat",
            Part.BEHAVIOUR,
            new ValueType<>(
                    String.join("|", Compat.words()), Compat.words(), CompletionKind.CHOICE, SettingName::compat),
            "auto",
            "etcdctl version whose output format to use; auto matches the server version"),
    HEX("hex", Part.BEHAVIOUR, ValueTypes.BOOL, "false", "prints keys, values and IDs in hexadecimal"),
    EXPAND(
            "expand",
            Part.BEHAVIOUR,
            ValueTypes.ON_OR_OFF,
            "false",
            "prints tables with all columns, one field per line"),
    DEBUG("debug", Part.BEHAVIOUR, ValueTypes.BOOL, "false", "adds stack traces to error messages"),
    HISTORY_VALUES(
            "history-values",
            Part.CONSOLE,
            ValueTypes.ON_OR_OFF,
            "true",
            "saves the values of put commands in the history; set to off to omit them"),
    SECRET_WORDS(
            "secret-words",
            Part.CONSOLE,
            ValueTypes.TEXT.named("words"),
            SecretRule.COMMON_WORDS,
            "comma-separated words; if a key contains one of them, its value is not saved in the history"),
    PAGER(
            "pager",
            Part.CONSOLE,
            ValueTypes.ON_OR_OFF,
            "true",
            "shows long results one page at a time; set to off to print them directly"),
    TIMING("timing", Part.CONSOLE, ValueTypes.ON_OR_OFF, "false", "shows how long each command at the prompt took"),
    TUNNEL(
            "tunnel",
            Part.CONSOLE,
            ValueTypes.choice(TunnelMode.class),
            "auto",
            "connects to members through SSH; auto does so if they cannot be reached directly"),
    FULL(
            "full",
            Part.LINE,
            ValueTypes.BOOL,
            null,
            "shows what is otherwise omitted to fit the screen, and all steps of a plan"),
    YES("yes", Part.LINE, ValueTypes.BOOL, "false", "answers yes to all confirmation prompts"),
    DRY_RUN("dry-run", Part.LINE, ValueTypes.BOOL, "false", "shows what would change, without changing anything"),
    CONTEXT(
            "context",
            Part.LINE,
            ValueTypes.TEXT.named("name").completing(CompletionKind.CONTEXT),
            null,
            "saved context to use; an empty name uses no context");

    /** What a setting affects, which decides where it may be given. */
    public enum Part {
        /** The cluster and the user. A saved context replaces the environment for all of these settings together. */
        CONNECTION,
        /** Timeouts and size limits. */
        TIMING,
        /** How results are shown. */
        BEHAVIOUR,
        /**
         * What the console keeps in its history, how it shows results, and whether it uses tunnels. Given by {@code set} or a variable of the
         * console's own, not by a flag.
         */
        CONSOLE,
        /** Applies to one line only. Has no variable and is never saved. */
        LINE
    }

    /** What a setting belongs to, which decides whether it still applies when the console turns to another cluster. */
    public enum Owner {
        /** It applies to every cluster. */
        CONSOLE,
        /** It says how to reach one cluster. Other endpoints on a line keep it, because they may be other members. */
        CLUSTER,
        /**
         * It would do harm on another cluster. A console applies it only to the endpoints for which it was given. A script names
         * its clusters in advance, so its own values also apply to other endpoints, as in etcdctl.
         */
        ENDPOINTS
    }

    private final String word;
    private final Part part;
    private final ValueType<?> type;
    private final @Nullable String fallback;
    private final String description;

    SettingName(String word, Part part, ValueType<?> type, @Nullable String fallback, String description) {
        this.word = word;
        this.part = part;
        this.type = type;
        this.fallback = fallback;
        this.description = description;
    }

    /** The setting called {@code word}, without dashes. */
    public static Optional<SettingName> of(String word) {
        return Arrays.stream(values()).filter(name -> name.word.equals(word)).findFirst();
    }

    public String word() {
        return word;
    }

    public Part part() {
        return part;
    }

    public Owner owner() {
        return switch (this) {
            case USER, PASSWORD, PASSWORD_FILE, AUTH_JWT_TOKEN, INSECURE_SKIP_TLS_VERIFY, YES -> Owner.ENDPOINTS;
            case ENDPOINTS, CACERT, CERT, KEY, STATEFULSET, CONTEXT -> Owner.CLUSTER;
            case DISCOVERY_SRV, DISCOVERY_SRV_NAME, INSECURE_DISCOVERY, INSECURE_TRANSPORT -> Owner.CLUSTER;
            case DIAL_TIMEOUT, COMMAND_TIMEOUT, KEEPALIVE_TIME, KEEPALIVE_TIMEOUT -> Owner.CONSOLE;
            case MAX_REQUEST_BYTES, MAX_RECV_BYTES, WRITE_OUT, COMPAT, HEX, EXPAND, DEBUG -> Owner.CONSOLE;
            case HISTORY_VALUES, SECRET_WORDS, PAGER, TIMING, TUNNEL, FULL, DRY_RUN -> Owner.CONSOLE;
        };
    }

    public ValueType<?> type() {
        return type;
    }

    public String description() {
        return description;
    }

    /**
     * The value used instead of an invalid one in a variable. It is never less safe than what may have been intended.
     * Endpoints have none, because the default could be another cluster.
     */
    Optional<String> inPlaceOfUnreadable() {
        return switch (this) {
            case ENDPOINTS -> Optional.empty();
            case INSECURE_TRANSPORT, INSECURE_DISCOVERY -> Optional.of("false");
            default -> fallback();
        };
    }

    /** The default value. */
    public Optional<String> fallback() {
        return Optional.ofNullable(fallback);
    }

    /** The environment variable, named as in etcdctl if etcdctl has it; empty for settings of one line. */
    public Optional<String> variable() {
        if (part == Part.LINE || isFound()) {
            return Optional.empty();
        }
        String prefix = part == Part.CONSOLE || this == COMPAT || this == EXPAND ? "QUORATE_" : "ETCDCTL_";
        return Optional.of(prefix + word.toUpperCase(Locale.ROOT).replace('-', '_'));
    }

    /** Whether only Quorate sets it, to what it has found. It is saved in a context, but has no flag and no variable. */
    public boolean isFound() {
        return this == STATEFULSET;
    }

    /** Whether the whole value is secret, so that it must never be shown or stored. */
    public boolean secret() {
        return this == PASSWORD || this == AUTH_JWT_TOKEN;
    }

    private static List<Endpoint> endpoints(String word) throws BadValueException {
        try {
            return EndpointList.parse(word);
        } catch (BadUrlException e) {
            throw new BadValueException(e.getMessage());
        }
    }

    private static Compat compat(String word) throws BadValueException {
        return Compat.of(word)
                .orElseThrow(() -> new BadValueException("must be one of " + String.join(", ", Compat.words())));
    }

    /** The flag for this setting. {@link #join} combines the values given to it. */
    public Flag<?> flag() {
        if (type.equals(ValueTypes.BOOL) || this == EXPAND) {
            Flag<Boolean> flag = Flag.bool(word, Boolean.parseBoolean(fallback), description);
            return this == YES ? flag.shortName('y') : flag;
        }
        Flag<?> flag = Flag.optional(word, type, description);
        if (this == DISCOVERY_SRV) {
            return flag.shortName('d');
        }
        return this == WRITE_OUT ? flag.shortName('w') : flag;
    }

    /** The value of a flag that may be repeated: endpoints are added together, for all others the last value counts. */
    public String join(List<String> words) {
        if (words.isEmpty()) {
            return "true";
        }
        return this == ENDPOINTS ? String.join(",", words) : words.getLast();
    }

    /** Parses the timeouts for the network, from one millisecond to one year. */
    static final class Timing {

        private static final Duration MIN_DURATION = Duration.ofMillis(1);
        private static final Duration MAX_DURATION = Duration.ofDays(365);

        /** Also accepts zero, which etcdctl takes for no limit of its own. */
        static Duration parseOrZero(String word) throws BadValueException {
            return ValueTypes.DURATION.parser().parse(word).isZero() ? Duration.ZERO : parse(word);
        }

        static Duration parse(String word) throws BadValueException {
            Duration time = ValueTypes.DURATION.parser().parse(word);
            if (time.compareTo(MIN_DURATION) < 0 || time.compareTo(MAX_DURATION) > 0) {
                throw new BadValueException("must be from 1ms to 8760h");
            }
            return time;
        }
    }
}
