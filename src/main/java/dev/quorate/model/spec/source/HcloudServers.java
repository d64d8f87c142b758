package dev.quorate.model.spec.source;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.model.spec.NodeSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Reads members from servers of Hetzner Cloud, as printed by {@code hcloud server list} and {@code hcloud server describe} or
 * returned by its API. The private address is used for cluster traffic, the public one for SSH.
 */
public final class HcloudServers {

    private static final String SERVERS = "servers";
    private static final String SERVER = "server";

    private static final Pattern YAML = Pattern.compile("(?m)^(- | {2,4})?(public_net|private_net):\\s*$");

    private HcloudServers() {}

    /** @throws OperatorException if {@code text} has none of these formats */
    public static Imported parse(String text) {
        List<String> mistakes = new ArrayList<>();
        List<JsonNode> servers = isForPeople(text)
                ? HcloudTable.isOne(text) ? HcloudTable.servers(text) : HcloudDescription.servers(text)
                : servers(isYaml(text) ? List.of(JsonText.ofYaml(text)) : json(text), mistakes);
        List<NodeSpec> members = new ArrayList<>();
        for (JsonNode server : servers) {
            member(server, mistakes).ifPresent(members::add);
        }
        return SoundMembers.of(new Imported(members, mistakes));
    }

    /** Whether {@code text} is the plain text that hcloud prints by default. */
    static boolean isForPeople(String text) {
        return HcloudTable.isOne(text) || HcloudDescription.isOne(text);
    }

    /** Whether {@code text} is what hcloud prints with {@code -o yaml}. */
    static boolean isYaml(String text) {
        return !JsonText.looksLike(text) && YAML.matcher(text).find();
    }

    /** Whether {@code root} looks like the JSON of a server or of several. */
    static boolean isOne(JsonNode root) {
        return root.isArray() && (root.isEmpty() || looksLikeServer(root.path(0)))
                || root.path(SERVERS).isArray()
                || looksLikeServer(root.path(SERVER))
                || looksLikeServer(root);
    }

    private static boolean looksLikeServer(JsonNode node) {
        return node.isObject() && (node.has("public_net") || node.has("private_net"));
    }

    private static List<JsonNode> json(String text) {
        return JsonText.values(text, cause -> refuse("they are not JSON: " + cause));
    }

    private static List<JsonNode> servers(List<JsonNode> roots, List<String> mistakes) {
        List<JsonNode> servers = new ArrayList<>();
        for (JsonNode root : roots) {
            if (!root.isArray() && !isOne(root)) {
                throw refuse("it is not a list of servers");
            }
            JsonNode list = root.isArray() ? root : root.path(SERVERS);
            if (list.isArray()) {
                list.forEach(servers::add);
            } else {
                servers.add(root.has(SERVER) ? root.path(SERVER) : root);
            }
            pages(root, list.size(), mistakes);
        }
        return servers;
    }

    private static void pages(JsonNode root, int here, List<String> mistakes) {
        int all = root.path("meta").path("pagination").path("total_entries").asInt(here);
        if (all > here) {
            mistakes.add("the answer has " + here + " of " + all + " servers: ask for the other pages too");
        }
    }

    private static OperatorException refuse(String why) {
        return OperatorException.of(
                ExitCode.INVALID_INPUT,
                "these are not hcloud servers: " + why,
                "give what hcloud server list -o json or hcloud server describe prints");
    }

    private static Optional<NodeSpec> member(JsonNode server, List<String> mistakes) {
        String name = server.path("name").asText("");
        if (name.isEmpty()) {
            mistakes.add("a server without a name was left out");
            return Optional.empty();
        }
        List<String> privately = privateAddresses(server);
        Optional<String> publicly = publicAddress(server);
        Optional<String> address = privately.stream().findFirst().or(() -> publicly);
        if (address.isEmpty()) {
            mistakes.add(name + " has no address and was left out");
            return Optional.empty();
        }
        remarks(server, name, privately).forEach(mistakes::add);
        return Optional.of(
                NodeSpec.of(name, address.get()).withHost(publicly.filter(host -> !host.equals(address.get()))));
    }

    private static List<String> remarks(JsonNode server, String name, List<String> privately) {
        List<String> remarks = new ArrayList<>();
        String status = server.path("status").asText("running");
        if (!status.equals("running")) {
            remarks.add(name + " is " + status);
        }
        if (privately.isEmpty()) {
            remarks.add(name + " is in no private network: cluster traffic would go over its public address");
        }
        if (privately.size() > 1) {
            remarks.add(name + " is in several private networks: the address of the first was used, "
                    + privately.getFirst());
        }
        return remarks;
    }

    private static List<String> privateAddresses(JsonNode server) {
        List<String> addresses = new ArrayList<>();
        for (JsonNode network : server.path("private_net")) {
            text(network.path("ip")).ifPresent(addresses::add);
        }
        return addresses;
    }

    /** The IPv4 address, or else an IPv6 address. A server has a whole IPv6 network, of which its first address is used. */
    private static Optional<String> publicAddress(JsonNode server) {
        JsonNode network = server.path("public_net");
        return text(network.path("ipv4").path("ip"))
                .or(() -> text(network.path("ipv6").path("ip"))
                        .map(ip -> ip.endsWith("::/64") ? ip.replace("/64", "1") : ip))
                .filter(SoundMembers::isHost);
    }

    private static Optional<String> text(JsonNode node) {
        return Optional.of(node.asText("")).filter(text -> !text.isEmpty() && !text.equals("null"));
    }
}
