package dev.quorate.console.help;

import dev.quorate.kernel.output.Compat;
import dev.quorate.kernel.output.LineSink;
import dev.quorate.kernel.output.Table;
import dev.quorate.kernel.output.Tree;
import dev.quorate.kernel.output.View;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;

/**
 * The options that every line takes. If output is pinned to etcdctl 3.7, the first release that lists them, its options are
 * printed instead.
 */
record OptionsView(List<String> text) implements View {

    private static final String OF_ETCDCTL = "etcdctl-options.txt";

    @Override
    public View as(Compat release) {
        return new TextView(release.since(Compat.V3_7) ? ofEtcdctl() : text);
    }

    private static List<String> ofEtcdctl() {
        try (InputStream file = Objects.requireNonNull(OptionsView.class.getResourceAsStream(OF_ETCDCTL), OF_ETCDCTL)) {
            return new String(file.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public Tree tree() {
        return new TextView(text).tree();
    }

    @Override
    public Table table() {
        return new TextView(text).table();
    }

    @Override
    public void lines(LineSink out) {
        text.forEach(out::line);
    }
}
