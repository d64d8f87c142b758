package dev.quorate.model.nodeconfig;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.cluster.log.LogReason;
import dev.quorate.model.nodeconfig.Recommendations.Recommendation;
import dev.quorate.testing.TestPorts;
import dev.quorate.testing.Waits;
import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.etcd.TestCertificates;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Every setting that Quorate recommends is written as Quorate writes it, and real etcd must serve with it. */
class RecommendedSettingsIT {

    private static final String ADDRESS = TestPorts.network() + "1";

    /** For settings that are recommended without a value. */
    private static final Map<String, String> SAMPLES = Map.ofEntries(
            Map.entry("auto-compaction-retention", "1h"),
            Map.entry("quota-backend-bytes", "4294967296"),
            Map.entry("heartbeat-interval", "150"),
            Map.entry("election-timeout", "1500"),
            Map.entry("snapshot-count", "5000"),
            Map.entry("max-request-bytes", "4194304"),
            Map.entry("max-txn-ops", "1024"),
            Map.entry("max-concurrent-streams", "10000"),
            Map.entry("host-whitelist", ADDRESS),
            Map.entry("cipher-suites", "TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256,TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256"),
            Map.entry("tls-min-version", "TLS1.2"),
            Map.entry("tls-max-version", "TLS1.3"),
            Map.entry("log-outputs", "stderr"));

    @TempDir
    private static Path directory;

    private static TestCertificates certificates;
    private static Path revocationList;
    private static List<Map<Setting, String>> starts;

    /** Settings whose names begin alike get separate starts, because one of them may supply what the other lacks. */
    @BeforeAll
    static void combine() throws IOException {
        certificates = new TestCertificates(Files.createDirectory(directory.resolve("pki")));
        revocationList = certificates.revocationList(certificates.client("leaver"));
        starts = new ArrayList<>();
        Set<Setting> always = member(directory).values().keySet();
        Set<Map.Entry<Setting, String>> recommended = new LinkedHashSet<>();
        List<Setting> withoutValue = new ArrayList<>();
        for (Recommendation each : Recommendations.all()) {
            if (!always.contains(each.setting())) {
                each.value()
                        .or(() -> sample(each.setting()))
                        .ifPresentOrElse(
                                value -> recommended.add(Map.entry(each.setting(), value)),
                                () -> withoutValue.add(each.setting()));
            }
        }
        assertThat(withoutValue)
                .as("recommended settings that need an entry in SAMPLES")
                .isEmpty();
        assertThat(recommended)
                .contains(Map.entry(Setting.AUTO_COMPACTION_RETENTION, "1h"))
                .hasSizeGreaterThan(10);
        recommended.forEach(each -> startWithout(family(each.getKey())).put(each.getKey(), each.getValue()));
    }

    private static Optional<String> sample(Setting setting) {
        return switch (setting.flag()) {
            case "listen-metrics-urls", "listen-client-http-urls" -> Optional.of(url("http"));
            case "peer-cert-allowed-hostname" -> Optional.of("localhost");
            case "client-crl-file", "peer-crl-file" -> Optional.of(revocationList.toString());
            case "auth-token" -> Optional.of(signedTokens());
            default ->
                Optional.ofNullable(SAMPLES.get(setting.flag()))
                        .or(() -> Optional.of("true").filter(_ -> setting.kind() == Setting.Kind.BOOLEAN))
                        .or(() -> setting.words().stream().findFirst());
        };
    }

    private static String signedTokens() {
        TestCertificates.Pair signer = certificates.clientWithKey("jwt", "-algorithm", "RSA");
        return "jwt,pub-key=%s,priv-key=%s,sign-method=RS256".formatted(signer.certificate(), signer.key());
    }

    /** etcd refuses cipher suites if only TLS 1.3 is allowed, so they never share a start with a TLS version. */
    private static String family(Setting setting) {
        if (setting.equals(Setting.CIPHER_SUITES)) {
            return family(Setting.TLS_MIN_VERSION);
        }
        return setting.flag().replaceFirst("^enable-", "").replaceFirst("-.*", "");
    }

    private static Map<Setting, String> startWithout(String family) {
        for (Map<Setting, String> start : starts) {
            if (start.keySet().stream().noneMatch(setting -> family(setting).equals(family))) {
                return start;
            }
        }
        starts.add(new TreeMap<>());
        return starts.getLast();
    }

    private static String url(String scheme) {
        return "%s://%s:%d".formatted(scheme, ADDRESS, TestPorts.next(ADDRESS));
    }

    /** What every member has, including the files that hints about TLS name. */
    private static NodeSettings member(Path own) {
        String clients = url("http");
        String peers = url("https");
        return NodeSettings.NONE
                .with(Setting.NAME, "etcd1")
                .with(Setting.DATA_DIR, own.resolve("data"))
                .with(Setting.WAL_DIR, own.resolve("wal"))
                .with(Setting.LISTEN_CLIENT_URLS, clients)
                .with(Setting.ADVERTISE_CLIENT_URLS, clients)
                .with(Setting.LISTEN_PEER_URLS, peers)
                .with(Setting.INITIAL_ADVERTISE_PEER_URLS, peers)
                .with(Setting.INITIAL_CLUSTER, "etcd1=" + peers)
                .with(Setting.INITIAL_CLUSTER_STATE, "new")
                .with(Setting.INITIAL_CLUSTER_TOKEN, "lab")
                .with(Setting.CERT_FILE, certificates.server().certificate())
                .with(Setting.KEY_FILE, certificates.server().key())
                .with(Setting.TRUSTED_CA_FILE, certificates.authority())
                .with(Setting.PEER_CERT_FILE, certificates.peer().certificate())
                .with(Setting.PEER_KEY_FILE, certificates.peer().key())
                .with(Setting.PEER_TRUSTED_CA_FILE, certificates.authority());
    }

    /** Quorate itself refuses a setting that a release does not have, or does not read in that form. */
    @ParameterizedTest
    @ValueSource(strings = {EtcdBinaries.V3_4, EtcdBinaries.V3_5, EtcdBinaries.V3_6, EtcdBinaries.V3_7})
    void etcdServesWithEachOfThem(String release) throws Exception {
        EtcdVersion version = EtcdVersion.parse(EtcdBinaries.require(release)).orElseThrow();
        for (ConfigurationForm form : ConfigurationForm.values()) {
            for (Map<Setting, String> start : starts) {
                Map<Setting, String> known = new TreeMap<>(start);
                known.entrySet()
                        .removeIf(each -> !NodeSettings.NONE
                                .with(each.getKey(), each.getValue())
                                .fit(version, form));
                Path own = Files.createTempDirectory(directory, release);

                assertThat(exitLog(member(own).withAll(known), version, form, own))
                        .as("etcd %s with %s as %s", release, known, form)
                        .isEmpty();
            }
        }
    }

    /** The end of the log if etcd exits; empty if it serves. */
    private static Optional<String> exitLog(
            NodeSettings settings, EtcdVersion version, ConfigurationForm form, Path own) throws Exception {
        Path file = Files.writeString(own.resolve("configuration"), form.render(settings, version));
        List<String> command = new ArrayList<>();
        if (form == ConfigurationForm.ENVIRONMENT_FILE) {
            command.addAll(List.of("sh", "-c", "set -a; . \"$0\"; exec \"$1\"", file.toString()));
        }
        command.add(EtcdBinaries.etcd(version.toString()).toString());
        command.addAll(form.arguments(settings, version, file));
        Path log = own.resolve("log");
        Process etcd = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try (HttpClient client = HttpClient.newHttpClient()) {
            Waits.await("etcd serves or exits").until(() -> !etcd.isAlive() || isHealthy(client, settings));
            return etcd.isAlive() ? Optional.empty() : Optional.of(LogReason.of(Files.readAllLines(log)));
        } finally {
            etcd.destroyForcibly().waitFor();
            new ProcessBuilder("rm", "-rf", own.toString()).start().waitFor(); // each start allocates 128 MB
        }
    }

    private static boolean isHealthy(HttpClient client, NodeSettings settings) throws InterruptedException {
        String url = Setting.ofFlag("listen-client-http-urls")
                .flatMap(settings::get)
                .or(() -> settings.get(Setting.LISTEN_CLIENT_URLS))
                .orElseThrow();
        try {
            HttpRequest request = HttpRequest.newBuilder(URI.create(url + "/health"))
                    .version(HttpClient.Version.HTTP_1_1)
                    .timeout(Duration.ofSeconds(5))
                    .build();
            return client.send(request, BodyHandlers.discarding()).statusCode() == 200;
        } catch (IOException _) {
            return false;
        }
    }
}
