package dev.quorate.console.background;

import dev.quorate.base.environment.NamedFile;
import dev.quorate.console.line.ParsedCommand;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.CompletionKind;
import dev.quorate.kernel.command.ConsoleFlags;
import dev.quorate.kernel.command.Effect;
import dev.quorate.kernel.command.Secrecy;
import dev.quorate.session.Login;
import dev.quorate.session.Session;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Decides which lines a background process runs: short ones that need nothing of the launcher's process but its streams. */
public final class CommandFilter {

    private static final Set<String> COMMANDS = Set.of(
            "get",
            "put",
            "del",
            "txn",
            "compaction",
            "lease grant",
            "lease revoke",
            "lease timetolive",
            "lease list",
            "lease keep-alive",
            "member list",
            "member add",
            "member remove",
            "member update",
            "member promote",
            "endpoint status",
            "endpoint health",
            "endpoint hashkv");

    private CommandFilter() {}

    /** Whether any line of {@code command} may run in a background process. */
    public static boolean includes(CommandSpec command) {
        return COMMANDS.contains(command.words());
    }

    static Admission admit(ParsedCommand parsed, Session session, Caller caller) throws IOException {
        if (!includes(parsed.command())
                || isEndless(parsed)
                || usesProcess(parsed, session, caller)
                || usesDirectory(session, caller)) {
            return Admission.NEVER;
        }
        for (Path named : files(parsed, session, caller)) {
            Path file = caller.directory().resolve(named);
            if (!Files.isRegularFile(file) || NamedFile.belongsToProcess(file)) {
                return Admission.NEVER;
            }
        }
        return parsed.command().effectOf().apply(parsed) == Effect.READS ? Admission.READS : Admission.CHANGES;
    }

    private static boolean isEndless(ParsedCommand parsed) {
        boolean once = parsed.flags().entrySet().stream()
                .anyMatch(flag ->
                        flag.getKey().name().equals("once") && flag.getValue().equals(true));
        return parsed.given(ConsoleFlags.LIVE) || (!parsed.command().repeatable() && !once);
    }

    /** Whether the line starts a program, has a request that may name any file, or changes the logging of the whole JVM. */
    private static boolean usesProcess(ParsedCommand parsed, Session session, Caller caller) {
        return parsed.pipeline().target().isPresent()
                || session.etcd().route().isPresent()
                || session.options().debug()
                || caller.arguments().stream()
                        .anyMatch(word -> word.equals("--debug")
                                || word.contains(Secrecy.FROM_KEYCHAIN)
                                || word.contains(" --from-file"));
    }

    private static List<Path> files(ParsedCommand parsed, Session session, Caller caller) {
        List<Path> files = new ArrayList<>(ClientPool.files(session.etcd()));
        if (session.login().map(Login::password).orElse(null) instanceof Login.InFile(Path file)) {
            files.add(file);
        }
        parsed.flagWords().forEach((flag, words) -> {
            if (flag.type().completes() == CompletionKind.FILE) {
                words.stream().filter(word -> !word.isEmpty()).map(Path::of).forEach(files::add);
            }
        });
        for (String word : caller.arguments()) {
            int reference = word.indexOf(Secrecy.FROM_FILE);
            if (reference >= 0) {
                files.add(Path.of(word.substring(reference + Secrecy.FROM_FILE.length())));
            }
        }
        return files;
    }

    /** Whether the command uses a relative path that would not be resolved in the launcher's directory. */
    private static boolean usesDirectory(Session session, Caller caller) {
        Stream<Path> sockets = session.etcd().endpoints().stream().flatMap(endpoint -> endpoint.socket().stream());
        Stream<Path> homes = Stream.of("HOME", "QUORATE_HOME")
                .map(name -> caller.environment().getOrDefault(name, ""))
                .filter(home -> !home.isEmpty())
                .map(Path::of);
        return Stream.concat(sockets, homes).anyMatch(path -> !path.isAbsolute());
    }
}
