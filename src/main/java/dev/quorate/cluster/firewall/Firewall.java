package dev.quorate.cluster.firewall;

import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.adapter.remote.ShellScript;
import dev.quorate.model.spec.FirewallSpec.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The firewall of a host, configured with its own program.
 *
 * @param address that of the member; firewalld applies only the rules in the zone of its interface
 */
public record Firewall(Host host, Kind kind, String address) {

    private static final int FIREWALLD_NOT_RUNNING = 252;
    private static final ShellScript ZONE = ShellScript.file("firewalld-zone", "find the zone of firewalld");

    /**
     * The rules kept in one place, each as the program lists it. firewalld has two such places: the active rules and those on
     * disk.
     */
    public record Rules(Kind kind, List<String> words, List<String> listed) {

        private static final String SOURCE = "(?<source>any|[0-9a-fA-F.:/]+)";
        private static final String PORTS = "(?<ports>\\d{1,5}(?:[-:,]\\d{1,5}){0,30})";
        private static final Pattern UFW = Pattern.compile(
                "ufw allow (?:from " + SOURCE + " to any port )?" + PORTS + "(?:/tcp| proto tcp)?(?: comment .*)?");
        private static final Pattern FIREWALLD = Pattern.compile("rule(?: family=\"ipv[46]\" source address=\"" + SOURCE
                + "\")? port port=\"" + PORTS + "\" protocol=\"tcp\" accept");

        public Rules {
            words = List.copyOf(words);
            listed = List.copyOf(listed);
        }

        /** The sources that rules let reach a TCP port, also as a part of a list or a range of ports. */
        public List<String> sources(int port) {
            return listed.stream()
                    .map((kind == Kind.UFW ? UFW : FIREWALLD)::matcher)
                    .filter(rule -> rule.matches() && includes(rule.group("ports"), port))
                    .map(rule -> Objects.requireNonNullElse(rule.group("source"), FirewallRule.ANY))
                    .toList();
        }

        private static boolean includes(String ports, int port) {
            return Stream.of(ports.split(","))
                    .map(range -> range.split("[-:]"))
                    .anyMatch(ends ->
                            Integer.parseInt(ends[0]) <= port && port <= Integer.parseInt(ends[ends.length - 1]));
        }

        /** Whether {@code rule} is there in any spelling. */
        public boolean allows(FirewallRule rule) {
            return has(rule) || sources(rule.port()).contains(rule.source());
        }

        /** Whether {@code rule} is there as {@link #add} writes it, so that it can be deleted. */
        public boolean has(FirewallRule rule) {
            return listed.contains(text(rule));
        }

        public ShellCommand add(FirewallRule rule) {
            return kind == Kind.UFW ? ufw(List.of(), rule) : firewalld("--add-rich-rule", rule);
        }

        public ShellCommand delete(FirewallRule rule) {
            return kind == Kind.UFW ? ufw(List.of("delete"), rule) : firewalld("--remove-rich-rule", rule);
        }

        private ShellCommand ufw(List<String> before, FirewallRule rule) {
            List<Object> arguments = new ArrayList<>(before);
            List<String> spoken = List.of(text(rule).split(" "));
            arguments.addAll(spoken.subList(1, spoken.size()));
            return ShellCommand.changes(words.getFirst(), arguments.toArray());
        }

        private ShellCommand firewalld(String flag, FirewallRule rule) {
            List<Object> arguments = new ArrayList<>(words.subList(1, words.size()));
            arguments.add(flag);
            arguments.add(text(rule));
            return ShellCommand.changes(words.getFirst(), arguments.toArray());
        }

        private String text(FirewallRule rule) {
            boolean any = rule.source().equals(FirewallRule.ANY);
            if (kind == Kind.UFW) {
                return any
                        ? "ufw allow %d/tcp".formatted(rule.port())
                        : "ufw allow from %s to any port %d proto tcp".formatted(rule.source(), rule.port());
            }
            String family = rule.source().indexOf(':') < 0 ? "ipv4" : "ipv6";
            String source = any ? "" : " family=\"%s\" source address=\"%s\"".formatted(family, rule.source());
            return "rule%s port port=\"%d\" protocol=\"tcp\" accept".formatted(source, rule.port());
        }
    }

    public String program() {
        return kind == Kind.UFW ? "ufw" : "firewalld";
    }

    public boolean isThere() throws InterruptedException {
        String command = kind == Kind.UFW ? "ufw" : "firewall-cmd";
        return host.run(new ShellScript("search for " + command, "command -v \"$1\"").reads(command))
                .succeeded();
    }

    public boolean isOn() throws InterruptedException {
        return switch (kind) {
            case UFW ->
                host.output(ShellCommand.reads("env", "LC_ALL=C", "ufw", "status"))
                        .contains("Status: active");
            case FIREWALLD ->
                host.run(ShellCommand.reads("firewall-cmd", "--state")).isYes(FIREWALLD_NOT_RUNNING);
            case NONE -> true;
        };
    }

    /** The places that must have a rule so that it applies now and after a reboot. */
    public List<Rules> rules() throws InterruptedException {
        if (kind == Kind.UFW) {
            return List.of(new Rules(kind, List.of("ufw"), list("ufw", "show", "added")));
        }
        if (!isOn()) {
            return List.of(listed(zone("firewall-offline-cmd"), "firewall-offline-cmd"));
        }
        List<String> zone = zone("firewall-cmd");
        return List.of(listed(zone, "firewall-cmd", "--permanent"), listed(zone, "firewall-cmd"));
    }

    /** The option that selects the zone; none for the default zone. */
    private List<String> zone(String program) throws InterruptedException {
        return host.output(ZONE.reads(program, address))
                .lines()
                .map("--zone="::concat)
                .toList();
    }

    private Rules listed(List<String> zone, String... command) throws InterruptedException {
        List<String> words = Stream.concat(Stream.of(command), zone.stream()).toList();
        List<String> listing = new ArrayList<>(words);
        listing.add("--list-rich-rules");
        return new Rules(kind, words, list(listing.toArray(String[]::new)));
    }

    private List<String> list(String... words) throws InterruptedException {
        ShellCommand command = ShellCommand.reads(
                words[0], List.of(words).subList(1, words.length).toArray());
        return host.output(command).lines().map(String::strip).toList();
    }
}
