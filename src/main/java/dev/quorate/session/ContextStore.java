package dev.quorate.session;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.base.environment.SmallFile;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.files.AtomicFile;
import dev.quorate.base.files.TextFile;
import dev.quorate.model.spec.file.ClusterFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The saved contexts and the name of the one in use. Each context is a small file next to the other files of its
 * cluster. It contains plain {@code word: value} lines, because reading it must not slow down the start of the program.
 */
public record ContextStore(StateDirectory stateDirectory) {

    private static final String FILE = "context";
    private static final String PASSWORD = "context-password";

    /**
     * Next to the context file and not in it, so that saving the context again under the same name does not remove the
     * protection.
     */
    private static final String PROTECTED = "protected";

    /** The names, sorted. */
    public List<String> names() {
        if (!Files.isDirectory(stateDirectory.clusters())) {
            return List.of();
        }
        try (Stream<Path> directories = Files.list(stateDirectory.clusters())) {
            return directories
                    .filter(directory -> Files.isRegularFile(directory.resolve(FILE)))
                    .map(directory -> directory.getFileName().toString())
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw unreadable(stateDirectory.clusters(), e);
        }
    }

    public Optional<Context> find(String name) {
        Path file = stateDirectory.cluster(name).resolve(FILE);
        if (name.isEmpty() || name.startsWith(".") || name.contains("/") || !Files.isRegularFile(file)) {
            return Optional.empty();
        }
        return Optional.of(new Context(name, ContextFile.parse(file, lines(file))));
    }

    /** The context {@code name}. Fails with a list of the saved contexts if there is none of this name. */
    public Context get(String name) {
        return find(name).orElseThrow(() -> unknown(name));
    }

    public void save(Context context) {
        String text = ContextFile.format(context.values());
        write(stateDirectory.cluster(context.name()).resolve(FILE), text);
    }

    /** Where {@link #saveLogin} keeps the password. */
    public Path passwordFile(String name) {
        return stateDirectory.cluster(name).resolve(PASSWORD).toAbsolutePath().normalize();
    }

    void saveLogin(String name, String user, String password) {
        SettingValues values = get(name).values();
        write(passwordFile(name), password + "\n");
        save(new Context(
                name,
                values.with(SettingName.USER, user)
                        .with(SettingName.PASSWORD_FILE, passwordFile(name).toString())));
    }

    /** Deletes the context and its password. Other files of the cluster are kept. */
    public void delete(String name) {
        get(name);
        try {
            Files.deleteIfExists(passwordFile(name));
            Files.delete(stateDirectory.cluster(name).resolve(FILE));
        } catch (IOException e) {
            throw OperatorException.of(ExitCode.IO, "cannot delete context " + name + ": " + e.getMessage());
        }
        if (isDefault(name)) {
            forgetCurrent();
        }
    }

    /** Marks a context as protected: every console asks before it changes something there, from its next line on. */
    void protect(String name) {
        get(name);
        write(
                stateDirectory.cluster(name).resolve(PROTECTED),
                "# While this file is here, changes are asked about or refused: unprotect " + name + "\n");
    }

    /** Removes the mark. */
    void unprotect(String name) {
        try {
            Files.deleteIfExists(stateDirectory.cluster(get(name).name()).resolve(PROTECTED));
        } catch (IOException e) {
            throw OperatorException.of(ExitCode.IO, "cannot unprotect " + name + ": " + e.getMessage());
        }
    }

    /**
     * Whether {@code name} is marked as protected. Checked again for each line, because another console may have
     * changed it.
     */
    public boolean isProtected(String name) {
        return Files.exists(stateDirectory.cluster(name).resolve(PROTECTED));
    }

    /** The protected contexts, sorted. */
    List<String> protectedNames() {
        return names().stream().filter(this::isProtected).toList();
    }

    /** The endpoints of the cluster {@code name}, as far as its file can be read. */
    public List<Endpoint> endpoints(String name) {
        return ContextFile.endpoints(linesOf(name));
    }

    /** The StatefulSet of the context {@code name}, as far as its file can be read. */
    public Optional<String> route(String name) {
        return ContextFile.values(SettingName.STATEFULSET, linesOf(name)).findFirst();
    }

    /** Whether saving {@code context} would change nothing. */
    public boolean has(Context context) {
        return linesOf(context.name())
                .equals(ContextFile.format(context.values()).lines().toList());
    }

    private List<String> linesOf(String name) {
        Path file = stateDirectory.cluster(name).resolve(FILE);
        return Files.isReadable(file) ? lines(file) : List.of();
    }

    /** Makes later lines from a shell and later consoles start without a context, except in a script. */
    public void forgetCurrent() {
        setDefault(Optional.empty());
    }

    /** The only writer of the default. A script has its own session, and must not redirect the commands that people type later. */
    private void setDefault(Optional<String> name) {
        if (Sessions.isScriptRunning()) {
            return;
        }
        Path file = stateDirectory.currentContext();
        if (name.isPresent()) {
            write(file, name.get() + "\n");
            return;
        }
        try {
            Files.deleteIfExists(file);
        } catch (IOException e) {
            throw OperatorException.of(ExitCode.IO, "cannot delete " + file + ": " + e.getMessage());
        }
    }

    /** The context used last, unless it was deleted. */
    public Optional<Context> current() {
        return find(remembered());
    }

    /**
     * Saves {@code context}. New consoles and lines from a shell start with it if they have no context to start with
     * yet. Otherwise that one is kept, so that other windows are not affected.
     *
     * @return the name of the context they start with instead, if any
     */
    public Optional<String> saveForLater(Context context) {
        save(context);
        Optional<String> other = current().map(Context::name).filter(name -> !name.equals(context.name()));
        if (other.isEmpty()) {
            use(context.name());
        }
        return other;
    }

    /** Makes new consoles and lines from a shell start with the context {@code name}, except in a script. */
    public void use(String name) {
        setDefault(Optional.of(get(name).name()));
    }

    public boolean isDefault(String name) {
        return remembered().equals(name);
    }

    private String remembered() {
        Path file = stateDirectory.currentContext();
        if (!Files.isRegularFile(file)) {
            return "";
        }
        try {
            return Files.readString(file, StandardCharsets.UTF_8).strip();
        } catch (IOException e) {
            throw unreadable(file, e);
        }
    }

    private OperatorException unknown(String name) {
        String what = "there is no context named \"" + name + "\"";
        ClusterFiles files = new ClusterFiles(stateDirectory.clusters());
        if (files.names().contains(name)) {
            return OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    what,
                    "run 'cluster up %s' to create the context; until then, specify the cluster with --file %s"
                            .formatted(name, files.of(name)));
        }
        List<String> names = names();
        String hint = names.isEmpty()
                ? "no contexts have been saved yet; run connect ENDPOINTS --save NAME"
                : "the saved contexts are: " + String.join(", ", names);
        return OperatorException.of(ExitCode.INVALID_INPUT, what, hint);
    }

    private static OperatorException unreadable(Path file, IOException cause) {
        return OperatorException.of(ExitCode.IO, "cannot read " + file + ": " + cause.getMessage());
    }

    /** Replaces {@code file}, completely or not at all. Only the owner may read it and the directories created for it. */
    private static void write(Path file, String text) {
        try {
            AtomicFile.write(file, text);
        } catch (IOException e) {
            throw OperatorException.of(ExitCode.IO, "cannot write " + file + ": " + e.getMessage());
        }
    }

    private static List<String> lines(Path file) {
        try {
            return TextFile.decode(SmallFile.read(file)).lines().toList();
        } catch (IOException e) {
            throw unreadable(file, e);
        }
    }
}
