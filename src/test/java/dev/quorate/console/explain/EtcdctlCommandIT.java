package dev.quorate.console.explain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.Catalogs;
import dev.quorate.console.line.CommandCatalog;
import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.etcd.Shell;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EtcdctlCommandIT {
    @TempDir
    private Path home;

    @Test
    void everyListedCommandAndFlagExists() {
        CommandCatalog catalog = Catalogs.real(home);

        assertThat(EtcdctlCommand.all()).hasSizeGreaterThan(40).allSatisfy(command -> {
            Path program = EtcdBinaries.etcd(EtcdBinaries.V3_6).resolveSibling(command.program());
            String help =
                    Shell.run(home, List.of("sh", "-c", "\"$0\" " + command.words() + " --help", program.toString()));

            assertThat(catalog.find(command.words())).isPresent();
            assertThat(help).contains(command.program() + " " + command.words());
            assertThat(command.flags()).allMatch(flag -> help.contains("--" + flag));
        });
    }
}
