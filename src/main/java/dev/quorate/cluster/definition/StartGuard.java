package dev.quorate.cluster.definition;

import dev.quorate.adapter.remote.ShellScript;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.ServiceUnit;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Keeps the member of an existing cluster from starting without its data, as after a reboot without its disk.
 *
 * <p>With {@code initial-cluster-state: new}, such members create an empty cluster with the old ID. With {@code existing} they
 * cannot, but they still join any member that runs, and vote although they have forgotten what they acknowledged. So under
 * systemd, which starts members by itself, a drop-in also refuses every start without a write-ahead log.
 */
public record StartGuard(Node node) {
    private static final ShellScript SHOW = ShellScript.file("show-start-guard", "check how the member starts");
    private static final ShellScript SET =
            ShellScript.file("set-start-guard", "change how the member starts").withReloadFunction();
    private static final String DROP_IN = "quorate-data.conf";

    /** An extended regular expression for the state {@code new}, in every form of configuration. */
    private static final String NEW = "((initial-cluster-state[:=] ?|INITIAL_CLUSTER_STATE=)\"?)new";

    private static final String CHECK =
            "ls \"$0\" | grep -q '[.]wal$' || { echo \"not started: there is no write-ahead log in $0; to start without data, delete $1 and run systemctl daemon-reload\" >&2; exit 1; }";

    /**
     * What is on the host.
     *
     * @param hasLog whether the member has a write-ahead log where it is expected
     * @param founding the files that have the state {@code new}
     * @param lacksDropIn whether systemd runs the member, and has not loaded the drop-in for that log
     */
    public record Presence(boolean hasLog, List<Path> founding, boolean lacksDropIn) {}

    public Path dropIn() {
        return node.definition().additions().resolve(DROP_IN);
    }

    /** With {@code +} the check runs as root, so that wrong permissions are reported by etcd, not as a missing log. */
    public String text() {
        return """
            # Written by quorate. To start this member without data, delete this file and run systemctl daemon-reload.
            [Service]
            ExecStartPre=+/bin/sh -c %s %s %s\
            """.formatted(
                        ServiceUnit.word(CHECK),
                        ServiceUnit.word(node.logDirectory().toString()),
                        ServiceUnit.word(dropIn().toString()));
    }

    /** @param files that may configure the member */
    public Presence find(List<Path> files) throws InterruptedException {
        Stream<Object> fixed = Stream.of(node.logDirectory(), unit(), dropIn(), text(), NEW);
        List<String> lines = node.run(
                        SHOW.reads(Stream.concat(fixed, files.stream()).toArray()))
                .orThrow()
                .lines();
        return new Presence(
                lines.contains("log"),
                files.stream().filter(file -> lines.contains("new " + file)).toList(),
                hasDropIns() && !lines.contains("guarded"));
    }

    /** Adds what {@code found} lacks. The member needs no restart. */
    public void set(Presence found) throws InterruptedException {
        change(text(), found.founding());
    }

    /** Lets a member start that is to join without data, or whose log has moved. Otherwise the drop-in stays. */
    public void allowStart() throws InterruptedException {
        if (node.joined() ? isOutdated() : exists()) {
            change(node.joined() ? text() : "", List.of());
        }
    }

    /** Whether the drop-in would refuse the next start of the running member, which keeps its log elsewhere. */
    public boolean wouldRefuse(Presence found) throws InterruptedException {
        return !found.hasLog() && hasDropIns() && node.status().alive();
    }

    /** Whether the drop-in exists, but is for another log. */
    public boolean isOutdated() throws InterruptedException {
        return present().filter(found -> !found.strip().equals(text())).isPresent();
    }

    /** Whether the drop-in exists, whichever log it is for. */
    public boolean exists() throws InterruptedException {
        return present().isPresent();
    }

    /** Deletes the drop-in, if the member can have one. */
    public void remove() throws InterruptedException {
        if (hasDropIns()) {
            change("", List.of());
        }
    }

    private Optional<String> present() throws InterruptedException {
        return hasDropIns() ? node.files().presentText(dropIn()) : Optional.empty();
    }

    private void change(String text, List<Path> founding) throws InterruptedException {
        Stream<Object> fixed = Stream.of(unit(), dropIn(), text, NEW);
        node.run(SET.changes(Stream.concat(fixed, founding.stream()).toArray())).orThrow();
    }

    private String unit() {
        return hasDropIns() ? node.service() : "";
    }

    private boolean hasDropIns() {
        return node.runtime().lifeCycle().takesDropIns();
    }
}
