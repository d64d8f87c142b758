package dev.quorate.change.runtime.systemd;

import dev.quorate.adapter.remote.CommandResult;
import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.PresentFile;
import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.adapter.remote.ShellScript;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.change.step.host.ContentComparison;
import dev.quorate.change.step.host.WantedFile;
import dev.quorate.cluster.node.EditScope;
import dev.quorate.cluster.node.ServiceUnit;
import dev.quorate.kernel.plan.Change;
import dev.quorate.kernel.plan.InformedStep;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.nodeconfig.DropIns;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Writes the systemd unit of a member after systemd has verified it, and enables it to start at boot.
 */
public final class WriteUnit extends InformedStep<Optional<PresentFile>> {

    private static final ShellScript VERIFY = ShellScript.file("verify-unit", "verify the unit with systemd");

    private static final String ADDITIONS = "DropInPaths=";
    private static final String ON_DISK = "OnDisk=";
    private static final String GONE = "Gone=";
    private static final String LIMIT = "Limit=";

    private static final ShellScript SHOW = ShellScript.file("show-unit", "read the unit from systemd");

    /** The states of a unit that {@code systemctl enable} does not change. Only somebody else's unit has them. */
    private static final Set<String> CANNOT_BE_ENABLED = Set.of("static", "indirect", "generated", "transient");

    private final Host host;
    private final ServiceUnit unit;
    private final WantedFile file;
    private EditScope scope = EditScope.EVERYTHING;

    /**
     * @param joined whether its member already belongs to the cluster
     * @param meaning decides whether a unit with a different text has the same meaning
     */
    public WriteUnit(Host host, ServiceUnit unit, boolean joined, ContentComparison meaning) {
        this.host = host;
        this.unit = unit;
        this.file = new WantedFile(host, unit.rendered(), joined, meaning);
    }

    /** A repair does not warn about limits, which would distract from what the operator must do. */
    public WriteUnit within(EditScope other) {
        scope = other;
        return this;
    }

    @Override
    public StepLabel label() {
        return new StepLabel("write unit", host.name());
    }

    @Override
    protected Optional<PresentFile> find() throws InterruptedException {
        return file.find();
    }

    @Override
    protected StepState judge(Optional<PresentFile> found) throws InterruptedException {
        StepState state = file.judge(found);
        if (state instanceof StepState.Needed(String why, List<Change> changes) && isMasked(found)) {
            return StepState.needed(
                    unit.service().file() + " is empty, which is how 'systemctl mask' leaves it", changes);
        }
        if (!(state instanceof StepState.Done)) {
            return state;
        }
        List<String> shown = shown();
        List<String> gone = values(shown, GONE);
        if (!gone.isEmpty()) {
            return StepState.needed("systemd still has the removed unit loaded", withdrawal(gone));
        }
        if (shown.contains("NeedDaemonReload=yes")
                || shown.contains("LoadState=not-found")
                || !additions(shown).containsAll(values(shown, ON_DISK))) {
            return StepState.needed("systemd has not loaded the unit yet", List.of(enable().toString()));
        }
        if (!shown.contains("FragmentPath=" + unit.service().file())) {
            return StepState.blocked(
                    "systemd reads " + unit.name() + " from another file: "
                            + shown.stream()
                                    .filter(line -> line.startsWith("FragmentPath="))
                                    .collect(Collectors.joining()),
                    "move that file away, or choose a different path for the unit");
        }
        return judgeLoaded(shown, state.equals(StepState.done()));
    }

    /** @param literal whether the file has exactly the text that Quorate writes */
    private StepState judgeLoaded(List<String> shown, boolean literal) {
        if (values(shown, "UnitFileState=").stream().anyMatch(CANNOT_BE_ENABLED::contains)) {
            return StepState.done("has no [Install] section, so it starts at boot only if another unit requires it");
        }
        if (!shown.contains("UnitFileState=enabled")) {
            return StepState.needed("the unit is not enabled to start at boot", List.of(enable().toString()));
        }

        if (!literal) {
            return StepState.done("enabled");
        }
        List<String> warnings = new ArrayList<>(warnings(additions(shown)));
        boolean differs = !warnings.isEmpty();
        if (scope == EditScope.EVERYTHING) {
            values(shown, LIMIT).forEach(limit -> warnings.add(notInEffect(limit)));
        }
        return new StepState.Done("enabled", warnings, differs);
    }

    /** @param limit {@code LimitNOFILE=1048576:524288}: the configured limit, and that of the process */
    private String notInEffect(String limit) {
        String[] parts = limit.split(":", 2);
        return ("%s of %s is not in effect: the process has %s. Restart the member, or raise the limit of"
                        + " the host (sysctl fs.nr_open, or the limits of its container)")
                .formatted(parts[0], unit.name(), parts[1]);
    }

    /** A masked unit is a link to an empty file. */
    private static boolean isMasked(Optional<PresentFile> found) {
        return found.filter(file -> file.content().length == 0).isPresent();
    }

    private List<String> shown() throws InterruptedException {
        return host.run(shows()).orThrow().lines();
    }

    private List<Change> withdrawal(List<String> gone) {
        List<Change> changes = new ArrayList<>();
        gone.forEach(path -> changes.add(Change.removed(path)));
        changes.add(Change.of(touch().toString()));
        changes.add(Change.of(enable().toString()));
        return changes;
    }

    /** The drop-ins of this unit. Drop-ins that apply to all services are left to the host. */
    private List<String> additions(List<String> shown) {
        return values(shown, ADDITIONS).stream()
                .filter(path -> path.contains("/" + unit.name() + ".d/"))
                .toList();
    }

    private static List<String> values(List<String> shown, String name) {
        return shown.stream()
                .filter(line -> line.startsWith(name))
                .flatMap(line -> Stream.of(line.substring(name.length()).split(" ")))
                .toList();
    }

    private List<String> warnings(List<String> additions) {
        return additions.stream()
                .filter(path -> !DropIns.isOwn(path))
                .map(path -> path + " overrides settings of " + unit.name()
                        + " and is not part of the cluster file. To keep these settings, add them to the cluster"
                        + " file. Then delete this file")
                .toList();
    }

    @Override
    protected void change(Optional<PresentFile> found) throws InterruptedException {

        if (!(file.judge(found) instanceof StepState.Done)) {
            verify();
            file.write(found);
        } else if (!values(shown(), GONE).isEmpty()) {
            host.run(touch()).orThrow();
        }
        host.run(enable()).orThrow();
    }

    private void verify() throws InterruptedException {
        CommandResult verdict = host.run(verification());
        if (!verdict.succeeded()) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    "systemd rejects %s: %s"
                            .formatted(
                                    unit.service().file(), verdict.errorText().strip()));
        }
    }

    public ShellCommand verification() {
        return VERIFY.reads(unit.name()).withInput(unit.rendered().bytes());
    }

    public ShellCommand shows() {
        return SHOW.reads(
                unit.name(), unit.service().additions(), unit.service().file());
    }

    /**
     * Marks the unit as changed. After systemd has reloaded its units, nothing else would show that a running member was
     * started with a drop-in that no longer exists.
     */
    ShellCommand touch() {
        return ShellCommand.changes("touch", unit.service().file());
    }

    /** Also makes systemd reload its units (systemctl(1)). */
    private ShellCommand enable() {
        return ShellCommand.changes("systemctl", "enable", unit.name());
    }
}
