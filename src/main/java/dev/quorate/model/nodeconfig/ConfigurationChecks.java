package dev.quorate.model.nodeconfig;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.PeerUrls;
import dev.quorate.kernel.finding.Checks;
import dev.quorate.kernel.finding.Finding;
import dev.quorate.kernel.finding.Findings;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Checks the configuration of a member. */
public record ConfigurationChecks(String member, NodeSettings settings) {

    private static final Pattern COMMON_TOKENS = Pattern.compile("etcd-cluster(-\\d+)?");

    private static final List<Setting> URLS = List.of(
            Setting.LISTEN_PEER_URLS,
            Setting.LISTEN_CLIENT_URLS,
            Setting.LISTEN_METRICS_URLS,
            Setting.INITIAL_ADVERTISE_PEER_URLS,
            Setting.ADVERTISE_CLIENT_URLS);

    private static final Checks<ConfigurationChecks> ALL = Checks.of(
            ConfigurationChecks::urls,
            ConfigurationChecks::clients,
            ConfigurationChecks::peers,
            ConfigurationChecks::trustedClients,
            ConfigurationChecks::trustedPeers,
            ConfigurationChecks::metrics,
            ConfigurationChecks::initialCluster,
            ConfigurationChecks::ownEntry,
            ConfigurationChecks::token,
            ConfigurationChecks::authToken,
            ConfigurationChecks::dataDirectory);

    /** @param member the name of the member */
    public static List<Finding> of(String member, NodeSettings settings) {
        return ALL.findings(new ConfigurationChecks(member, settings));
    }

    /** etcd does not start with URLs that its {@code types.NewURLs} refuses, or with a DNS name to listen on. */
    private void urls(Findings findings) {
        for (Setting setting : URLS) {
            for (String url : settings.list(setting)) {
                flaw(setting, url)
                        .ifPresent(why -> findings.blocker(
                                "%s of %s contains the invalid URL %s, so etcd will not start: %s"
                                        .formatted(setting.flag(), member, url, why),
                                "use the form https://ADDRESS:PORT, and separate several URLs with commas"));
            }
        }
    }

    private static Optional<String> flaw(Setting setting, String url) {
        Optional<String> flaw = PeerUrls.flaw(url);
        if (flaw.isPresent() || !setting.flag().startsWith("listen") || !url.startsWith("http")) {
            return flaw;
        }
        String host = new Endpoint(url).host();
        boolean name = host.matches(".*[G-Zg-z].*") && host.indexOf(':') < 0 && !host.equals("localhost");
        return name ? Optional.of("etcd can listen only on IP addresses, not on host names") : Optional.empty();
    }

    private void clients(Findings findings) {
        port(Setting.LISTEN_CLIENT_URLS, Setting.CERT_FILE, Setting.KEY_FILE, Setting.AUTO_TLS, findings);
    }

    private void peers(Findings findings) {
        port(Setting.LISTEN_PEER_URLS, Setting.PEER_CERT_FILE, Setting.PEER_KEY_FILE, Setting.PEER_AUTO_TLS, findings);
    }

    private void port(Setting urls, Setting certificate, Setting key, Setting auto, Findings findings) {
        for (String url : settings.list(urls)) {
            if (new Endpoint(url).secure() && !settings.get(auto).equals(Optional.of("true"))) {
                require(certificate, url, findings);
                require(key, url, findings);
            } else if (url.startsWith("http://")) {
                findings.warning(
                        member + " listens without TLS on " + url, "use https:// in " + urls.flag() + " of " + member);
            }
        }
    }

    /** Only a note: metrics and health need no client certificate, and most clusters serve them over plain HTTP. */
    private void metrics(Findings findings) {
        for (String url : settings.list(Setting.LISTEN_METRICS_URLS)) {
            if (url.startsWith("http://") && !url.contains("//127.") && !url.contains("//localhost")) {
                findings.note(
                        member + " serves metrics and health checks without TLS on " + url
                                + " to anyone who can reach it",
                        "restrict access with a firewall");
            }
        }
    }

    private void require(Setting setting, String url, Findings findings) {
        if (settings.get(setting).isEmpty()) {
            findings.blocker(
                    member + " listens on " + url + " but has no " + setting.flag() + ", so etcd will not start",
                    "set " + setting.flag() + " on " + member);
        }
    }

    private void trustedClients(Findings findings) {
        trust("client", Setting.CERT_FILE, Setting.CLIENT_CERT_AUTH, Setting.TRUSTED_CA_FILE, findings);
    }

    private void trustedPeers(Findings findings) {
        trust("member", Setting.PEER_CERT_FILE, Setting.PEER_CLIENT_CERT_AUTH, Setting.PEER_TRUSTED_CA_FILE, findings);
    }

    /** A trusted CA is enough to make etcd require client certificates (see its {@code transport.TLSInfo}). */
    private void trust(String whom, Setting certificate, Setting authentication, Setting authority, Findings findings) {
        if (settings.get(certificate).isEmpty()) {
            return;
        }
        boolean asks = settings.get(authentication).equals(Optional.of("true"));
        if (settings.get(authority).isPresent()) {
            return;
        }
        if (asks) {
            findings.warning(
                    member + " accepts a " + whom
                            + " whose certificate was signed by any CA in the host's system trust store",
                    "set " + authority.flag() + " on " + member);
        } else {
            findings.warning(
                    member + " accepts any " + whom + ", with or without a certificate",
                    "set " + authentication.flag() + " and " + authority.flag() + " on " + member);
        }
    }

    private void initialCluster(Findings findings) {
        if (settings.get(Setting.INITIAL_CLUSTER).filter(ShellWords::isComputed).isPresent()) {
            return;
        }
        Set<String> names = new HashSet<>();
        Set<String> urls = new HashSet<>();
        for (String entry : settings.list(Setting.INITIAL_CLUSTER)) {
            int equals = entry.indexOf('=');
            names.add(entry.substring(0, Math.max(equals, 0)));
            if (!urls.add(entry.substring(equals + 1))) {
                findings.blocker(
                        "two members in initial-cluster of " + member + " have the same URL "
                                + entry.substring(equals + 1),
                        "give each member a unique address");
            }
        }
        if (!names.isEmpty() && !names.contains(member)) {
            findings.blocker(
                    "initial-cluster of " + member + " does not include " + member + " itself",
                    "list the member under the same name as in its \"" + Setting.NAME.flag() + "\" option");
        }
    }

    /** If the two URLs differ, etcd resolves both and refuses to start unless they have the same address. */
    private void ownEntry(Findings findings) {
        Optional<String> advertised =
                settings.get(Setting.INITIAL_ADVERTISE_PEER_URLS).filter(urls -> urls.indexOf(',') < 0);
        for (String entry : settings.list(Setting.INITIAL_CLUSTER)) {
            String url = entry.substring(entry.indexOf('=') + 1);
            if (entry.startsWith(member + "=")
                    && advertised.filter(own -> !own.equals(url)).isPresent()) {
                findings.note(
                        member + " is listed as " + url
                                + " in its initial-cluster, but its initial-advertise-peer-urls is " + advertised.get()
                                + "; etcd starts only if both resolve to the same address",
                        "use the same URL in both options");
            }
        }
    }

    /** Members of two clusters with the same token and overlapping addresses can mistake each other for peers. */
    private void token(Findings findings) {
        Optional<String> token = settings.get(Setting.INITIAL_CLUSTER_TOKEN);
        if (settings.get(Setting.INITIAL_CLUSTER).isPresent()
                && token.filter(own -> !COMMON_TOKENS.matcher(own).matches()).isEmpty()) {
            findings.warning(
                    member
                            + token.map(own -> " has the token " + own + ", which many other clusters also use")
                                    .orElse(
                                            " has no initial-cluster-token, so it uses etcd's default token, which many other clusters"
                                                    + " also use"),
                    "before you create the cluster, set initial-cluster-token on " + member
                            + " to a value that is unique to this cluster");
        }
    }

    private void authToken(Findings findings) {
        settings.get(Setting.AUTH_TOKEN)
                .flatMap(AuthToken::flaw)
                .ifPresent(why -> findings.blocker(
                        "auth-token of %s is invalid, so etcd will not start: %s".formatted(member, why),
                        "use simple, or jwt,pub-key=FILE,priv-key=FILE,sign-method=RS256,ttl=10m"));
    }

    /** Certificates in the data directory are lost when it is cleaned or restored. */
    private void dataDirectory(Findings findings) {
        Optional<Path> data = settings.path(Setting.DATA_DIR);
        if (data.isEmpty()) {
            findings.note(
                    member
                            + " has no data-dir; unless its unit sets one, etcd stores the data in its working directory",
                    "set data-dir on " + member + ", for example to /var/lib/etcd");
        }
        for (Setting setting : List.of(Setting.CERT_FILE, Setting.PEER_CERT_FILE)) {
            Optional<Path> file = settings.path(setting);
            if (data.isPresent() && file.isPresent() && file.get().startsWith(data.get())) {
                findings.warning(
                        setting.flag() + " of " + member + " is inside its data directory " + data.get(),
                        "store certificates in a separate directory, such as /etc/etcd/pki");
            }
        }
    }
}
