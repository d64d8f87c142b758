package dev.quorate.model.spec.source;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Converts the table that {@code hcloud server list} prints to the same structure as its JSON output. */
final class HcloudTable {

    private static final Pattern HEADING = Pattern.compile("(?m)^ID {2,}NAME\\b.*\\bSTATUS\\b.*$");
    private static final Pattern PRIVATE = Pattern.compile("([0-9A-Fa-f.:]+) \\(");

    private final String heading;

    private HcloudTable(String heading) {
        this.heading = heading;
    }

    static boolean isOne(String text) {
        return HEADING.matcher(text).find();
    }

    static List<JsonNode> servers(String text) {
        Matcher heading = HEADING.matcher(text);
        if (!heading.find()) {
            return List.of();
        }
        HcloudTable table = new HcloudTable(heading.group());
        return text.substring(heading.end())
                .lines()
                .filter(line -> !line.isBlank())
                .map(table::server)
                .toList();
    }

    private JsonNode server(String line) {
        ObjectNode server = JsonNodeFactory.instance.objectNode();
        cell(line, "NAME").ifPresent(name -> server.put("name", name));
        cell(line, "STATUS").ifPresent(status -> server.put("status", status));
        cell(line, "IPV4").ifPresent(ip -> server.withObject("/public_net/ipv4").put("ip", ip));
        cell(line, "IPV6").ifPresent(ip -> server.withObject("/public_net/ipv6").put("ip", ip));
        Matcher networks = PRIVATE.matcher(cell(line, "PRIVATE NET").orElse(""));
        while (networks.find()) {
            server.withArray("private_net").addObject().put("ip", networks.group(1));
        }
        return server;
    }

    /** The text in {@code line} below the heading {@code name}, up to the next heading. */
    private Optional<String> cell(String line, String name) {
        int begin = heading.indexOf(name);
        if (begin < 0 || begin >= line.length()) {
            return Optional.empty();
        }
        Matcher next = Pattern.compile(" {2,}\\S").matcher(heading);
        int end = next.find(begin) ? next.end() - 1 : line.length();
        return Optional.of(line.substring(begin, Math.min(end, line.length())).strip())
                .filter(cell -> !cell.isEmpty() && !cell.equals("-"));
    }
}
