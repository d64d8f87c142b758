package dev.quorate.session;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.etcd.EtcdSettings.Credentials;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KeptLoginTest {

    private static final SettingValues PROD = SettingValues.NONE.with(SettingName.ENDPOINTS, "127.0.0.9:1");

    @TempDir
    private Path home;

    private final List<String> notes = new ArrayList<>();
    private ContextStore contexts;

    @BeforeEach
    void saveContext() {
        contexts = new ContextStore(new StateDirectory(home));
        contexts.saveForLater(new Context("prod", PROD));
    }

    @Test
    void aNewConsoleHasTheKeptLoginUntilTheContextIsDeleted() throws IOException {
        console().keep("prod", new Credentials("root", "first"));
        Path file = contexts.passwordFile("prod");

        assertThat(console().connections().login()).contains(new Credentials("root", "first"));
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
        contexts.delete("prod");
        assertThat(file).doesNotExist();
    }

    @Test
    void aNewPasswordOfTheSameUserReachesTheConsoleAndTheContext() {
        KeptLogin console = console();
        console.logIn(new Credentials("root", "first"));
        console.keep("prod", new Credentials("root", "first"));

        console.follow(console.context(), new Credentials("root", "second"), notes::add);
        console.follow(console.context(), new Credentials("ann", "other"), notes::add);

        assertThat(console.connections().login()).contains(new Credentials("root", "second"));
        assertThat(console().connections().login()).contains(new Credentials("root", "second"));
        assertThat(notes).containsExactly("the context prod now has the new password");
    }

    @Test
    void aFileOfTheOperatorIsNamedAndNotChanged() throws IOException {
        Path file = Files.writeString(home.resolve("own"), "first");
        contexts.save(new Context(
                "prod", PROD.with(SettingName.USER, "root").with(SettingName.PASSWORD_FILE, file.toString())));

        console().follow(Optional.of("prod"), new Credentials("root", "second"), notes::add);

        assertThat(file).hasContent("first");
        assertThat(notes).singleElement().asString().endsWith("write the new one to " + file);
    }

    private KeptLogin console() {
        var resolver = new SessionResolver(Map.of(), contexts);
        var sessions = new Sessions(resolver.forConsole(SettingValues.NONE));
        var connections = new Connections(sessions, _ -> {
            throw new AssertionError("no etcd is asked");
        });
        return new KeptLogin(contexts, resolver, sessions, connections);
    }
}
