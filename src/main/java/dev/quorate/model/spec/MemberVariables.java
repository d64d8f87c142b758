package dev.quorate.model.spec;

import dev.quorate.model.nodeconfig.NodeSettings;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.spec.MemberSettings.State;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** The form in which the unit is the same on every host: values that differ between members come from variables in a file. */
public record MemberVariables(ClusterSpec spec) {

    private static final String ADDRESS = "NODE_ADDRESS";
    private static final String NAME = "NODE_NAME";
    /** The variable for {@code --initial-cluster}. */
    public static final String NODES = "CLUSTER_NODES";

    private static final String TOKEN = "CLUSTER_TOKEN";
    private static final String CLIENT_PORT = "CLIENT_PORT";
    private static final String PEER_PORT = "PEERS_PORT";

    /** Values that mean the same in a file of variables without quotes. */
    private static final Pattern PLAIN = Pattern.compile("[\\w./:,@+\\[\\]-]+");

    /** The basic variables of {@code member}, by name. Earlier releases wrote only these. */
    public Map<String, String> of(NodeSpec member) {
        MemberUrls urls = new MemberUrls(spec);
        Map<String, String> variables = new LinkedHashMap<>();
        variables.put(ADDRESS, urls.advertisePeers(member));
        variables.put(NAME, member.name());
        variables.put(NODES, urls.initialCluster());
        variables.put(TOKEN, spec.token());
        variables.put(CLIENT_PORT, Integer.toString(spec.configuration().ports().client()));
        variables.put(PEER_PORT, Integer.toString(spec.configuration().ports().peer()));
        return variables;
    }

    /** The options of {@code member} for {@code ExecStart=}, with references to the basic variables in place of their values. */
    public NodeSettings settings(NodeSpec member, State state) {
        NodeSettings settings = new MemberSettings(spec).of(member, state);
        MemberUrls urls = new MemberUrls(spec);
        NodeSettings shared = settings.with(Setting.NAME, braced(NAME))
                .with(Setting.LISTEN_CLIENT_URLS, withPorts(urls.listenClients(member)))
                .with(Setting.ADVERTISE_CLIENT_URLS, withPorts(urls.advertiseClients(member)))
                .with(Setting.LISTEN_PEER_URLS, withPorts(urls.listenPeers(member)))
                .with(Setting.INITIAL_ADVERTISE_PEER_URLS, braced(ADDRESS))
                .with(Setting.INITIAL_CLUSTER, braced(NODES))
                .with(Setting.INITIAL_CLUSTER_TOKEN, braced(TOKEN));
        return new MemberSettings(spec).finish(shared, member);
    }

    /** The basic variables, and one for each other option that depends on the member. */
    public Map<String, String> all(NodeSpec member) {
        Map<String, String> variables = of(member);
        individual(member).forEach((setting, value) -> variables.put(variable(setting), value));
        return variables;
    }

    /** Like {@link #settings}, with references to {@link #all} variables. */
    public NodeSettings sharedSettings(NodeSpec member, State state) {
        Map<Setting, String> references = individual(member);
        references.replaceAll((setting, _) -> braced(variable(setting)));
        return settings(member, state).withAll(references);
    }

    /** Compares two imaginary members, so that the result stays the same when real ones join or leave. */
    private Map<Setting, String> individual(NodeSpec member) {
        List<NodeSpec> pair = List.of(NodeSpec.of("a", member.address()), NodeSpec.of("b", "192.0.2.0"));
        var imaginary = new MemberVariables(spec.withMembers(pair));
        NodeSettings first = imaginary.settings(pair.getFirst(), State.NEW);
        NodeSettings second = imaginary.settings(pair.getLast(), State.NEW);
        Map<Setting, String> own =
                new TreeMap<>(new MemberSettings(spec).of(member, State.NEW).values());
        own.keySet().removeIf(setting -> first.get(setting).equals(second.get(setting)));
        own.values().removeIf(PLAIN.asMatchPredicate().negate());
        return own;
    }

    /** etcd refuses to start if it has both a flag and its own variable for that flag. */
    private static String variable(Setting setting) {
        return setting.variable().replaceFirst("^ETCD_", "NODE_");
    }

    /** {@code urls} with the ports replaced by variables. */
    private String withPorts(String urls) {
        List<String> all = new ArrayList<>();
        for (String url : urls.split(",")) {
            if (spec.configuration().listening().extraClientUrls().contains(url)) {
                all.add(url);
                continue;
            }
            int colon = url.lastIndexOf(':');
            String port = url.substring(colon + 1);
            boolean forClients =
                    port.equals(Integer.toString(spec.configuration().ports().client()));
            all.add(url.substring(0, colon + 1) + braced(forClients ? CLIENT_PORT : PEER_PORT));
        }
        return String.join(",", all);
    }

    private static String braced(String variable) {
        return "${" + variable + "}";
    }
}
