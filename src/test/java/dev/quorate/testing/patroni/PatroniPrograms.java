package dev.quorate.testing.patroni;

import dev.quorate.testing.etcd.EtcdBinaries;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Assumptions;

/** The programs that {@code scripts/dev/fetch-patroni} gets. A test that needs a missing one is skipped. */
final class PatroniPrograms {

    /** PostgreSQL refuses to run as root. In this user namespace it runs as nobody, and can still read the files of the test. */
    private static final List<String> AS_NOBODY = List.of("unshare", "--user", "--map-user=65534", "--map-group=65534");

    private PatroniPrograms() {}

    static List<String> command(String program, List<String> arguments) {
        Path home =
                EtcdBinaries.etcd(EtcdBinaries.V3_5).resolve("../../../patroni").normalize();
        Assumptions.assumeTrue(Files.exists(home.resolve("complete")), "Patroni is missing: scripts/dev/fetch-patroni");
        List<String> command = new ArrayList<>();
        if (program.equals("patroni") && System.getProperty("user.name").equals("root")) {
            command.addAll(AS_NOBODY);
        }
        command.add(home.resolve("bin").resolve(program).toString());
        command.addAll(arguments);
        return command;
    }
}
