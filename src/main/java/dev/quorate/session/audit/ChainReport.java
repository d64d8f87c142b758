package dev.quorate.session.audit;

import java.util.List;

/**
 * The result of checking the hash chain of an audit log.
 *
 * @param entries number of entries that have a hash
 * @param older number of lines before them, which an earlier version wrote without a hash
 * @param lastHash covers all entries; empty if there are none
 * @param problems the first problems, each with its line number if it has one; empty if the log is intact
 */
public record ChainReport(long entries, long older, String lastHash, List<String> problems) {

    public ChainReport {
        problems = List.copyOf(problems);
    }
}
