package dev.quorate.feature.rescue.recover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.Program;
import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.PutRequest;
import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.x509.Certificate;
import dev.quorate.base.concurrent.ParallelWork;
import dev.quorate.base.time.Polling;
import dev.quorate.base.time.Sleeper;
import dev.quorate.kernel.output.Quoting;
import dev.quorate.model.pki.PkiStore;
import dev.quorate.model.pki.StoreRenewals;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.testing.LocalCluster;
import dev.quorate.testing.Waits;
import dev.quorate.testing.etcd.EtcdBinaries;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** One real cluster goes through one disaster after another, and is repaired each time by what {@code recover} says to type. */
@Timeout(300)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class RecoverIT {
    private static final String VALUE = "a-value-that-every-member-has";

    @TempDir
    private static Path home;

    private static LocalCluster cluster;

    @BeforeAll
    static void start() {
        cluster = LocalCluster.of(home, 3).running(System.getProperty("etcd.version", EtcdBinaries.V3_5));
        cluster.up();
        program().scriptSucceeds("cluster up lab --yes; put kept " + VALUE);
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @Test
    @Order(1)
    void namesAPrefixThatWasDeletedAlthoughMoreKeysWereCreatedSince() {
        program()
                .scriptSucceeds(IntStream.range(0, 12)
                                .mapToObj(n -> "put '/my app/" + n + "' 1; ")
                                .collect(Collectors.joining())
                        + "del '/my app/' --prefix --yes; put later 1; compact 3 --yes");
        program()
                .scriptSucceeds(IntStream.range(0, 20)
                        .mapToObj(n -> "put other/" + n + " 1; ")
                        .collect(Collectors.joining()));

        program().scriptSucceeds(advice("healthy") + " --yes");

        assertThat(cluster.missing(List.of("/my app/0", "/my app/11", "later"))).isEmpty();
    }

    @Test
    @Order(2)
    void saysHowFarBackItHasSearchedForDeletions() throws Exception {
        String limit = "only the last 1000 revisions were searched for mass deletions";
        assertThat(program().scriptSucceeds("recover").output()).doesNotContain(limit);

        try (EtcdClient client = cluster.connect()) {
            new ParallelWork(32)
                    .all(Collections.nCopies(1010, PutRequest.of(Bytes.of("busy"), Bytes.of("1"))), client.keys()::put);
        }

        assertThat(program().scriptSucceeds("recover").output()).contains(limit);
    }

    @Test
    @Order(1)
    void doesNotJudgeTheClusterInUseByOtherEndpoints() {
        assertThat(program()
                        .runScript("recover --endpoints https://127.0.0.1:1")
                        .output())
                .contains("127.0.0.1:1: unknown", "do: recover --hosts 127.0.0.1")
                .doesNotContain("etcd1");
    }

    @Test
    @Order(1)
    void doesNotReplaceACaThatAllMembersWorkWith() throws Exception {
        Path pki = cluster.known().pki(Clock.systemUTC()).directory();
        Path inUse = Files.move(pki, home.resolve("pki-in-use"));
        try {
            program().scriptSucceeds("pki init");

            assertThat(program().runScript("recover certificates --yes").error())
                    .anyMatch(line -> line.contains("is not the CA that is in use on etcd1, etcd2, etcd3"));
        } finally {
            Files.move(pki, home.resolve("other-pki"));
            Files.move(inUse, pki);
        }
        assertThat(program().scriptSucceeds("get kept").output()).contains(VALUE);
    }

    @ParameterizedTest
    @Order(1)
    @CsvSource({
        "snapshot list s3://bucket/etcd, rclone config",
        "snapshot save s3://bucket/a.db, upload it with snapshot copy",
        "snapshot status etcd1:/a.db, download it first",
        "snapshot list pom.xml, is a file",
        "recover restore a.db --bump-revision=-5, must be between 0",
        "recover force-new-cluster --from etcd1 --without etcd1, remove it from --without",
        "recover force-new-cluster --from etcd1 --in-place etcd1, cannot be used together",
        "recover force-new-cluster --from etcd1 --empty, cannot be used together",
        "runbook quorum, quorum-lost"
    })
    void saysWhatToTypeInstead(String line, String hint) {
        assertThat(program().runScript(line).error()).anyMatch(each -> each.contains(hint));
    }

    @ParameterizedTest
    @ValueSource(strings = {"cluster up", "cluster restart"})
    @Order(2)
    void rebuildsAMemberThatServesWrongDataButNoOther(String start) throws Exception {
        cluster.host("etcd2").services().stop("etcd");
        Path database = cluster.host("etcd2").root().resolve("var/lib/etcd/member/snap/db");
        Files.writeString(
                database,
                Files.readString(database, StandardCharsets.ISO_8859_1).replace(VALUE, VALUE.replace('a', 'b')),
                StandardCharsets.ISO_8859_1);
        Program.Result started = program().runScript(start + " --yes");

        assertThat(started.status()).isEqualTo(1);
        assertThat(started.error()).anyMatch(line -> line.contains("Quorate has stopped etcd2"));
        assertThat(cluster.host("etcd2").services().status("etcd").alive()).isFalse();
        assertThat(program().runScript("cluster up --start-only --yes").status())
                .isEqualTo(1);
        Program.Result status = program().runScript("status");
        assertThat(status.output()).contains("blocker: a member has damaged data");
        assertThat(status.status()).isEqualTo(1);
        assertThat(program().runScript("recover member etcd1 --yes").errorText())
                .contains("no quorum without this member");
        program().scriptSucceeds(advice("a member has damaged data") + " --yes");

        assertThat(program().scriptSucceeds("recover; get kept").output()).contains(VALUE);
    }

    @Test
    @Order(2)
    void rebuildsALeaderThatHasJustCrashed() throws Exception {
        String leader = cluster.state().leader().orElseThrow().name();
        cluster.host(leader).services().kill("etcd");

        assertThat(program()
                        .scriptSucceeds("recover member " + leader + " --yes; get kept")
                        .output())
                .contains(VALUE);
    }

    @Test
    @Order(1)
    void keepsAMemberThatCouldNotRejoinBecauseOfALearner() {
        Waits.await("etcd accepts a learner")
                .until(() -> program()
                                .runScript("member add late --learner --peer-urls https://127.0.0.1:1 --yes")
                                .status()
                        == 0);
        String members = program().scriptSucceeds("member list").output();

        Program.Result refused = program().runScript("recover member etcd2 --yes");

        assertThat(refused.error()).anyMatch(line -> line.contains("is still a learner"));
        assertThat(program().scriptSucceeds("member list").output()).isEqualTo(members);
        String remove = refused.error().stream()
                .flatMap(line ->
                        Pattern.compile("member remove \\w+").matcher(line).results())
                .findFirst()
                .orElseThrow()
                .group();
        program().scriptSucceeds(remove + " --yes");
    }

    @Test
    @Order(2)
    void findsAndRejoinsAMemberThatWasForcedIntoAClusterWithTheSameId() throws Exception {
        String id = Long.toHexString(cluster.state().clusterId());
        Host host = cluster.host("etcd3");
        Path configuration = host.root().resolve("etc/etcd/etcd.conf.yml");
        // Out of reach of the others, which would exit when it tells them that they were removed.
        Files.writeString(
                configuration,
                Files.readString(configuration).replaceAll("(listen-peer-urls.*:)\\d+", "$1" + 0)
                        + "force-new-cluster: true\n");
        host.services().restart("etcd");
        new Polling(Sleeper.real(), Duration.ofSeconds(10), Duration.ofSeconds(1))
                .until(() -> program().runScript("recover").output().contains(id + ": etcd3"));

        assertThat(program().runScript("recover").output()).contains(id + ": etcd1, etcd2", id + ": etcd3");
        program().scriptSucceeds(advice("split: the members belong to different clusters") + " --yes");

        assertThat(program().scriptSucceeds("recover; get kept").output()).contains("healthy", VALUE);
        assertThat(configuration).content().doesNotContain("force-new-cluster");
    }

    @Test
    @Order(2)
    @Tag("long")
    void rejoinsTheMembersThatAForcedMemberHasRemoved() throws Exception {
        Host host = cluster.host("etcd3");
        Path configuration = host.root().resolve("etc/etcd/etcd.conf.yml");
        String standard = Files.readString(configuration);
        Files.writeString(configuration, standard + "force-new-cluster: true\n");
        host.services().restart("etcd");
        Waits.await("the advice")
                .untilAsserted(() ->
                        assertThat(program().runScript("recover").output()).contains("then: recover member etcd2"));
        Files.writeString(configuration, standard);

        assertThat(program()
                        .scriptSucceeds("recover member etcd1 --yes; recover member etcd2 --yes; recover; get kept")
                        .output())
                .contains("healthy", VALUE);
    }

    @Test
    @Order(2)
    void recommendsTheLineThatContinuesAnInterruptedRestore() throws Exception {
        Path file = home.resolve("my backup.db");
        String line = "recover restore " + Quoting.of(file.toString()) + " --bump-revision 5000";
        program().scriptSucceeds("snapshot save '" + file + "'");

        interrupt(line, ".* Restore the snapshot .*: done");
        assertThat(program().scriptSucceeds("recover").output())
                .contains("lab: healthy", "no data has been replaced yet", "only if you still want the recovery");
        assertThat(program().runScript("doctor --period 1ms --no-hosts").output())
                .contains("a recovery of this cluster is unfinished [recovering]");
        interrupt(line, ".* Stop .*: done");
        assertThat(program().runScript("recover").output().lines())
                .as("while the old data is whole")
                .containsSubsequence("lab: a recovery is unfinished", "do: cluster up --start-only", "or: " + line);
        for (String note : List.of(".* Replace the data of .* \\.\\.\\.", ".* Replace the data of .*: done")) {
            interrupt(line, note);
            assertThat(advice("a recovery is unfinished")).isEqualTo(line);
        }
        assertThat(program().runScript("status").error())
                .anyMatch(each -> each.contains("a recovery has not finished"));
        assertThat(program().runScript("doctor").error()).anyMatch(each -> each.contains("a recovery is unfinished"));
        interrupt(line, ".* Check that all members form one cluster .* \\.\\.\\.");
        program().scriptSucceeds("put since 1");
        Path moved = Files.move(file, home.resolve("moved.db"));
        assertThat(program().scriptSucceeds("recover").output())
                .contains("cannot be continued")
                .doesNotContain("do: ");
        Files.move(moved, file);
        program().scriptSucceeds(advice("a recovery is unfinished") + " --yes");

        assertThat(cluster.missing(List.of("kept", "since"))).isEmpty();
        assertThat(program().scriptSucceeds("recover").output()).doesNotContain("interrupted");
    }

    /** Ends {@code line} in the step that prints a note beginning with {@code pattern}. The other hosts complete that stage. */
    private static void interrupt(String line, String pattern) {
        AtomicBoolean reached = new AtomicBoolean();
        Program console = program().noting(note -> {
            if (note.matches(pattern + ".*")) {
                reached.set(true);
                throw new IllegalStateException("the console has died");
            }
        });
        assertThat(console.run("-c", line + " --yes").status()).isNotZero();
        assertThat(reached).isTrue();
    }

    @Test
    @Order(3)
    @Tag("long")
    void replacesACaWhoseKeyIsLostOnlyIfToldTo() throws Exception {
        PkiStore past = cluster.known().pki(Clock.offset(Clock.systemUTC(), Duration.ofDays(-4000)));
        expireAll(past);
        Files.delete(past.authorityKeyFile());

        assertThat(program().runScript("recover certificates --yes").error())
                .anyMatch(line -> line.contains("--new-ca"));
        assertThat(program()
                        .scriptSucceeds("recover certificates --new-ca --yes; get kept")
                        .output())
                .contains(VALUE);
    }

    @Test
    @Order(4)
    void renewsAnExpiredCaWithItsKey() throws Exception {
        PkiStore past = cluster.known().pki(Clock.offset(Clock.systemUTC(), Duration.ofDays(-4000)));
        Certificate before = past.authorityCertificate();
        expireAll(past);

        assertThat(program()
                        .scriptSucceeds(advice("certificates have expired") + " --yes; get kept")
                        .output())
                .contains(VALUE);
        assertThat(past.authorityHasKeyOf(before)).isTrue();
    }

    @Test
    @Order(5)
    void letsRootInAgain() {
        program().scriptSucceeds("user add root:forgotten; user grant-role root root");
        try (EtcdClient client = cluster.connect()) {
            client.access().enable();
        }

        assertThat(program().runScript("recover --user root:guessed").output()).contains("or: recover auth");
        assertThat(advice("etcd denies access to this user")).isEqualTo("recover --user root");
        program().scriptSucceeds("recover auth --new-password-env NEW --yes");

        assertThat(program()
                        .scriptSucceeds("cluster up --yes --user root:remembered; get kept --user root:remembered")
                        .output())
                .contains(VALUE);
        program().scriptFails("get kept");
        assertThat(cluster.known().clusterDirectory().directory()).isDirectoryNotContaining("glob:**.pem");
    }

    @Test
    @Order(6)
    void restoresTheNewestUndamagedSnapshotWithItsUsersOnANewHost() throws Exception {
        Path damaged = cluster.known().clusterDirectory().directory().resolve("snapshots/damaged.db");
        assertThat(program()
                        .scriptSucceeds("snapshot save --user root:remembered; status --user root:remembered")
                        .output())
                .containsPattern("last snapshot on this machine: \\w+ ago");
        Files.write(damaged, new byte[4096 + 32]);
        cluster.close();
        for (NodeSpec member : cluster.known().spec().members()) {
            Host host = cluster.host(member.name());
            host.files().delete(host.root().resolve("var"));
        }
        String address = cluster.known().member("etcd1").address() + "9";

        program().scriptSucceeds(advice("data lost") + " --host etcd1=" + address + " --yes");

        assertThat(program()
                        .scriptSucceeds("get kept --user root:remembered; endpoint status --user root:remembered")
                        .output())
                .contains(VALUE, address);
        program().scriptFails("get kept");
    }

    private static void expireAll(PkiStore past) throws InterruptedException {
        var renewals = new StoreRenewals(past);
        renewals.renew(renewals.renewAuthority(past.authority(PkiStore.NO_PASSPHRASE)), past.certificates(), false);
        for (NodeSpec member : cluster.known().spec().members()) {
            cluster.install(member);
        }
        cluster.close();
        cluster.host("etcd1").services().start("etcd");
    }

    /** The command that {@code recover} recommends. */
    private static String advice(String condition) {
        String said = program().runScript("recover").output();
        assertThat(said).contains("lab: " + condition, "do: ");
        return said.lines()
                .filter(line -> line.startsWith("do: "))
                .findFirst()
                .orElseThrow()
                .substring("do: ".length());
    }

    private static Program program() {
        return new Program(home).with("NEW", "remembered").findingEtcd();
    }
}
