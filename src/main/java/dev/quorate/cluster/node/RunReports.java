package dev.quorate.cluster.node;

import java.util.List;
import java.util.Map;

/**
 * What a runtime has reported about the members that do not serve, by member.
 *
 * @param discards the command that gives a member an empty volume, if that is how it moves to another machine
 */
public record RunReports(Map<String, List<HostFact>> problems, Map<String, String> discards) {

    public static final RunReports NONE = new RunReports(Map.of(), Map.of());

    public List<HostFact> of(String member) {
        return problems.getOrDefault(member, List.of());
    }
}
