package dev.quorate.adoption;

import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.ServiceStatus;
import dev.quorate.adapter.remote.ShellScript;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * An etcd that a systemd service is running.
 *
 * @param unit without {@code .service}
 * @param variables those of its environment that begin with {@code ETCD_}
 */
record EtcdProcess(String unit, Path program, List<String> arguments, Map<String, String> variables) {
    private static final ShellScript LIST = ShellScript.file("etcd-processes", "list the etcd processes");
    private static final ShellScript LAST = ShellScript.file("last-served", "find the last run in which etcd served");

    EtcdProcess {
        arguments = List.copyOf(arguments);
        variables = Map.copyOf(variables);
    }

    /** The processes on {@code host}, ordered by unit. */
    static List<EtcdProcess> on(Host host) throws InterruptedException {
        String output = host.run(LIST.reads()).orThrow().text();
        return Arrays.stream(output.split("(?m)^(?=unit )"))
                .flatMap(block -> parse(block).stream())
                .sorted(Comparator.comparing(EtcdProcess::unit))
                .toList();
    }

    /** The last process of {@code unit} that has served, if the journal still has it. */
    static Optional<EtcdProcess> lastOf(Host host, String unit) throws InterruptedException {
        return parse("unit " + unit + "\n"
                        + host.run(LAST.reads(unit + ".service")).text())
                .filter(process ->
                        process.program().isAbsolute() && process.program().endsWith("etcd"));
    }

    private static Optional<EtcdProcess> parse(String block) {
        List<String> unit = values(block, "unit ");
        List<String> program = values(block, "program ");
        if (unit.isEmpty() || program.isEmpty()) {
            return Optional.empty();
        }
        Map<String, String> variables = ServiceStatus.facts(values(block, "variable ").stream());
        return Optional.of(
                new EtcdProcess(unit.getFirst(), Path.of(program.getFirst()), values(block, "argument "), variables));
    }

    private static List<String> values(String block, String prefix) {
        return block.lines()
                .filter(line -> line.startsWith(prefix))
                .map(line -> line.substring(prefix.length()))
                .toList();
    }

    /** The YAML file that it was started with, if any. */
    Optional<Path> configurationFile() {
        return FoundUnit.flag(arguments, "config-file")
                .or(() -> Optional.ofNullable(variables.get("ETCD_CONFIG_FILE")))
                .filter(file -> !file.isEmpty())
                .map(file -> Path.of(file).normalize());
    }
}
