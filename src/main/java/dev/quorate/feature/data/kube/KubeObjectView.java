package dev.quorate.feature.data.kube;

import dev.quorate.kernel.output.IndentedJson;
import dev.quorate.kernel.output.JsonRenderer;
import dev.quorate.kernel.output.LineSink;
import dev.quorate.kernel.output.Table;
import dev.quorate.kernel.output.Tree;
import dev.quorate.kernel.output.View;
import dev.quorate.kernel.output.YamlRenderer;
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
            new YamlRenderer(out).write(tree);
            return;
        }
        ByteArrayOutputStream json = new ByteArrayOutputStream();
        new JsonRenderer(json::writeBytes, false).write(tree);
        out.line(IndentedJson.of(json.toByteArray()).orElseGet(() -> json.toString(StandardCharsets.UTF_8)));
    }
}
