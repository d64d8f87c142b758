package dev.quorate.model.spec.source;

import dev.quorate.adapter.document.PlainValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Converts the plain-text output of {@code hcloud server describe} to the same structure as its JSON output. */
final class HcloudDescription {

    private static final Pattern PUBLIC = Pattern.compile("(?m)^Public Net:\\s*$");
    private static final Pattern FIELD = Pattern.compile("(\\s*)(?:- )?([A-Za-z0-9 ]+):\\s*(.*?)\\s*");

    private final List<PlainValue> servers = new ArrayList<>();
    private Map<String, Object> server = new HashMap<>();
    private Map<String, Object> publicNet = new HashMap<>();
    private List<Object> privateNet = new ArrayList<>();
    private String section = "";
    private String family = "";

    private HcloudDescription() {}

    static boolean isOne(String text) {
        return PUBLIC.matcher(text).find();
    }

    static List<PlainValue> servers(String text) {
        HcloudDescription description = new HcloudDescription();
        for (String line : text.lines().toList()) {
            Matcher field = FIELD.matcher(line);
            if (field.matches()) {
                description.field(field.group(1).isEmpty(), field.group(2).strip(), field.group(3));
            }
        }
        return description.servers;
    }

    private void field(boolean top, String name, String value) {
        if (top) {
            section = name;
            family = "";
            top(name, value);
        } else if (section.equals("Public Net")) {
            publicly(name, value);
        } else if (section.equals("Private Net") && name.equals("IP")) {
            privateNet.add(Map.of("ip", value));
        }
    }

    private void top(String name, String value) {
        switch (name) {
            case "ID" -> {
                publicNet = new HashMap<>();
                privateNet = new ArrayList<>();
                server = new HashMap<>(Map.of("public_net", publicNet, "private_net", privateNet));
                servers.add(new PlainValue(server));
            }
            case "Name", "Status" -> server.put(name.equals("Name") ? "name" : "status", value);
            default -> {
                // not needed to reach the server
            }
        }
    }

    private void publicly(String name, String value) {
        if (value.isEmpty()) {
            family = name;
        } else if (name.equals("IP") && (family.equals("IPv4") || family.equals("IPv6"))) {
            publicNet.put(family.equals("IPv4") ? "ipv4" : "ipv6", Map.of("ip", value));
        }
    }
}
