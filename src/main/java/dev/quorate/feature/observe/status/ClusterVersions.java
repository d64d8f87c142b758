package dev.quorate.feature.observe.status;

import dev.quorate.adapter.etcd.Advisories;
import dev.quorate.adapter.etcd.Advisory;
import dev.quorate.adapter.etcd.EndpointStatus;
import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.kernel.output.Cell;
import dev.quorate.kernel.output.Cells;
import dev.quorate.kernel.output.GoText;
import dev.quorate.kernel.output.LineSink;
import dev.quorate.kernel.output.Table;
import dev.quorate.kernel.output.Tree;
import dev.quorate.kernel.output.View;
import dev.quorate.session.Connections;
import dev.quorate.session.Sessions;
import dev.quorate.session.health.ClusterProbe;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.MemberState;
import dev.quorate.session.health.ProbeResult;
import dev.quorate.session.health.ProbeTimeouts;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** The version of etcd that each member runs, and its known problems: {@code version --cluster}. */
public record ClusterVersions(Sessions sessions, Connections connections) {

    public View probe() throws InterruptedException {
        ProbeTimeouts time = ProbeTimeouts.within(sessions.current().etcd().timeouts());
        return switch (ClusterProbe.probe(connections.client(), time)) {
            case ClusterState state -> new VersionsView(state, advisories(state));
            case ProbeResult.Nothing nothing ->
                throw nothing.refusal()
                        .map(OperatorException::new)
                        .orElseGet(() -> OperatorException.of(
                                ExitCode.BAD_CONNECTION, "no endpoint responded", "run status to see why"));
        };
    }

    static List<Advisory> advisories(ClusterState state) {
        return Advisories.known().concerning(state.versions().keySet());
    }

    /** Like {@link #worst}, but only for a release that must not be run. {@code doctor} reports the other bugs. */
    static Optional<String> urgent(ClusterState state) {
        return advisories(state).stream().anyMatch(advisory -> advisory.severity() == Advisory.Severity.NEVER_RUN)
                ? worst(state)
                : Optional.empty();
    }

    /** The most severe advisory in one line, and how many more there are. */
    static Optional<String> worst(ClusterState state) {
        List<Advisory> advisories = advisories(state);
        if (advisories.isEmpty()) {
            return Optional.empty();
        }
        String more = advisories.size() == 1
                ? ""
                : "; to list all known bugs (" + (advisories.size() - 1) + " more), run version --cluster";
        Advisory worst = advisories.getFirst();
        String versions = state.versions().keySet().stream()
                .filter(worst::concerns)
                .map(EtcdVersion::toString)
                .collect(Collectors.joining(", "));
        return Optional.of("etcd " + versions + ", " + worst.severity() + ": " + worst.what() + ", fixed in "
                + worst.fixed() + more);
    }

    /** @param advisories that apply to a version in use, the most severe first */
    private record VersionsView(ClusterState state, List<Advisory> advisories) implements View {

        private static String version(MemberState member) {
            return member.status().map(EndpointStatus::version).orElse("-");
        }

        private List<List<String>> rows() {
            return state.members().stream()
                    .<List<String>>map(member -> new Cells()
                            .text(member.name())
                            .cell(Cell.orNone(
                                    member.status().map(status -> Cell.of(status.version())), version(member))))
                    .toList();
        }

        @Override
        public Tree tree() {
            return Tree.fields()
                    .put(
                            "members",
                            Tree.array(state.members().stream()
                                    .map(member -> Tree.fields()
                                            .put("name", member.name())
                                            .put("version", version(member))
                                            .build())
                                    .toList()))
                    .put(
                            "advisories",
                            Tree.array(
                                    advisories.stream().map(VersionsView::tree).toList()))
                    .build();
        }

        private static Tree tree(Advisory advisory) {
            return Tree.fields()
                    .put("severity", advisory.severity().toString())
                    .put("what", advisory.what())
                    .put("fixed", advisory.fixed())
                    .put("source", advisory.source())
                    .build();
        }

        @Override
        public Table table() {
            String caption = advisories.stream().map(Advisory::text).collect(Collectors.joining("\n"));
            return Table.leftAligned(List.of("name", "version"), rows()).withCaption(caption);
        }

        @Override
        public boolean tabular() {
            return true;
        }

        @Override
        public void lines(LineSink out) {
            table().writeLines(out);
            advisories.forEach(advisory -> out.words(advisory.text()));
        }

        @Override
        public void fields(LineSink out) {
            table().writeFields(out);
            advisories.forEach(advisory -> out.line("\"advisory\" : " + GoText.quote(advisory.text())));
        }
    }
}
