package dev.quorate.provision.step.host;

import dev.quorate.provision.node.HostNeeds;
import dev.quorate.provision.node.HostNeeds.Neighbour;
import dev.quorate.provision.node.HostNeeds.Room;
import dev.quorate.remote.Host;
import dev.quorate.remote.ShellCommand;
import dev.quorate.remote.ShellScript;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** What one command reports about a host: one line for each fact, with its kind, what was asked and what was found. */
public record HostLook(List<Line> lines) {

    /** One line, such as {@code space /usr/local/bin 51200}. */
    public record Line(String kind, String asked, String found) {
        static Line parse(String text) {
            String[] parts = text.split(" ", 3);
            return new Line(parts[0], part(parts, 1), part(parts, 2).strip());
        }

        private static String part(String[] parts, int index) {
            return parts.length > index ? parts[index] : "";
        }
    }

    private static final ShellScript SCRIPT = ShellScript.file("host-look", "inspect the host");

    public HostLook {
        lines = List.copyOf(lines);
    }

    public static HostLook at(Host host, HostNeeds needs) throws InterruptedException {
        return parse(host.run(command(needs)).orThrow().text());
    }

    static HostLook parse(String text) {
        return new HostLook(text.lines().map(Line::parse).toList());
    }

    static ShellCommand command(HostNeeds needs) {
        List<Object> words = new ArrayList<>();
        for (Room room : needs.room()) {
            words.add("room=" + room.directory());
        }
        needs.user().ifPresent(user -> words.add("user=" + user));
        needs.account().ifPresent(account -> words.add("account=" + account.user()));
        for (Neighbour neighbour : needs.neighbours()) {
            neighbour.names().forEach(name -> words.add("name=" + name));
            neighbour.ports().forEach(port -> words.add("reach=" + neighbour.address() + "/" + port));
        }
        return SCRIPT.reads(words.toArray());
    }

    /** What was found about {@code asked}; empty if the host reported nothing. */
    public Optional<String> find(String kind, String asked) {
        return lines.stream()
                .filter(line -> line.kind().equals(kind) && line.asked().equals(asked))
                .map(Line::found)
                .filter(found -> !found.isEmpty())
                .findFirst();
    }
}
