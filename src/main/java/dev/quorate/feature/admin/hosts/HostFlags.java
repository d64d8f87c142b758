package dev.quorate.feature.admin.hosts;

import dev.quorate.kernel.command.Argument;
import dev.quorate.kernel.command.BadValueException;
import dev.quorate.kernel.command.CompletionKind;
import dev.quorate.kernel.command.Flag;
import dev.quorate.kernel.command.ValueType;
import dev.quorate.kernel.command.ValueTypes;
import dev.quorate.kernel.command.Values;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The flags that select hosts and say how to reach them. */
final class HostFlags {

    private static final ValueType<Path> PATH = ValueType.of("file", Path::of).completing(CompletionKind.FILE);

    /** Takes the place of {@link #HOSTS} in {@code on}. */
    static final Argument<List<String>> TARGETS = Argument.required(
            "hosts",
            ValueType.of("hosts", HostFlags::targets).completing(CompletionKind.HOSTS),
            "all, or a comma-separated list of members and hosts");

    /** Adds to {@link #HOSTS} in {@code host logs}. */
    static final Argument<List<String>> NAMES = Argument.rest(
            "hosts", ValueTypes.TEXT.named("host").completing(CompletionKind.HOST), "members or hosts, as in --hosts");

    static final Flag<List<String>> HOSTS = Flag.list(
            "hosts",
            ValueTypes.TEXT.named("host").completing(CompletionKind.HOST),
            "members from the cluster file, user@host:port, or hosts from ~/.ssh/config (default: all" + " members)");
    static final Flag<Optional<Path>> FILE =
            Flag.optional("file", PATH, "cluster file to use instead of the file of the current cluster");
    static final Flag<Optional<String>> SSH_USER =
            Flag.optional("ssh-user", ValueTypes.TEXT.named("user"), "user to log in as");
    static final Flag<List<Path>> IDENTITY = Flag.repeated("identity", PATH, "a private key to log in with");
    static final Flag<Optional<String>> JUMP =
            Flag.optional("jump", ValueTypes.TEXT.named("user@host:port"), "jump host to connect through");
    static final Flag<Optional<Path>> KNOWN_HOSTS =
            Flag.optional("known-hosts", PATH, "known hosts file to use instead of ~/.ssh/known_hosts");
    static final Flag<Boolean> ACCEPT_NEW =
            Flag.bool("accept-new", "accepts and saves unknown host keys; changed host keys are never accepted");
    static final Flag<Boolean> SUDO = Flag.bool("sudo", "runs as root, with sudo if needed");
    static final Flag<Integer> WIDTH =
            Flag.value("width", ValueTypes.COUNT, 16, "number of hosts to work on at the same time");

    static final Flag<Boolean> ROLLING = Flag.bool(
            "rolling", "runs on one host at a time, or on --width hosts at a time; stops at the first failure");
    static final Flag<Boolean> DIFF = Flag.bool("diff", "shows only how hosts differ from the most common output");

    private static final List<Flag<?>> REACH =
            List.of(HOSTS, FILE, SSH_USER, IDENTITY, JUMP, KNOWN_HOSTS, ACCEPT_NEW, WIDTH);

    private HostFlags() {}

    /** The flags that every host command has, and {@code own}. */
    static Flag<?>[] with(Flag<?>... own) {
        List<Flag<?>> flags = new java.util.ArrayList<>(List.of(own));
        flags.addAll(REACH);
        return flags.toArray(Flag<?>[]::new);
    }

    /** The hosts that {@code values} names; none for all members. */
    static List<String> named(Values values) {
        List<Argument<?>> arguments = values.command().arguments();
        if (arguments.contains(TARGETS)) {
            return values.get(TARGETS);
        }
        Stream<String> words = arguments.contains(NAMES) ? values.get(NAMES).stream() : Stream.empty();
        return Stream.concat(words.flatMap(word -> Stream.of(word.split(",", -1))), values.get(HOSTS).stream())
                .toList();
    }

    private static List<String> targets(String word) throws BadValueException {
        List<String> names = List.of(word.split(",", -1));
        if (names.contains("")) {
            throw new BadValueException("a host name is empty");
        }
        return word.equals("all") ? List.of() : names;
    }
}
