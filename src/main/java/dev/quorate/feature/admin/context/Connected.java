package dev.quorate.feature.admin.context;

import dev.quorate.adapter.etcd.EndpointStatus;
import dev.quorate.adapter.etcd.Quorum;
import dev.quorate.kernel.output.Cell;
import dev.quorate.kernel.output.Cells;
import dev.quorate.kernel.output.View;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.MemberState;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The cluster that {@code connect} connected to.
 *
 * @param start the context that other consoles and later starts still use, if it is a different one
 */
record Connected(ClusterState state, Optional<String> savedAs, Optional<String> start) {

    Optional<String> note() {
        return start.flatMap(other -> savedAs.map(
                saved -> "saved " + saved + " and switched this console to it; " + elsewhere(saved, other)));
    }

    /** Explains that later starts still use the context {@code start}. */
    static String elsewhere(String saved, String start) {
        return "new consoles still start with %s; to change that, run: use %s".formatted(start, saved);
    }

    View view() {
        Quorum votes = state.votes();
        return new Listing(
                List.of("cluster", "members", "version", "leader", "quorum"),
                List.of(new Cells()
                        .text(savedAs.orElseGet(() -> Long.toHexString(state.clusterId())))
                        .text(votes.healthy() + " of " + votes.voters() + " healthy")
                        .text("etcd " + versions())
                        .text("leader " + state.leader().map(MemberState::name).orElse("none"))
                        .cell(Cell.of(state.quorum()).shownAs(state.quorum() ? "quorum" : "NO QUORUM"))));
    }

    private String versions() {
        return state.statuses().map(EndpointStatus::version).distinct().sorted().collect(Collectors.joining(" and "));
    }
}
