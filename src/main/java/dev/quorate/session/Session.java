package dev.quorate.session;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.kernel.output.Compat;
import dev.quorate.kernel.output.OutputFormat;
import dev.quorate.session.audit.SecretRule;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The cluster that lines are run against, and the settings they are run with.
 *
 * @param cluster name of the context in use, empty if there is none
 * @param etcd how to connect to the cluster; has credentials only if the password is already known
 * @param options how lines are run and their results shown
 * @param login the user, if there is one
 * @param layers where all of the settings came from
 */
public record Session(
        Optional<String> cluster, EtcdSettings etcd, Options options, Optional<Login> login, SettingLayers layers) {

    /**
     * How lines are run and their results shown.
     *
     * @param format of results
     * @param compat release of etcdctl whose output format is used
     * @param hex shows ids, keys and values in hexadecimal
     * @param assumeYes answers every confirmation with yes
     * @param dryRun shows what would change, but changes nothing
     * @param debug adds stack traces to failures
     * @param pager shows results that do not fit the screen page by page
     * @param timing shows how long each command at the prompt took
     * @param expand writes tables with one cell per line
     * @param secrets which values are kept out of the history and the logs
     */
    public record Options(
            OutputFormat format,
            Compat compat,
            boolean hex,
            boolean assumeYes,
            boolean dryRun,
            boolean debug,
            boolean pager,
            boolean timing,
            boolean expand,
            boolean full,
            SecretRule secrets,
            TunnelMode tunnel) {
        public static final Options DEFAULT = new Options(
                OutputFormat.AUTO,
                Compat.AUTO,
                false,
                false,
                false,
                false,
                true,
                false,
                false,
                false,
                SecretRule.DEFAULT,
                TunnelMode.AUTO);
    }

    /** A session without a record of where its settings came from. */
    public Session(Optional<String> cluster, EtcdSettings etcd, Options options) {
        this(cluster, etcd, options, Optional.empty(), SettingLayers.NONE);
    }

    /** The same session with other endpoints. */
    Session withEndpoints(List<Endpoint> endpoints) {
        return new Session(cluster, etcd.withEndpoints(endpoints), options, login, layers);
    }

    Session confining(Predicate<SettingName> names) {
        return new Session(cluster, etcd, options, login, layers.confining(names));
    }

    /** The same session after a script has given {@code name} a value of its own, which then applies to any endpoints. */
    public Session releasing(SettingName name) {
        return confining(each -> each != name && layers.confined().contains(each));
    }

    /** Pods of different StatefulSets can have the same names, so the way to them counts too. */
    public boolean hasEndpointsOf(Session other) {
        return etcd.endpoints().equals(other.etcd.endpoints()) && etcd.route().equals(other.etcd.route());
    }

    /** Whether it has a context, or other endpoints than the default. */
    boolean hasChosenCluster() {
        return layers.base().isPresent()
                || !endpointList().equals(SettingName.ENDPOINTS.fallback().orElseThrow());
    }

    /** A warning to show with the session if it does not verify server certificates. */
    public Optional<String> warning() {
        return etcd.tls().skipVerify()
                ? Optional.of("server certificates are not verified (insecure-skip-tls-verify), so any server can"
                        + " impersonate a member")
                : Optional.empty();
    }

    /** The name that the prompt shows: the context in use, else the first endpoint. */
    public String shownName() {
        return cluster.or(() -> etcd.endpoints().stream().findFirst().map(Endpoint::authority))
                .orElse("cluster");
    }

    /** Its endpoints as the operator would write them. */
    public String endpointList() {
        return etcd.endpoints().stream().map(Endpoint::text).collect(Collectors.joining(","));
    }
}
