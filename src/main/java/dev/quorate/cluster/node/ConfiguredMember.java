package dev.quorate.cluster.node;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The member that a configuration on a host is for, in any form of configuration. Values that are only references to variables
 * count as missing.
 *
 * @param text the content of the configuration file; empty if there is none
 */
public record ConfiguredMember(String text) {

    private static final String VALUE = "[\"']?([^\"'\\s$]+)";
    private static final Pattern NAME = Pattern.compile("(?m)(?:^name: *|^ETCD_NAME=|^NODE_NAME=|--name[= ])" + VALUE);
    private static final Pattern TOKEN = Pattern.compile(
            "(?m)(?:^initial-cluster-token: *|^\\w*CLUSTER_TOKEN=|--initial-cluster-token[= ])" + VALUE);

    /** The member whose configuration is where {@code node} has its own. */
    public static ConfiguredMember at(Node node) throws InterruptedException {
        return new ConfiguredMember(
                node.files().presentText(node.configuration().file()).orElse(""));
    }

    public Optional<String> name() {
        return first(NAME);
    }

    /** The cluster token, up to its first space. */
    public Optional<String> token() {
        return first(TOKEN);
    }

    /** Whether it is that of {@code member} in a cluster that has {@code peerUrl}. Names alone repeat between clusters. */
    public boolean isOf(String member, String peerUrl) {
        return name().filter(member::equals).isPresent()
                && Pattern.compile(Pattern.quote(peerUrl) + "\\b").matcher(text).find();
    }

    private Optional<String> first(Pattern pattern) {
        Matcher matcher = pattern.matcher(text);
        return matcher.find() ? Optional.ofNullable(matcher.group(1)) : Optional.empty();
    }
}
