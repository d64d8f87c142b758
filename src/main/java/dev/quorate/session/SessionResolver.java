package dev.quorate.session;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EndpointList;
import dev.quorate.base.concurrent.Lazy;
import dev.quorate.kernel.command.ValueTypes;
import dev.quorate.session.SettingLayers.Base;
import dev.quorate.session.SettingName.Part;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Creates sessions from the flags of a line, {@code set}, a saved context, the environment, the files of kubeadm and the defaults, in this
 * order of precedence. The package's description explains the rules.
 */
public final class SessionResolver {

    /** With one of these, the operator says where to connect or how, and kubeadm's files are left alone. */
    private static final List<SettingName> PLACES = List.of(
            SettingName.ENDPOINTS,
            SettingName.DISCOVERY_SRV,
            SettingName.CACERT,
            SettingName.CERT,
            SettingName.KEY,
            SettingName.INSECURE_SKIP_TLS_VERIFY);

    private final GivenSettings given;
    private final ContextStore contexts;
    private final Lazy<SettingValues> ofNode;

    public SessionResolver(Map<String, String> environment, ContextStore contexts) {
        this(environment, contexts, Path.of("/"));
    }

    /** @param root of the file system in which kubeadm's files are looked for */
    public SessionResolver(Map<String, String> environment, ContextStore contexts, Path root) {
        this.ofNode = new Lazy<>(new KubeadmDefaults(root)::read);
        this.given = new GivenSettings(Map.copyOf(environment));
        this.contexts = contexts;
    }

    /** The session that a single line from a shell starts with. {@link #overlay} adds the flags of the line. */
    public Session forOneLine() {
        return session(SettingLayers.NONE.on(baseAtStart(false)));
    }

    /** The session that a console starts with, including the flags given at its start. */
    public Session forConsole(SettingValues flags) {
        flags.checked(name -> "--" + name.word());
        SettingLayers start =
                SettingLayers.NONE.on(baseAtStart(true)).confining(name -> name.owner() == SettingName.Owner.ENDPOINTS);
        if (flags.has(SettingName.CONTEXT)) {
            start = start.on(named(flags, false));
        } else if (flags.has(SettingName.ENDPOINTS)) {
            start = start.on(Optional.of(new Base("", flags.only(Part.CONNECTION), true)));
            return session(start.withSet(flags.except(Part.CONNECTION)));
        }
        return session(start.withSet(flags.without(SettingName.CONTEXT)));
    }

    /** {@code standing} with the flags of a line. */
    public Session overlay(Session standing, SettingValues flags) {
        if (flags.words().isEmpty()) {
            return standing;
        }
        flags.checked(name -> "--" + name.word());
        SettingLayers layers = standing.layers();
        if (flags.has(SettingName.CONTEXT)) {
            layers = switched(layers, layers.on(named(flags, true)));
        } else if (flags.has(SettingName.ENDPOINTS)) {
            layers = layers.withBase(layers.base().filter(Base::chosen));
        }
        return session(layers.withLine(flags.without(SettingName.CONTEXT)));
    }

    /**
     * {@code standing} limited to {@code urls}, which its cluster advertises. Invalid URLs are kept as endpoints, so
     * that a query to all of them reports the problem.
     */
    public Session narrowedTo(Session standing, List<String> urls) {
        List<Endpoint> endpoints = urls.stream().map(Endpoint::new).toList();
        String sound = endpoints.stream()
                .filter(endpoint -> endpoint.fault().isEmpty())
                .map(Endpoint::text)
                .collect(Collectors.joining(","));
        SettingLayers layers = standing.layers().confining(name -> given.isWithheld(name, standing.layers()));
        SettingValues line = ofNode(layers).overlaidBy(layers.line());
        if (!sound.isEmpty()) {
            line = line.with(SettingName.ENDPOINTS, sound);
        }
        if (find(SettingName.DISCOVERY_SRV, layers).isPresent()) {
            line = line.with(SettingName.DISCOVERY_SRV, "");
        }
        return session(layers.withLine(line)).withEndpoints(endpoints);
    }

    /** {@code standing} after {@code set} gave {@code name} the value {@code word}. */
    public Session with(Session standing, SettingName name, String word) {
        SettingValues one = new SettingValues(Map.of(name, word)).checked(SettingName::word);
        SettingLayers layers = standing.layers();
        return session(switched(layers, layers.withSet(layers.set().overlaidBy(one))));
    }

    /** {@code standing} without the value that {@code set} gave {@code name}. */
    public Session without(Session standing, SettingName name) {
        SettingLayers layers = standing.layers();
        return session(switched(layers, layers.withSet(layers.set().without(name))));
    }

    /** The session that a script starts with. What the console withholds stays withheld, and so does its {@code set yes}. */
    public Session forScript(Session console) {
        SettingLayers layers = console.layers();
        return console.confining(
                name -> name == SettingName.YES ? layers.confinesYes() : given.isWithheld(name, layers));
    }

    private SettingLayers switched(Session standing, Optional<Base> base) {
        return switched(standing.layers(), standing.layers().on(base));
    }

    /** {@code next} without the confined values of {@code set}, unless it means the same cluster as {@code before}. */
    private SettingLayers switched(SettingLayers before, SettingLayers next) {
        boolean sameName = before.context().isEmpty() || before.context().equals(next.context());
        return sameName && given.meet(before, next)
                ? next
                : next.withSet(next.set().without(next.confined()::contains));
    }

    /** {@code standing} switched to a saved context. */
    public Session using(Session standing, Context context) {
        return session(switched(standing, Optional.of(Base.of(context, true))));
    }

    /**
     * {@code session} with the context {@code name}, or with none if there is no such context, in place of a cluster that is only the
     * default. A session whose cluster the operator has chosen is not changed. Flags still apply.
     */
    public Session insteadOfDefault(Session session, String name) {
        SettingLayers layers = session.layers();
        boolean chosen = layers.base().filter(Base::chosen).isPresent()
                || !layers.set().only(Part.CONNECTION).words().isEmpty()
                || Stream.of(SettingName.ENDPOINTS, SettingName.DISCOVERY_SRV)
                        .flatMap(place -> given.find(place, layers).stream())
                        .anyMatch(value -> value.source().kind() != SettingSource.Kind.CONTEXT);
        return chosen ? session : session(layers.withBase(contexts.find(name).map(context -> Base.of(context, true))));
    }

    /** The addresses of the context {@code name}; empty if there is no such context. */
    public Optional<List<String>> addressesOf(String name) {
        return contexts.find(name)
                .map(context ->
                        session(SettingLayers.NONE.on(Optional.of(Base.of(context, true)))).etcd().endpoints().stream()
                                .map(Endpoint::authority)
                                .toList());
    }

    /** {@code session} with the user and password that {@code earlier} had, if both have the same endpoints. */
    public Session withLoginOf(Session earlier, Session session) {
        return earlier.hasEndpointsOf(session) ? keepingLogin(earlier, session) : session;
    }

    /** Whether both sessions have an address in common, which shows that they mean the same cluster. */
    public boolean shareAddress(Session one, Session other) {
        return given.meet(one.layers(), other.layers());
    }

    /** {@code standing} after its context has changed. What flags and {@code set} gave still applies. */
    Session reloaded(Session standing, Context context) {
        return session(standing.layers().withBase(Optional.of(Base.of(context, true))));
    }

    /** {@code session} with the login of {@code earlier}, which is known to be connected to the same cluster. */
    Session keepingLogin(Session earlier, Session session) {
        SettingValues set = session.layers().set();
        for (SettingName name : List.of(
                SettingName.USER, SettingName.PASSWORD, SettingName.PASSWORD_FILE, SettingName.AUTH_JWT_TOKEN)) {
            Optional<String> word = given.find(name, earlier.layers())
                    .filter(value -> value.source().kind() != SettingSource.Kind.ENVIRONMENT)
                    .map(SettingValue::word);
            if (word.isPresent()
                    && !word.equals(given.find(name, session.layers()).map(SettingValue::word))) {
                set = set.with(name, word.get());
            }
        }
        return session(session.layers().withSet(set));
    }

    /** {@code standing} with the connection and the login of {@code earlier}. */
    public Session returnedTo(Session standing, Session earlier) {
        SettingLayers layers = switched(standing, earlier.layers().base());
        return session(
                layers.withSet(layers.set().overlaidBy(earlier.layers().set().only(Part.CONNECTION))));
    }

    /**
     * {@code standing} switched to the cluster that {@code connection} and the environment describe. Earlier connection
     * settings no longer apply.
     */
    public Session connectedTo(Session standing, SettingValues connection) {
        connection.checked(name -> "--" + name.word());
        return session(switched(standing, Optional.of(new Base("", connection, true))));
    }

    /** {@code standing} without a context, connected as the environment and the defaults say. */
    public Session withoutContext(Session standing) {
        return session(switched(standing, Optional.empty()));
    }

    /** Every setting that has a value, with its source, in the order of the names. */
    public List<SettingValue> explain(Session session) {
        return Arrays.stream(SettingName.values())
                .flatMap(name -> find(name, session.layers()).stream())
                .toList();
    }

    /** How to select a saved cluster, if there is one and {@code session} has only the default endpoint. */
    public Optional<String> selectionHint(Session session) {
        boolean unselected = !session.hasChosenCluster()
                && find(SettingName.ENDPOINTS, session.layers())
                        .filter(value -> value.source().kind() == SettingSource.Kind.DEFAULT)
                        .isPresent();
        List<String> saved = unselected ? contexts.names() : List.of();
        return saved.isEmpty()
                ? Optional.empty()
                : Optional.of("no cluster is selected, so %s was tried; run use %s"
                        .formatted(session.endpointList(), String.join(", or use ", saved)));
    }

    /** Variables that are set but ignored, because a saved context is in use. */
    public List<String> ignoredVariables(Session session) {
        List<String> ignored = new ArrayList<>();
        for (SettingName name : SettingName.values()) {
            if (name.part() == Part.CONNECTION && session.layers().closedToEnvironment()) {
                name.variable()
                        .filter(variable -> !given.variable(variable).isEmpty())
                        .ifPresent(ignored::add);
            }
        }
        return ignored;
    }

    private Optional<Base> baseAtStart(boolean console) {
        String asked = given.variable("QUORATE_CLUSTER");
        if (!asked.isEmpty()) {
            return Optional.of(Base.of(contexts.get(asked), true));
        }
        if (new EnvironmentAdvice(given.environment()).namesEndpoints()) {
            return Optional.empty();
        }
        return contexts.current().map(context -> Base.of(context, console));
    }

    private Optional<Base> named(SettingValues flags, boolean ofLine) {
        return flags.find(SettingName.CONTEXT)
                .filter(name -> !name.isEmpty())
                .map(name -> new Base(name, contexts.get(name).values(), true, ofLine));
    }

    private Session session(SettingLayers layers) {
        return new SettingsReader(name -> find(name, layers)).session(layers);
    }

    private Optional<SettingValue> find(SettingName name, SettingLayers layers) {
        return given.find(name, layers)
                .or(() -> ofNode(layers).find(name).map(word -> new SettingValue(name, word, SettingSource.kubeadm())))
                .or(() -> name.fallback().map(word -> new SettingValue(name, word, SettingSource.builtIn())));
    }

    private SettingValues ofNode(SettingLayers layers) {
        SettingValues found = ofNode.get();
        boolean applies = !found.words().isEmpty()
                && PLACES.stream().allMatch(name -> given.find(name, layers).isEmpty());
        return applies ? found : SettingValues.NONE;
    }

    /** Warnings of variables that are set but ignored. */
    public List<String> environmentAdvice() {
        return new EnvironmentAdvice(given.environment()).sentences();
    }

    /** A context with the connection and the timeouts of {@code session}, without any password. */
    public Context contextOf(Session session, String name) {
        return new Context(name, worthKeeping(session));
    }

    /** {@code standing} switched to the context that {@code session} was saved as. A password is kept only in memory. */
    public Session savedAs(Session standing, Session session, Context context) {
        return session(switched(standing, Optional.of(new Base(context.name(), worthKeeping(session), true))));
    }

    private SettingValues worthKeeping(Session session) {
        SettingValues values = SettingValues.NONE;
        for (SettingValue value : explain(session)) {
            boolean chosen =
                    value.source().kind() != SettingSource.Kind.DEFAULT || value.name() == SettingName.ENDPOINTS;
            if (chosen
                    && (value.name().part() == Part.CONNECTION || value.name().part() == Part.TIMING)) {
                values = values.with(value.name(), lasting(value));
            }
        }
        return values;
    }

    /** The value as it is saved. File names are made absolute, so that they are valid in any directory. */
    private static String lasting(SettingValue value) {
        if (value.name() == SettingName.ENDPOINTS) {
            return EndpointList.shown(value.word());
        }
        if (!value.name().type().equals(ValueTypes.FILE)) {
            return value.word();
        }
        return Path.of(value.word()).toAbsolutePath().normalize().toString();
    }

    /** The settings that differ, without secrets: {@code command-timeout: 5s -> 30s}. */
    public List<String> differences(Session before, Session after) {
        List<String> differences = new ArrayList<>();
        for (SettingName name : SettingName.values()) {
            String old = shown(before, name);
            String next = shown(after, name);
            if (!old.equals(next)) {
                differences.add(name.word() + ": " + old + " -> " + next);
            }
        }
        return differences;
    }

    private String shown(Session session, SettingName name) {
        return explain(session).stream()
                .filter(value -> value.name() == name)
                .map(SettingValue::shown)
                .findFirst()
                .orElse("(none)");
    }
}
