package dev.quorate.feature.admin.access;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.Program;
import dev.quorate.Program.Result;
import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.etcd.EtcdCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** Users, roles and authentication on the oldest and the newest version of etcd. The tests of the adapter use each version. */
@ParameterizedClass
@ValueSource(strings = {EtcdBinaries.V3_4, EtcdBinaries.V3_7})
class AccessIT {

    @TempDir
    private Path home;

    @Parameter
    private String version;

    private EtcdCluster etcd;

    @BeforeEach
    void start() {
        etcd = EtcdCluster.of(version).start();
    }

    @AfterEach
    void stop() {
        etcd.close();
    }

    @Test
    void letsUsersDoWhatTheirRolesPermit() {
        enable();

        assertThat(program().run("put", "app/a", "1", "--user", "ann:annpw").output())
                .isEqualTo("OK\n");
        assertThat(program().run("put", "other", "1", "--user", "ann:annpw").error())
                .startsWith("Error: etcdserver: permission denied");
        assertThat(program().run("get", "app/a", "--user", "ann:wrong").error())
                .startsWith("Error: etcdserver: authentication failed, invalid user ID or password");
        assertThat(program().run("get", "app/a").error()).startsWith("Error: etcdserver: user name is empty");
        assertThat(program().run("auth", "disable", "--user", "root:rootpw").output())
                .isEqualTo("Authentication Disabled\n");
        assertThat(program().run("get", "app/a").output()).isEqualTo("app/a\n1\n");
    }

    @Test
    void saysWhoMayDoWhat() {
        enable();

        Result yes = program().run("access", "can", "ann", "write", "app/x", "--user", "root:rootpw");
        Result no = program().run("access", "can", "ann", "write", "app", "--user", "root:rootpw");
        Result partly = program().run("access", "can", "ann", "read", "", "--prefix", "--user", "ann:annpw");
        Result root = program().run("access", "can", "root", "read", "", "--prefix", "--user", "root:rootpw");

        assertThat(yes)
                .isEqualTo(new Result(
                        0, "yes: ann can write app/x, granted by role app: readwrite app/ (prefix)\n", List.of()));
        assertThat(no.status()).isEqualTo(1);
        assertThat(no.output()).isEqualTo("no: ann cannot write app; the user's roles are: app\n");
        assertThat(partly.output())
                .isEqualTo("no: ann cannot read all keys; access to only some of these keys is granted by role app:"
                        + " readwrite app/ (prefix)\n");
        assertThat(root.output()).isEqualTo("yes: root can read all keys, granted by role root: everything\n");
    }

    @Test
    void tellsWhetherAuthenticationIsOnOrWhichVersionCould() {
        Result status = program().run("auth", "status");

        if (version.equals(EtcdBinaries.V3_4)) {
            assertThat(status.status()).isEqualTo(4);
            assertThat(status.output()).isEmpty();
            assertThat(status.error().getFirst())
                    .startsWith("Error: auth status requires etcd 3.5 or newer")
                    .endsWith("runs 3.4.23");
            return;
        }
        assertThat(status).isEqualTo(new Result(0, "Authentication Status: false\nAuthRevision: 1\n", List.of()));
    }

    @Test
    void addsAUserWhoHasNoPassword() {
        Result added = program().run("user", "add", "ann", "--no-password");

        assertThat(added).isEqualTo(new Result(0, "User ann created\n", List.of()));
        enable();
        program().fails("get", "a", "--user", "ann:");
    }

    @Test
    void refusesAnEmptyPassword() {
        program().succeeds("user", "add", "bob:secret");

        assertThat(program().fails("user", "add", "ann:").errorText()).contains("password of ann is empty");
        assertThat(program()
                        .runWith("\n", "user", "passwd", "bob", "--interactive=false")
                        .errorText())
                .contains("password of bob is empty");

        assertThat(program().run("user", "list").output()).isEqualTo("bob\n");
    }

    @Test
    void doesNotTakeARefusalForALostQuorum() {
        enable();

        Result status = program().run("status", "--user", "ann:annpw");

        assertThat(status.output() + status.error()).doesNotContain("NO QUORUM").doesNotContain("NO-QUORUM");
    }

    @Test
    void writesPasswordsNowhere() throws IOException {
        program().run("user", "add", "ann:hunter2");
        program().run("user", "add", "--interactive=false", "bob:hunter2");
        program().run("user", "add", "cid", "--new-user-password", "hunter2");
        List<String> errors =
                new ArrayList<>(program().run("user", "add", "ann:hunter2").error());
        errors.addAll(program().run("user", "add", "dan", "hunter2").error());
        errors.addAll(program().run("user", "passwd", "ann", "hunter2").error());

        assertThat(String.join("\n", errors)).doesNotContain("hunter2");
        try (Stream<Path> files = Files.walk(home)) {
            assertThat(files.filter(Files::isRegularFile))
                    .isNotEmpty()
                    .allSatisfy(file -> assertThat(file).content().doesNotContain("hunter2"));
        }
    }

    private void enable() {
        program().run("user", "add", "root:rootpw");
        program().run("user", "add", "ann:annpw");
        program().run("role", "add", "app");
        program().run("role", "grant-permission", "app", "readwrite", "app/", "--prefix");
        program().run("user", "grant-role", "ann", "app");
        assertThat(program().run("auth", "enable").output()).isEqualTo("Authentication Enabled\n");
    }

    private Program program() {
        return new Program(home).withEndpoints(etcd.server(0).authority());
    }
}
