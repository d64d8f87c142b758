package dev.quorate.model.spec.file;

import static dev.quorate.model.spec.file.FileKey.local;

import dev.quorate.adapter.remote.ssh.Sudo;
import dev.quorate.model.spec.SshSpec;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The section {@code ssh}. It refuses values that ssh could take for an option or that could end a line of an ssh_config. */
final class SshKeys {

    static final WordFormat<String> HOST = WordFormat.matching(
            "[A-Za-z0-9_][A-Za-z0-9_.-]*|[0-9A-Fa-f]*:[0-9A-Fa-f:.]*(%[A-Za-z0-9]+)?",
            "specify an address, a DNS name or a Host from ~/.ssh/config");

    private static final Pattern STOP = Pattern.compile("(" + SshSpec.USER_NAME
            + "@)?([A-Za-z0-9_][A-Za-z0-9_.-]*|\\[[0-9A-Fa-f:.]+]|[0-9A-Fa-f]*:[0-9A-Fa-f:.]*)" + "(:[0-9]{1,5})?");
    private static final WordFormat<String> STOPS = WordFormat.where(
            word -> Stream.of(word.split(",", -1)).map(String::strip).allMatch(STOP.asMatchPredicate()),
            "specify user@host:port, or a comma-separated list of jump hosts");
    private static final WordFormat<Path> FILE = WordFormat.of(
            word -> word.matches("(?s)-.*|.*[\"'\\\\].*") ? Optional.empty() : Words.path(word),
            "specify a file path that has no quotes, no backslashes and no leading dash");

    private static final FileKey<SshSpec, Optional<String>> USER = local(
                    "user",
                    WordFormat.matching(SshSpec.USER_NAME, "specify a user name such as ops")
                            .optional(),
                    SshSpec::user)
            .example("root");
    private static final FileKey<SshSpec, OptionalInt> PORT =
            local("port", Words.optional(Words.PORT), SshSpec::port).example("22");
    private static final FileKey<SshSpec, List<Path>> IDENTITY = local("identity", FILE.list(), SshSpec::identities)
            .example("~/.ssh/id_ed25519")
            .remark("private keys, tried in order");
    private static final FileKey<SshSpec, Optional<String>> JUMP = local("jump", STOPS.optional(), SshSpec::jump)
            .example("admin@bastion")
            .remark("jump host to connect through");
    private static final FileKey<SshSpec, Optional<Sudo>> SUDO = local(
                    "sudo", WordFormat.choice(Sudo.class).optional(), SshSpec::sudo)
            .example("auto")
            .remark("auto, none, passwordless, password");
    private static final FileKey<SshSpec, Optional<Path>> KNOWN_HOSTS =
            local("known-hosts", FILE.optional(), SshSpec::knownHosts).example("~/.ssh/known_hosts");
    private static final FileKey<SshSpec, Optional<Boolean>> ACCEPT_NEW = local(
                    "accept-new", Words.TRUTH.optional(), SshSpec::acceptNew)
            .example("false")
            .remark("save unknown host keys without asking");

    static final SectionKeys<SshSpec> ALL = new SectionKeys<>(
            values -> new SshSpec(
                    values.get(USER),
                    values.get(PORT),
                    values.get(IDENTITY),
                    values.get(JUMP),
                    values.get(SUDO),
                    values.get(KNOWN_HOSTS),
                    values.get(ACCEPT_NEW)),
            List.of(USER, PORT, IDENTITY, JUMP, SUDO, KNOWN_HOSTS, ACCEPT_NEW));

    private SshKeys() {}
}
