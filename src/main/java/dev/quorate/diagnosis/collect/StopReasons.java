package dev.quorate.diagnosis.collect;

import dev.quorate.adapter.remote.ServiceStatus;
import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.base.concurrent.Pending;
import dev.quorate.cluster.log.LogReason;
import dev.quorate.cluster.node.HostFact;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.NodeLayout;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Says why a unit is down, and what would stop it again after a start.
 *
 * @param unit its properties
 * @param log the end of its log
 * @param mount the mount point of its data directory; empty if it is not known
 */
record StopReasons(Map<String, String> unit, List<String> log, String mount) {

    private static final int LINES = 100;
    private static final String ONLINE = "network-online.target";
    private static final String NO_ADDRESS = "cannot assign requested address";
    private static final String NO_DIRECTORY = ".*(permission denied|no such file).*";
    private static final String PROPERTIES =
            "ActiveState,Result,ExecMainCode,ExecMainStatus,Restart,After,Wants,PartOf,BindsTo,Requires,RequiresMountsFor";

    /** systemd counts these signals as a clean exit. */
    private static final Map<String, String> SIGNALS = Map.of(
            "1", "SIGHUP, as from logrotate or ExecReload, although etcd cannot reload",
            "13", "SIGPIPE, because the reader of its log had gone",
            "15", "SIGTERM from a process other than systemd");

    static List<HostFact> of(Node node) throws InterruptedException {
        Pending.Work<List<String>> log = () -> node.services().logTail(node.service(), LINES);
        node.host().survey(List.of(log, () -> properties(node), () -> mount(node)));
        return read(node, log.run()).problems();
    }

    /** For a member that serves again. Its host is asked only if {@code log} shows a start that may have come too early. */
    static List<HostFact> atNextBoot(NodeLayout layout, List<String> log) throws InterruptedException {
        String noAddress = ".*" + Pattern.quote(layout.member().address()) + "]?:\\d+: bind: " + NO_ADDRESS + ".*";
        List<String> failures = log.stream()
                .filter(line -> line.contains(NO_ADDRESS)
                        ? line.matches(noAddress)
                        : line.contains("mkdir ") && line.matches(NO_DIRECTORY))
                .toList();
        return failures.isEmpty()
                        || layout.runtime().definitions().texts(layout).isEmpty()
                ? List.of()
                : read(layout.node(), failures)
                        .atNextBoot(layout.spec().service().additions());
    }

    /** Paths that a shell or systemd would not take literally get no command. */
    List<HostFact> atNextBoot(Path dropIns) {
        return log.stream()
                .flatMap(line -> early(line)
                        .map(_ -> HostFact.of("boot-network", dropIns))
                        .or(() -> beforeMount(line).map(_ -> HostFact.of("boot-mount", dropIns, mount)))
                        .stream())
                .filter(fact -> fact.details().stream().allMatch(path -> path.matches("[\\w/.@-]+")))
                .distinct()
                .toList();
    }

    private static StopReasons read(Node node, List<String> log) throws InterruptedException {
        return new StopReasons(properties(node), log, mount(node));
    }

    private static Map<String, String> properties(Node node) throws InterruptedException {
        List<String> shown = node.run(ShellCommand.reads("systemctl", "show", "-p", PROPERTIES, "--", node.service()))
                .lines();
        return ServiceStatus.facts(shown.stream());
    }

    private static String mount(Node node) throws InterruptedException {
        return node.run(ShellCommand.reads(
                        "findmnt", "-nfo", "TARGET", "-T", node.dataDirectory().toString()))
                .text()
                .strip();
    }

    List<HostFact> problems() {
        Optional<HostFact> found = switch (value("ActiveState")) {
            case "inactive" -> stoppedBySystemd() ? bound() : signal();
            case "failed" ->
                early(LogReason.of(log))
                        .or(() -> beforeMount(LogReason.of(log)))
                        .or(this::notRestarted);
            default -> Optional.empty();
        };
        return found.stream().toList();
    }

    /** Also if the log does not show the end of the run. */
    private boolean stoppedBySystemd() {
        return log.reversed().stream()
                .filter(line -> line.matches("Stopp(ing|ed) .*|.*: (Deactivated successfully|Succeeded)\\."))
                .findFirst()
                .map(line -> line.startsWith("Stopp"))
                .orElse(true);
    }

    private Optional<HostFact> signal() {
        return Optional.ofNullable(SIGNALS.get(value("ExecMainStatus")))
                .filter(_ -> value("ExecMainCode").equals("2"))
                .map(signal -> HostFact.of("signal", signal));
    }

    private Optional<HostFact> bound() {
        return Stream.of("PartOf", "BindsTo", "Requires")
                .flatMap(setting -> Stream.of(value(setting).split(" "))
                        .filter(other -> other.endsWith(".service"))
                        .map(other -> HostFact.of("bound-unit", other, setting)))
                .findFirst();
    }

    private Optional<HostFact> early(String reason) {
        // After= alone has no effect unless something else wants that target.
        boolean waits = value("After").contains(ONLINE) && (value("Wants") + value("Requires")).contains(ONLINE);
        return reason.contains(NO_ADDRESS) && !waits ? Optional.of(HostFact.of("before-network")) : Optional.empty();
    }

    private Optional<HostFact> beforeMount(String reason) {
        return mount.length() > 1
                        && reason.contains(mount)
                        && reason.matches(NO_DIRECTORY)
                        && !value("RequiresMountsFor").contains(mount)
                ? Optional.of(HostFact.of("before-mount", mount))
                : Optional.empty();
    }

    private Optional<HostFact> notRestarted() {
        if (value("Result").equals("protocol")) {
            return Optional.of(HostFact.of("ended-early"));
        }
        return value("Restart").equals("no") && !value("Result").equals("exit-code")
                ? Optional.of(HostFact.of("not-restarted"))
                : Optional.empty();
    }

    private String value(String property) {
        return unit.getOrDefault(property, "");
    }
}
