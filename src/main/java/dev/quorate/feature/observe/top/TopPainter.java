package dev.quorate.feature.observe.top;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.Quorum;
import dev.quorate.base.time.DurationText;
import dev.quorate.kernel.output.Emphasis;
import dev.quorate.kernel.output.Folding;
import dev.quorate.kernel.output.StyledLine;
import dev.quorate.kernel.output.Visible;
import dev.quorate.session.health.MemberState;
import java.time.Duration;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Draws the live view. */
record TopPainter(ZoneId zone, int width, boolean unicode) {

    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HH:mm:ss");
    private static final int MAX_JOBS = 4;
    private static final String GAP = "  ";

    MemberTable table(ClusterReading reading, TopControls controls) {
        return new MemberTable(controls.inOrder(reading.members()), width, unicode);
    }

    /** All lines of the screen. {@code work} has one line for each running job or plan. */
    List<StyledLine> page(ClusterReading reading, TopControls controls, List<String> work) {
        if (controls.page() == TopControls.Page.HELP) {
            return help();
        }
        List<StyledLine> lines = new ArrayList<>(header(reading, controls));
        work.stream()
                .limit(MAX_JOBS)
                .flatMap(
                        line -> Folding.fold(Visible.line(line), width).stream().limit(2))
                .map(StyledLine::of)
                .forEach(lines::add);
        if (work.size() > MAX_JOBS) {
            lines.add(StyledLine.of("and " + (work.size() - MAX_JOBS) + " more"));
        }
        lines.add(StyledLine.EMPTY);
        boolean all = controls.page() == TopControls.Page.MEMBERS;
        lines.addAll(all ? members(reading, controls) : oneMember(reading, controls));
        return lines;
    }

    /** The facts about the cluster, on as many lines as they need. */
    List<StyledLine> header(ClusterReading reading, TopControls controls) {
        List<StyledLine> facts = new ArrayList<>(facts(reading));
        facts.add(StyledLine.of("every " + DurationText.text(controls.interval()), Emphasis.FAINT));
        facts.add(StyledLine.of(TIME.withZone(zone).format(reading.time()), Emphasis.FAINT));
        if (controls.paused()) {
            facts.add(StyledLine.of("PAUSED", Emphasis.MARKED));
        }
        return flowing(facts);
    }

    static List<StyledLine> facts(ClusterReading reading) {
        List<StyledLine> facts = new ArrayList<>();
        reading.name().ifPresent(name -> facts.add(StyledLine.of(name, Emphasis.HEADING)));
        facts.add(quorum(reading));
        facts.add(reading.state()
                .leader()
                .map(leader -> StyledLine.of("leader " + leader.name()))
                .orElseGet(() -> StyledLine.of("NO LEADER", Emphasis.BAD)));
        facts.add(StyledLine.of("term " + Long.toUnsignedString(reading.term())));
        facts.add(StyledLine.of(
                "leader changes " + reading.leaderChanges() + " in " + brief(reading.watched()),
                reading.leaderChanges() > 0 ? Emphasis.WARNING : Emphasis.NONE));
        facts.add(alarms(reading));
        facts.add(StyledLine.of("revision " + reading.revision()
                + reading.revisionsPerSecond()
                        .map(rate -> " (" + TopCell.number(rate) + "/s)")
                        .orElse("")));
        return facts;
    }

    private static StyledLine quorum(ClusterReading reading) {
        Quorum votes = reading.state().votes();
        String count = votes.healthy() + "/" + votes.voters();
        if (!reading.state().quorum()) {
            return StyledLine.of("NO QUORUM " + count, Emphasis.BAD);
        }
        return StyledLine.of(
                "quorum " + count + " (can lose " + votes.tolerance() + ")",
                votes.unhealthy() == 0 ? Emphasis.GOOD : Emphasis.WARNING);
    }

    private static StyledLine alarms(ClusterReading reading) {
        String alarms = reading.members().stream()
                .map(MemberReading::state)
                .flatMap(member -> reading.state().alarmsOf(member).stream()
                        .map(alarm -> "ALARM " + alarm.type() + " " + member.name()))
                .collect(Collectors.joining(", "));
        return alarms.isEmpty() ? StyledLine.of("no alarms") : StyledLine.of(alarms, Emphasis.BAD);
    }

    /** {@code 42s}, {@code 3m}, {@code 5h}. */
    private static String brief(Duration length) {
        if (length.toMinutes() == 0) {
            return length.toSeconds() + "s";
        }
        return length.toHours() == 0 ? length.toMinutes() + "m" : length.toHours() + "h";
    }

    private List<StyledLine> flowing(List<StyledLine> facts) {
        List<StyledLine> lines = new ArrayList<>();
        StyledLine line = StyledLine.EMPTY;
        for (StyledLine fact : facts) {
            boolean begins = line.parts().isEmpty();
            if (!begins && line.width() + GAP.length() + fact.width() > width) {
                lines.add(line);
                line = fact;
            } else {
                line = begins ? fact : line.and(GAP, Emphasis.NONE).and(fact);
            }
        }
        lines.add(line);
        return lines;
    }

    private List<StyledLine> members(ClusterReading reading, TopControls controls) {
        List<MemberReading> members = controls.inOrder(reading.members());
        MemberTable table = table(reading, controls);
        List<StyledLine> lines = new ArrayList<>();
        lines.add(table.headings(controls.sorted()));
        int selected = controls.selected(members);
        for (int index = 0; index < members.size(); index++) {
            StyledLine row = table.row(index);
            lines.add(index == selected ? row.marked() : row);
        }
        lines.add(StyledLine.EMPTY);
        members.forEach(member -> lines.addAll(reason(member.state())));
        lines.addAll(flowing(keys(
                "q quit",
                "s sort",
                "r reverse",
                unicode ? "↑↓ Enter one member" : "Up/Down Enter one member",
                "p pause",
                "+ - interval",
                "h help")));
        return lines;
    }

    /** Why a member does not answer; nothing if it does. */
    private List<StyledLine> reason(MemberState member) {
        return member.failure().stream()
                .flatMap(failure -> Folding.fold(Visible.line(member.name() + ": " + failure.what()), width).stream())
                .map(line -> StyledLine.of(line, Emphasis.BAD))
                .toList();
    }

    private static List<StyledLine> keys(String... keys) {
        return List.of(keys).stream()
                .map(key -> StyledLine.of(key, Emphasis.FAINT))
                .toList();
    }

    private List<StyledLine> oneMember(ClusterReading reading, TopControls controls) {
        List<MemberReading> members = controls.inOrder(reading.members());
        MemberReading member = members.get(controls.selected(members));
        MemberState state = member.state();
        List<StyledLine> lines = new ArrayList<>(
                flowing(keys("Esc all members", unicode ? "↑↓ other members" : "Up/Down other members", "q quit")));
        lines.addAll(reason(state));
        for (TopColumn column : TopColumn.values()) {
            TopCell cell = column.of(member);
            String meaning = column == TopColumn.NAME
                    ? state.endpoint().map(Endpoint::toString).orElse("")
                    : column.meaning();
            if (!cell.equals(TopCell.UNKNOWN)) {
                lines.add(StyledLine.of("%-11s".formatted(column.title()), Emphasis.HEADING)
                        .and("%-12s ".formatted(cell.text() + column.sign(cell)), cell.emphasis())
                        .and(meaning, Emphasis.FAINT));
            }
        }
        return lines;
    }

    private List<StyledLine> help() {
        List<StyledLine> lines = new ArrayList<>();
        lines.add(StyledLine.of("q, Ctrl-C quit   Esc back   s, Left, Right sort by another column   r reverse"));
        lines.add(StyledLine.of("Up, Down, Enter one member   p, Space pause   + - interval   h, ? this help"));
        lines.add(StyledLine.of(
                "DB bar: " + (unicode ? "█ in use  ▒ freed by defrag  · free" : "# in use  = freed by defrag  . free")
                        + "   ! warning  !! critical"));
        lines.add(StyledLine.of("Latencies cover the last minute, and rates the last interval. - means unknown."));
        for (TopColumn column : TopColumn.values()) {
            if (column != TopColumn.NAME) {
                lines.add(StyledLine.of("%-11s".formatted(column.title()), Emphasis.HEADING)
                        .and(column.meaning(), Emphasis.NONE));
            }
        }
        return lines;
    }
}
