package dev.quorate.feature.admin.cluster;

import dev.quorate.adapter.etcd.Quorum;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.kernel.output.Cells;
import java.util.List;
import java.util.stream.IntStream;

/** The majority and the failure tolerance of each cluster size. */
final class QuorumTable {

    private static final List<String> COLUMNS = List.of("cluster size", "majority", "failure tolerance");
    private static final int LARGEST = 99;

    private QuorumTable() {}

    static RowsView upTo(int size) {
        if (size < 1 || size > LARGEST) {
            throw OperatorException.of(
                    ExitCode.BAD_ARGUMENTS,
                    "cannot show a table for " + size + " members",
                    "specify a number from 1 to " + LARGEST);
        }
        List<List<String>> rows = IntStream.rangeClosed(1, size)
                .mapToObj(members -> new Quorum(members, members))
                .map(QuorumTable::row)
                .toList();
        return new RowsView(
                COLUMNS,
                rows,
                "a cluster of even size tolerates no more failures than a cluster with one member fewer");
    }

    private static List<String> row(Quorum votes) {
        return new Cells().number(votes.voters()).number(votes.needed()).number(votes.toleranceAtBest());
    }
}
