package dev.quorate.feature.observe.top;

import dev.quorate.kernel.output.KeyPress;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;

/** What the operator has chosen by keys: the page, the order, the selected member, the interval. */
final class TopControls {

    enum Page {
        MEMBERS,
        ONE_MEMBER,
        HELP
    }

    private static final List<Duration> INTERVALS = List.of(
            Duration.ofMillis(500),
            Duration.ofSeconds(1),
            Duration.ofSeconds(2),
            Duration.ofSeconds(5),
            Duration.ofSeconds(10),
            Duration.ofSeconds(30),
            Duration.ofMinutes(1));

    private Page page = Page.MEMBERS;
    private TopColumn sorted = TopColumn.NAME;
    private boolean reversed;
    private boolean paused;
    private boolean left;
    private Duration interval;

    /** The ID of a member; 0 before the first frame. */
    private long selected;

    /** How far the selection was moved since the last frame. */
    private int moved;

    TopControls(Duration interval) {
        this.interval = interval;
    }

    Page page() {
        return page;
    }

    TopColumn sorted() {
        return sorted;
    }

    boolean paused() {
        return paused;
    }

    boolean left() {
        return left;
    }

    Duration interval() {
        return interval;
    }

    /** The index of the selected one of {@code members}. It remains selected when their order changes. */
    int selected(List<MemberReading> members) {
        if (members.isEmpty()) {
            return 0;
        }
        List<Long> ids =
                members.stream().map(member -> member.state().member().id()).toList();
        int index = Math.clamp(Math.max(0, ids.indexOf(selected)) + moved, 0, ids.size() - 1);
        moved = 0;
        selected = ids.get(index);
        return index;
    }

    /** The members in the chosen order. The largest values come first, but names in their usual order. */
    List<MemberReading> inOrder(List<MemberReading> members) {
        if (sorted == TopColumn.NAME) {
            return reversed ? members.reversed() : members;
        }
        Comparator<MemberReading> byValue =
                Comparator.comparingDouble(member -> sorted.of(member).order());
        return members.stream().sorted(reversed ? byValue : byValue.reversed()).toList();
    }

    /** @param shown the columns for which there is room */
    void press(KeyPress key, List<TopColumn> shown) {
        switch (key.name()) {
            case "q", "Q" -> left = true;
            case "escape" -> back();
            case "h", "?" -> page = page == Page.HELP ? Page.MEMBERS : Page.HELP;
            case "enter" -> page = page == Page.MEMBERS ? Page.ONE_MEMBER : Page.MEMBERS;
            case "p", " " -> paused = !paused;
            case "up", "k" -> moved--;
            case "down", "j" -> moved++;
            case "right", "s", ">" -> sortBy(1, shown);
            case "left", "<" -> sortBy(-1, shown);
            case "r" -> reversed = !reversed;
            case "+" -> interval = longer();
            case "-" -> interval = shorter();
            default -> {}
        }
    }

    /** Leaves the present page, or the view if it is the first page. */
    private void back() {
        left = page == Page.MEMBERS;
        page = Page.MEMBERS;
    }

    private void sortBy(int step, List<TopColumn> shown) {
        int present = Math.max(0, shown.indexOf(sorted));
        sorted = shown.get(Math.floorMod(present + step, shown.size()));
        reversed = false;
    }

    private Duration longer() {
        return INTERVALS.stream()
                .filter(each -> each.compareTo(interval) > 0)
                .findFirst()
                .orElse(interval);
    }

    private Duration shorter() {
        return INTERVALS.reversed().stream()
                .filter(each -> each.compareTo(interval) < 0)
                .findFirst()
                .orElse(interval);
    }
}
