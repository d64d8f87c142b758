package dev.quorate.console.recording;

import dev.quorate.adapter.etcd.Member;
import dev.quorate.base.failure.FailureException;
import dev.quorate.kernel.output.Quoting;
import dev.quorate.session.Connections;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Replaces the ids of members in a line by their names, which stay the same when a member is replaced. */
public record MemberIdReplacer(Connections connections) {

    /** Ids are written without leading zeros. */
    private static final Pattern ID = Pattern.compile("\\b[0-9a-f]{12,16}\\b");

    /** {@code line} with names for ids, or unchanged if the cluster does not answer. */
    public String replaceIds(String line) {
        if (!ID.matcher(line).find()) {
            return line;
        }
        try {
            List<Member> members = connections.client().membership().list(false).members();
            return ID.matcher(line).replaceAll(id -> Matcher.quoteReplacement(name(id, members)));
        } catch (FailureException e) {
            return line;
        }
    }

    private static String name(MatchResult id, List<Member> members) {
        return members.stream()
                .filter(member -> member.started() && member.hexId().equals(id.group()))
                .map(member -> Quoting.of(member.name()))
                .findFirst()
                .orElse(id.group());
    }
}
