package dev.quorate.feature.admin.hosts;

import dev.quorate.kernel.output.ByteSize;
import dev.quorate.kernel.output.Table;
import dev.quorate.kernel.output.TableView;
import dev.quorate.kernel.output.Tree;
import java.time.Duration;
import java.util.List;

/** The facts of several hosts, one row per host. */
record FactsView(List<FactsOfHost> hosts) implements TableView {

    /** Hosts report their time in whole seconds, so a smaller difference is not an error. */
    private static final Duration RIGHT = Duration.ofSeconds(2);

    private static final List<String> COLUMNS = List.of(
            "host",
            "system",
            "kernel",
            "arch",
            "cpus",
            "memory",
            "free disk",
            "up",
            "clock",
            "user",
            "systemd",
            "etcd");

    @Override
    public Tree tree() {
        return Tree.array(hosts.stream().map(FactsView::tree).toList());
    }

    private static Tree tree(FactsOfHost host) {
        return Tree.fields()
                .put("host", host.host())
                .put("system", host.text("system"))
                .put("kernel", host.text("kernel"))
                .put("architecture", host.text("architecture"))
                .put("processors", host.number("processors"))
                .put("memory", host.bytes("memory"))
                .put("freeDisk", host.bytes("free"))
                .put("uptimeSeconds", host.number("up"))
                .put("clockAheadSeconds", host.clock().toSeconds())
                .put("user", host.text("user"))
                .put("systemd", host.number("systemd"))
                .put("etcd", host.text("etcd"))
                .build();
    }

    @Override
    public Table table() {
        return Table.leftAligned(COLUMNS, hosts.stream().map(FactsView::row).toList());
    }

    private static List<String> row(FactsOfHost host) {
        return List.of(
                host.host(),
                host.text("system"),
                host.text("kernel"),
                host.text("architecture"),
                host.text("processors"),
                ByteSize.text(host.bytes("memory")),
                ByteSize.text(host.bytes("free")),
                span(Duration.ofSeconds(host.number("up"))),
                clock(host.clock()),
                host.text("user"),
                host.text("systemd"),
                host.text("etcd"));
    }

    private static String clock(Duration ahead) {
        if (ahead.abs().compareTo(RIGHT) < 0) {
            return "right";
        }
        return span(ahead.abs()) + (ahead.isNegative() ? " behind" : " ahead");
    }

    /** The two largest units: {@code 3d 4h}. */
    private static String span(Duration span) {
        if (span.toDays() > 0) {
            return span.toDays() + "d " + span.toHoursPart() + "h";
        }
        return span.toHours() > 0
                ? span.toHours() + "h " + span.toMinutesPart() + "m"
                : span.toMinutes() + "m " + span.toSecondsPart() + "s";
    }
}
