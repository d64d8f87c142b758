package dev.quorate.feature.admin.hosts;

import dev.quorate.adapter.remote.CommandResult;
import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.hosts.HostReply;
import dev.quorate.cluster.node.LifeCycle;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.output.View;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The journals of several hosts, merged by time.
 *
 * @param withSudo those of {@code hosts} that are tried again with sudo if the login user cannot read the log
 */
record Journals(Invocation invocation, List<Host> hosts, List<Host> withSudo) {

    private static final Duration MAX_DURATION = Duration.ofDays(30);

    /**
     * Which entries to show.
     *
     * @param ownLogs by the name of the member; they are read in place of the journal
     * @param since a time as journalctl accepts it, or a duration such as {@code 10m}
     */
    record Request(
            String unit, int lines, Optional<String> since, boolean follow, Map<String, LifeCycle.ServiceLog> ownLogs) {

        ShellCommand command() {
            return JournalAccess.READ.reads(journalctl("short-iso-precise", wanted()));
        }

        /**
         * The command that follows the journal.
         *
         * @param after the cursor of the last entry received; empty to start with the requested entries
         */
        ShellCommand command(Optional<String> after) {
            List<Object> wanted = after.<List<Object>>map(cursor -> List.of("--after-cursor", cursor, "--no-tail"))
                    .orElseGet(this::wanted);
            List<Object> following =
                    Stream.concat(wanted.stream(), Stream.of("-f")).toList();
            return JournalAccess.READ.reads(journalctl("export", following)).within(MAX_DURATION);
        }

        private List<Object> wanted() {
            return since.<List<Object>>map(
                            begin -> List.of("--since", begin.matches("\\d+(s|m|h|d)") ? "-" + begin : begin))
                    .orElseGet(() -> List.of("-n", lines));
        }

        private Object[] journalctl(String form, List<Object> wanted) {
            List<Object> words = new ArrayList<>(List.of(unit, "--no-pager", "-q", "-o", form, "-u", unit));
            words.addAll(wanted);
            return words.toArray();
        }
    }

    /** @param result turns the entries into the view to print */
    void show(Request request, int width, Function<List<LogEntry>, View> result) throws InterruptedException {
        List<HostReply<List<LogEntry>>> answers =
                HostReplies.ofHosts(hosts, width, host -> entriesOfAnyUser(host, request));
        List<LogEntry> all = HostReplies.values(answers).stream()
                .flatMap(List::stream)
                .sorted(Comparator.comparing(LogEntry::time))
                .toList();
        invocation.print(result.apply(all));
        HostReplies.requireAll(answers, invocation::note);
    }

    private List<LogEntry> entriesOfAnyUser(Host host, Request request) throws InterruptedException {
        try {
            return entries(host, request);
        } catch (OperatorException e) {
            Optional<Host> asRoot = withSudo.stream()
                    .filter(other -> other.name().equals(host.name()))
                    .findFirst();
            if (asRoot.isEmpty() || e.failure().exitCode() == ExitCode.BAD_CONNECTION) {
                throw e;
            }
            return entries(asRoot.get(), request);
        }
    }

    private List<LogEntry> entries(Host host, Request request) throws InterruptedException {
        if (request.ownLogs().containsKey(host.name())) {
            return new PodLog(host, request).entries();
        }
        CommandResult result = host.run(request.command());
        Optional<JournalAccess> access = JournalAccess.of(result.errorText());
        access.ifPresent(found -> found.require(host.name()));
        if (access.filter(JournalAccess::isPod).isPresent()) {
            List<LogEntry> entries = new PodLog(host, request).entries();
            if (entries.isEmpty()) {
                invocation.note(host.name() + ": the pod's log has no matching entries; " + PodLog.DELETED);
            }
            return entries;
        }
        if (!result.succeeded()) {
            String said = access.map(JournalAccess::rest).orElseGet(result::errorText);
            throw OperatorException.of(
                    ExitCode.ERROR, "cannot read the journal of %s: %s".formatted(host.name(), said.strip()));
        }
        List<LogEntry> entries = LogEntry.all(host.name(), result.lines());
        if (entries.isEmpty()) {
            boolean known = access.filter(JournalAccess::knowsUnit).isPresent();
            invocation.note(nothing(host.name(), request.unit(), known));
        }
        return entries;
    }

    private static String nothing(String host, String unit, boolean known) {
        return known
                ? "%s: the journal has no matching entries for %s".formatted(host, unit)
                : "%s: the journal has no entries for %s, and systemd has no such unit".formatted(host, unit);
    }

    /** Follows the journals until interrupted, or until every host has failed. */
    void follow(Request request, int width) throws InterruptedException {
        JournalMerger merging = new JournalMerger(
                entries -> invocation.print(new LogsView(entries, nameWidth(), true, invocation.mayShorten())));
        int all = Math.max(width, hosts.size());
        List<HostReply<Integer>> answers = merging.during(() -> HostReplies.ofHosts(
                hosts, all, host -> new JournalTail(host, request, merging, invocation::note).run()));
        HostReplies.requireAll(answers, invocation::note);
    }

    /** The entries without explanations. */
    View plain(List<LogEntry> entries) {
        return new LogsView(entries, nameWidth(), false, invocation.mayShorten());
    }

    private int nameWidth() {
        return hosts.stream().mapToInt(host -> host.name().length()).max().orElse(0);
    }
}
