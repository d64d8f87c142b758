package dev.quorate.cluster.clients;

import dev.quorate.adapter.remote.CommandResult;
import dev.quorate.adapter.remote.ServiceStatus;
import dev.quorate.adapter.remote.ShellScript;
import dev.quorate.base.environment.OwnSockets;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.node.Node;
import dev.quorate.kernel.output.Visible;
import dev.quorate.model.nodeconfig.Setting;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The open connections from one client address to one member.
 *
 * @param program empty unless the client runs on the member's host
 */
public record ClientConnection(String member, String address, String program, int count) {

    private static final ShellScript LIST =
            ShellScript.file("list-clients", "list the connections of clients").withSocketFunctions();
    private static final Pattern CLIENT = Pattern.compile("client (\\S+) (\\d+) ?(.*)");
    private static final int NO_PROCESS = 3;

    /** The ports at which {@code node} listens for clients, with spaces between them. */
    public static String ports(Node node) {
        String ports = Stream.of(Setting.LISTEN_CLIENT_URLS, Setting.LISTEN_CLIENT_HTTP_URLS)
                .flatMap(setting -> node.settings().list(setting).stream())
                .map(url -> url.substring(url.lastIndexOf(':') + 1))
                .collect(Collectors.joining(" "));
        return ports.isEmpty() ? "2379" : ports;
    }

    /**
     * Those that {@code node} has now, without the connections of this process.
     *
     * @throws OperatorException if they cannot be listed
     */
    public static List<ClientConnection> of(Node node) throws InterruptedException {
        node.runtime().site().requireObservableHost();
        long pid = node.status().process().map(ServiceStatus.Running::pid).orElse(0L);
        Set<Integer> own = OwnSockets.ports();
        CommandResult result = node.run(LIST.reads(pid, node.logDirectory(), ports(node)));
        if (!result.succeeded()) {
            throw OperatorException.of(
                    ExitCode.ERROR,
                    result.status() == NO_PROCESS ? "the process of etcd was not found" : "ss failed on the host");
        }
        own.addAll(OwnSockets.ports());
        return parse(node.name(), result.lines(), own);
    }

    /** @param own the local ports of this process */
    static List<ClientConnection> parse(String member, List<String> lines, Set<Integer> own) {
        Map<List<String>, Long> counts = lines.stream()
                .map(CLIENT::matcher)
                .filter(Matcher::matches)
                .filter(line ->
                        !(own.contains(Integer.valueOf(line.group(2))) && OwnSockets.isThisMachine(line.group(1))))
                .collect(Collectors.groupingBy(
                        line -> List.of(Visible.line(line.group(1)), Visible.line(line.group(3))),
                        Collectors.counting()));
        return counts.entrySet().stream()
                .map(each -> new ClientConnection(
                        member,
                        each.getKey().getFirst(),
                        each.getKey().getLast(),
                        each.getValue().intValue()))
                .sorted(Comparator.comparing(ClientConnection::address).thenComparing(ClientConnection::program))
                .toList();
    }

    /** {@code 10.0.0.7}, or {@code patroni at 10.0.0.7}. */
    public String client() {
        return program.isEmpty() ? address : program + " at " + address;
    }
}
