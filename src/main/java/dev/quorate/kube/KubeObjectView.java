package dev.quorate.kube;

import dev.quorate.output.IndentedJson;
import dev.quorate.output.JsonRenderer;
import dev.quorate.output.LineSink;
import dev.quorate.output.Table;
import dev.quorate.output.Tree;
import dev.quorate.output.View;
import dev.quorate.output.YamlRenderer;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** One object, as {@code kubectl get -o yaml} or {@code -o json} shows it. */
record KubeObjectView(Tree tree, Output output) implements View {
    enum Output {
        YAML,
        JSON
    }

    @Override
    public Table table() {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        lines(text::writeBytes);
        return Table.leftAligned(
                List.of("object"),
                text.toString(StandardCharsets.UTF_8).lines().map(List::of).toList());
    }

    @Override
    public void lines(LineSink out) {
        if (output == Output.YAML) {
            YamlRenderer.likeKubectl(out).write(tree);
            return;
        }
        ByteArrayOutputStream json = new ByteArrayOutputStream();
        new JsonRenderer(json::writeBytes, false).write(tree);
        out.line(IndentedJson.of(json.toByteArray()).orElseGet(() -> json.toString(StandardCharsets.UTF_8)));
    }
}
