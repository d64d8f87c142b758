package dev.quorate.base.environment;

import java.nio.file.Path;
import java.util.Map;

/**
 * The operator's home directory: {@code $HOME}, as shells and {@code scripts/} use it. It is used for the console's own
 * directory, the cache and {@code ~/.ssh}. The home directory in the system's user database, which is the only one the JDK
 * knows, is used only if the variable is not set: in containers and continuous integration the two often differ.
 */
public final class UserHome {

    private UserHome() {}

    public static Path of(Map<String, String> environment) {
        String home = environment.getOrDefault("HOME", "");
        return Path.of(home.isEmpty() ? System.getProperty("user.home") : home).toAbsolutePath();
    }

    public static Path ofThisProcess() {
        return of(System.getenv());
    }
}
