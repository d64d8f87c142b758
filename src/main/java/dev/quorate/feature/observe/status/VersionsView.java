package dev.quorate.feature.observe.status;

import dev.quorate.adapter.etcd.Advisory;
import dev.quorate.adapter.etcd.EndpointStatus;
import dev.quorate.kernel.output.GoText;
import dev.quorate.kernel.output.LineSink;
import dev.quorate.kernel.output.Table;
import dev.quorate.kernel.output.Tree;
import dev.quorate.kernel.output.View;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.MemberState;
import java.util.List;
import java.util.stream.Collectors;

/** @param advisories that apply to a version in use, the most severe first */
record VersionsView(ClusterState state, List<Advisory> advisories) implements View {

    private static String version(MemberState member) {
        return member.status().map(EndpointStatus::version).orElse("-");
    }

    private List<List<String>> rows() {
        return state.members().stream()
                .map(member -> List.of(member.name(), version(member)))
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
                        Tree.array(advisories.stream().map(VersionsView::tree).toList()))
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
