package dev.quorate.feature.admin.cluster;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.change.operation.EtcdVersionFlag;
import dev.quorate.kernel.command.Argument;
import dev.quorate.kernel.command.BadValueException;
import dev.quorate.kernel.command.CompletionKind;
import dev.quorate.kernel.command.Flag;
import dev.quorate.kernel.command.ValueType;
import dev.quorate.kernel.command.ValueTypes;
import dev.quorate.kernel.command.Values;
import dev.quorate.model.spec.SshSpec;
import dev.quorate.model.spec.file.Example;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The arguments and flags that commands on cluster files share. */
final class ClusterFlags {

    private static final List<String> LABELS =
            Arrays.stream(Example.values()).map(Example::label).toList();
    private static final ValueType<Example> EXAMPLE = new ValueType<>(
            "example",
            Stream.concat(LABELS.stream(), Arrays.stream(Example.values()).map(Example::word))
                    .toList(),
            CompletionKind.CHOICE,
            ClusterFlags::example);

    static final Argument<Optional<String>> NEW_NAME =
            Argument.optional("name", ValueTypes.TEXT.named("name"), "name of the cluster");

    static final Flag<List<String>> MEMBERS = Flag.repeated(
            "member",
            ValueTypes.TEXT.named("name=address[@host]"),
            "a member; add @HOST if SSH must connect to a different host than the address");
    static final Flag<Optional<Example>> LIKE =
            Flag.optional("like", EXAMPLE, "starts from the settings of an example: " + String.join(", ", LABELS));
    static final Flag<Optional<EtcdVersion>> ETCD_VERSION = EtcdVersionFlag.of("version of etcd to run");
    static final Flag<Optional<String>> SSH_USER =
            Flag.optional("ssh-user", ValueTypes.TEXT.named("user"), "user name for SSH logins to the hosts");
    static final Flag<List<Path>> IDENTITY = Flag.repeated(
            "identity",
            ValueType.of("file", Path::of).completing(CompletionKind.FILE),
            "a private SSH key for logins to the hosts; its path is saved in the cluster file");
    static final Flag<Boolean> FORCE =
            Flag.bool("force", "replaces an existing file and keeps the old file as FILE.before");
    static final Flag<Boolean> PRINT = Flag.bool("print", "prints the file to standard output instead of saving it");

    private ClusterFlags() {}

    /** The settings of {@link #SSH_USER} and {@link #IDENTITY}. */
    static SshSpec ssh(Values values) {
        return values.get(SSH_USER)
                .map(SshSpec.UNSET::withUser)
                .orElse(SshSpec.UNSET)
                .withIdentities(
                        values.get(IDENTITY).stream().map(ClusterFlags::key).toList());
    }

    /** Later commands run in other directories, so the path is made absolute. */
    private static Path key(Path given) {
        Path key = given.toAbsolutePath().normalize();
        if (!Files.isRegularFile(key) || !Files.isReadable(key)) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    "cannot read the SSH key " + key,
                    "specify the file of a private key with --identity");
        }
        return key;
    }

    private static Example example(String word) throws BadValueException {
        return Arrays.stream(Example.values())
                .filter(example ->
                        example.word().equals(word) || example.label().equals(word))
                .findFirst()
                .orElseThrow(() -> new BadValueException("must be one of " + String.join(", ", LABELS)));
    }
}
