package dev.quorate.change.step.host;

import dev.quorate.adapter.remote.CommandResult;
import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.adapter.remote.ShellScript;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import java.nio.file.Path;
import java.util.List;

/**
 * Unpacks a release archive on the operator's machine. If the project's list of checksums is next to it, the archive must
 * match it.
 *
 * @param folder where to put the programs; named after the archive
 */
public record UnpackArchive(Host here, Path archive, Path folder) implements Step {

    private static final ShellScript SUM = ShellScript.file("check-archive", "compare the archive with SHA256SUMS");

    private static final ShellScript UNPACK = ShellScript.file("unpack-archive", "unpack the archive");

    @Override
    public StepLabel label() {
        return new StepLabel(FetchBinaries.TITLE, here.name());
    }

    @Override
    public StepState inspect() throws InterruptedException {
        if (here.files().stat(folder.resolve("etcd")).isPresent()) {
            return StepState.done(folder.toString());
        }
        String sum = here.run(sum()).orThrow().text().strip();
        return switch (sum) {
            case "right" -> toUnpack("its checksum is right");
            case "none" -> toUnpack("no SHA256SUMS next to it: checksum not verified");
            case "missing" ->
                StepState.blocked("there is no " + archive + " on this machine", "fix etcd.source in the cluster file");
            case "unlisted" ->
                StepState.blocked(
                        "SHA256SUMS next to " + archive + " does not list it",
                        "get the SHA256SUMS of the same release, and keep the archive's name");
            default ->
                StepState.blocked(
                        archive + " does not agree with SHA256SUMS next to it: it is damaged, or not what it says",
                        "get the archive and SHA256SUMS again, from the project's own page");
        };
    }

    private StepState toUnpack(String remark) {
        return StepState.needed(archive + " is packed", List.of("unpack it to %s (%s)".formatted(folder, remark)));
    }

    private ShellCommand sum() {
        return SUM.reads(archive.toAbsolutePath());
    }

    @Override
    public void apply() throws InterruptedException {
        CommandResult result = here.run(UNPACK.changes(archive.toAbsolutePath(), folder));
        if (!result.succeeded()) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    "cannot unpack %s: %s"
                            .formatted(
                                    archive,
                                    result.errorText()
                                            .strip()
                                            .lines()
                                            .findFirst()
                                            .orElse("tar says nothing")),
                    "get the archive again: it may be cut short");
        }
    }
}
