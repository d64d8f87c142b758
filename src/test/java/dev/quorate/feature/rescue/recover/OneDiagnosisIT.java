package dev.quorate.feature.rescue.recover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.model.pki.PkiStore;
import dev.quorate.model.pki.StoreRenewals;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.testing.LocalCluster;
import dev.quorate.testing.etcd.EtcdBinaries;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Puts a real cluster into one state after another. All that show a diagnosis must agree on it, and its advice must work. */
@Timeout(600)
class OneDiagnosisIT {

    private static final String VALUE = "a-value-that-every-member-has";

    @TempDir
    private Path home;

    private LocalCluster cluster;
    private AllDiagnoses all;

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void aStoppedMember() throws Exception {
        start(3);
        kill("etcd2");

        assertThat(all.agreeOn("degraded", "warning")).containsExactly("cluster up --start-only");
    }

    @Test
    void aMemberIsRepairedBesideOneWithoutDataAndGetsNoEditOfTheFile() throws Exception {
        start(3);
        wipe("etcd3");
        kill("etcd2");
        all.type("cluster up --start-only --member etcd2 --yes");
        kill("etcd2");
        Path configuration = cluster.host("etcd2").root().resolve("etc/etcd/etcd.conf.yml");
        String applied = Files.readString(configuration);
        Files.writeString(configuration, applied.replaceFirst("listen-peer-urls: .*", "listen-peer-urls: wrong"));
        Path file = cluster.known().document().file();
        Files.writeString(file, Files.readString(file) + "options:\n  max-txn-ops: 256\n");

        all.type("cluster up --member etcd2 --yes");

        assertThat(configuration).hasContent(applied);
        assertThat(all.agreeOn("degraded", "warning")).containsExactly("member replace etcd3");
        assertThat(file).content().contains("max-txn-ops");
    }

    @Test
    @Tag("long")
    void lostMembersAndALostQuorum() throws Exception {
        start(3);
        all.agreeOn("healthy", "none");
        wipe("etcd3");
        assertThat(all.agreeOn("degraded", "warning")).containsExactly("member replace etcd3");
        kill("etcd2");
        assertThat(all.agreeOn("stopped", "blocker"))
                .containsExactly("cluster up --start-only --member etcd2", "member replace etcd3");
        kill("etcd1");
        String start = "cluster up --start-only --member etcd1 --member etcd2";
        assertThat(all.agreeOn("stopped", "blocker")).containsExactly(start, "member replace etcd3");
        all.type(start + " --yes");
        follow(all.agreeOn("degraded", "warning"));

        addMemberThatNeverStarts();
        assertThat(all.agreeOn("degraded", "warning"))
                .singleElement()
                .asString()
                .startsWith("start etcd for ");
        List<String> alternatives = all.program()
                .runScript("recover")
                .output()
                .lines()
                .filter(line -> line.startsWith("or: "))
                .map(line -> line.substring("or: ".length()))
                .toList();
        assertThat(alternatives).singleElement().asString().startsWith("member remove ");
        follow(alternatives);
    }

    @Test
    @Tag("long")
    void noQuorumAfterAMemberWasAdded() throws Exception {
        start(1);
        addMemberThatNeverStarts();

        assertThat(all.agreeOn("quorum-lost", "blocker").getFirst()).startsWith("start etcd for ");

        assertThat(all.program().runScript("doctor --period 1ms").output()).doesNotContain("member remove");
        assertThat(all.program().runScript("recover").output()).contains("or: recover force-new-cluster");
        follow(List.of("recover force-new-cluster"));
    }

    @Test
    @Tag("long")
    void alarmsAndDifferentData() throws Exception {
        start(3);
        raise("NOSPACE", "etcd1");
        follow(all.agreeOn("no-space", "blocker"));

        raise("CORRUPT", "etcd3");
        all.agreeOn("corrupt", "blocker");
        follow(List.of("member replace etcd3"));
        all.type("put after 1");
        assertThat(all.type("snapshot list"))
                .containsPattern("before-removing-etcd3-\\w+\\.db, [^,]+, [^,]*, [^,]*, [1-9]\\d*, ");

        cluster.host("etcd2").services().stop("etcd");
        Path database = data("etcd2").resolve("snap/db");
        String bytes = Files.readString(database, StandardCharsets.ISO_8859_1);
        Files.writeString(database, bytes.replace(VALUE, VALUE.replace('a', 'b')), StandardCharsets.ISO_8859_1);
        cluster.host("etcd2").services().start("etcd");
        assertThat(all.agreeOn("corrupt", "blocker")).containsExactly("recover member etcd2");
        assertThat(all.program().runScript("assert healthy").errorText()).contains("a member has damaged data");
        all.type("recover member etcd2 --yes");
        assertThat(all.type("status")).doesNotContain("blocker");
    }

    @Test
    @Tag("long")
    void aMemberThatEndsWheneverItIsStartedIsNotStartedAgain() throws Exception {
        start(3);
        kill("etcd3");
        // Nothing that recover reads is wrong, but etcd ends if it cannot delete this.
        Files.createDirectories(data("etcd3").resolve("snap/db.tmp/in-the-way"));
        assertThat(all.agreeOn("degraded", "warning")).containsExactly("cluster up --start-only");
        assertThat(all.program().runScript("cluster up --start-only --yes").status())
                .isNotZero();

        List<String> steps = all.agreeOn("degraded", "warning");

        assertThat(steps).containsExactly("recover member etcd3");
        assertThat(all.program().runScript("recover").output())
                .contains("'cluster up --start-only' failed", "or: cluster up --start-only");
        follow(steps);
    }

    @Test
    @Tag("long")
    void expiredCertificatesWithALostQuorum() throws Exception {
        start(3);
        PkiStore past = cluster.known().pki(Clock.offset(Clock.systemUTC(), Duration.ofDays(-4000)));
        var renewals = new StoreRenewals(past);
        renewals.renew(renewals.renewAuthority(past.authority(PkiStore.NO_PASSPHRASE)), past.certificates(), false);
        for (NodeSpec member : cluster.known().spec().members()) {
            cluster.install(member);
        }
        wipe("etcd2");
        wipe("etcd3");

        List<String> steps = all.agreeOn("certificates-expired", "blocker");

        assertThat(steps).containsExactly("recover certificates", "recover force-new-cluster");
        assertThat(all.type("recover certificates --yes"))
                .contains("too few members are left")
                .doesNotContain("wait until healthy");
        follow(steps.subList(1, 2));
    }

    @Test
    @Tag("long")
    void aLostKeyOfTheCaWithALostQuorum() throws Exception {
        start(3);
        Files.delete(cluster.known().pki(Clock.systemUTC()).authorityKeyFile());
        wipe("etcd2");
        wipe("etcd3");

        assertThat(all.type("recover certificates --new-ca --yes")).contains("too few members are left");

        follow(all.agreeOn("quorum-lost", "blocker"));
    }

    private void start(int members) {
        cluster = LocalCluster.of(home, members).running(System.getProperty("etcd.version", EtcdBinaries.V3_5));
        cluster.up();
        all = new AllDiagnoses(home);
        all.type("cluster up lab --yes; put kept " + VALUE);
    }

    private void follow(List<String> steps) {
        steps.forEach(step -> all.type(step + " --yes"));
        assertThat(all.type("recover")).contains("lab: healthy");
        assertThat(cluster.missing(List.of("kept"))).isEmpty();
    }

    private void addMemberThatNeverStarts() {
        String url = cluster.settings().endpoints().getFirst().text().replaceFirst("\\d+$", "1");
        all.type("member add never --peer-urls " + url + " --yes");
    }

    private void kill(String member) throws InterruptedException {
        cluster.host(member).services().kill("etcd");
    }

    private void wipe(String member) throws InterruptedException {
        kill(member);
        cluster.host(member).files().delete(data(member));
    }

    private Path data(String member) {
        return cluster.host(member).root().resolve("var/lib/etcd/member");
    }

    /** etcdctl cannot raise an alarm, but the gateway can. */
    private void raise(String alarm, String member) throws Exception {
        long id = cluster.state().members().stream()
                .filter(each -> each.name().equals(member))
                .findFirst()
                .orElseThrow()
                .member()
                .id();
        EtcdSettings.Tls tls = cluster.settings().tls();
        Process curl = new ProcessBuilder(
                        "curl",
                        "-sfm",
                        "30",
                        "--noproxy",
                        "*",
                        "--cacert",
                        tls.caCertificate().orElseThrow().toString(),
                        "--cert",
                        tls.certificate().orElseThrow().toString(),
                        "--key",
                        tls.key().orElseThrow().toString(),
                        cluster.settings().endpoints().getFirst() + "/v3/maintenance/alarm",
                        "-d",
                        "{\"action\":\"ACTIVATE\",\"alarm\":\"%s\",\"memberID\":\"%s\"}"
                                .formatted(alarm, Long.toUnsignedString(id)))
                .start();
        assertThat(curl.waitFor()).isZero();
    }
}
