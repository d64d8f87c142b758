package dev.quorate.cluster.node;

import dev.quorate.adapter.remote.ShellScript;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.kernel.plan.StepState;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A command that systemd runs when it starts or stops a member, and that undoes every repair.
 *
 * @param certain whether no condition precedes the harmful part
 */
public record UnitHook(String what, boolean certain, boolean erases, boolean atStop) {

    private static final String DELETE = "delete ";
    private static final String MESSAGE = "\\becho +(\"[^\"\\n]*\"|'[^'\\n]*'|[^;&|\\n]*)";
    private static final ShellScript LIST = ShellScript.file("unit-hooks", "read the commands of the unit");
    private static final Pattern CONDITION =
            Pattern.compile("\\b(if|case|while|for|exit|set -\\w*e\\w*)\\b|&&|\\|\\||\\(\\)");

    public static List<UnitHook> of(Node node) throws InterruptedException {
        return in(node.output(LIST.reads(node.service())), node.dataDirectory());
    }

    /** For a diagnosis, which must go on if they cannot be read. */
    public static List<HostFact> problems(Node node) throws InterruptedException {
        try {
            return of(node).stream().map(UnitHook::problem).toList();
        } catch (OperatorException e) {
            return List.of(HostFact.of(HostFact.Kind.FILES_UNKNOWN, e.failure().what()));
        }
    }

    private HostFact problem() {
        return HostFact.of(certain ? "harmful-hook" : "conditional-hook", what);
    }

    /** For a member that is to stay in a running cluster. */
    public static Optional<StepState.Blocked> refusal(Node node) throws InterruptedException {
        return refusal(node, UnitHook::certain);
    }

    /** For a start or a recovery, which only the loss of the data would defeat. */
    public static Optional<StepState.Blocked> refusalOfErasure(Node node) throws InterruptedException {
        return refusal(node, hook -> hook.certain && hook.erases);
    }

    /** For a member that is not to start again. */
    public static Optional<StepState.Blocked> refusalOfLastStop(Node node) throws InterruptedException {
        Optional<StepState.Blocked> found = refusal(node, hook -> hook.certain && hook.erases && hook.atStop);
        return found.isPresent() && node.status().inactive() ? Optional.empty() : found;
    }

    private static Optional<StepState.Blocked> refusal(Node node, Predicate<UnitHook> harmful)
            throws InterruptedException {
        return node.runtime().installation().hooks(node).stream()
                .filter(harmful)
                .findFirst()
                .map(hook -> new StepState.Blocked(hook.what, hook.problem().remedy()));
    }

    /** A unit that adds its member at each start is meant to begin anew. */
    static List<UnitHook> in(String report, Path data) {
        String erasure = "\\brm +(-\\S+ +)+[\"']?(%s|\\$\\{?ETCD_DATA_DIR}?)[\"']?(/member)?/?\\*?[\"']?(?![^\\s;])"
                .formatted(Pattern.quote(data.toString()));
        return Stream.of(report.replaceAll(MESSAGE, "").split("(?m)^hook "))
                .filter(_ -> !report.contains("member add"))
                .flatMap(command -> Stream.concat(
                        find(command, "\\bmember +remove\\b", "remove a member from the cluster").stream(),
                        find(command, erasure, DELETE + data).stream()))
                .toList();
    }

    private static Optional<UnitHook> find(String command, String pattern, String effect) {
        return Pattern.compile(pattern).matcher(command).results().findFirst().map(found -> {
            String[] names = command.lines().findFirst().orElseThrow().split(" ", 2);
            boolean certain =
                    !CONDITION.matcher(command.substring(0, found.start())).find();
            return new UnitHook(
                    "at each restart, %s in the %s of its unit %s %s"
                            .formatted(names[1], names[0], certain ? "will" : "can", effect),
                    certain,
                    effect.startsWith(DELETE),
                    names[0].startsWith("ExecStop"));
        });
    }
}
