package dev.quorate.model.spec.file;

import dev.quorate.kernel.finding.Position;
import java.io.StringReader;
import java.util.Locale;
import java.util.Optional;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.composer.Composer;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.parser.ParserImpl;
import org.yaml.snakeyaml.reader.StreamReader;
import org.yaml.snakeyaml.resolver.Resolver;

/** Parses YAML into nodes that know their positions. Tags have no effect: no objects are ever constructed from them. */
final class YamlNodes {

    private YamlNodes() {}

    /** The only document in {@code text}; empty if there is none. Invalid YAML is reported as a fault. */
    static Optional<Node> compose(String text, Reading reading) {
        LoaderOptions options = new LoaderOptions();
        int maxLength = options.getCodePointLimit();
        if (text.codePointCount(0, text.length()) > maxLength) {
            long line = text.substring(0, text.offsetByCodePoints(0, maxLength + 1))
                    .lines()
                    .count();
            reading.fault(
                    new Position(Math.toIntExact(line), 1),
                    String.format(Locale.ROOT, "the YAML is longer than the maximum of %,d characters", maxLength),
                    "keep only the part that describes this cluster");
            return Optional.empty();
        }
        StreamReader reader = new StreamReader(new StringReader(text));
        try {
            Composer composer = new Composer(new ParserImpl(reader, options), new Resolver(), options);
            return Optional.ofNullable(composer.getSingleNode());
        } catch (MarkedYAMLException e) {
            Mark mark = e.getProblemMark() == null ? e.getContextMark() : e.getProblemMark();
            reading.fault(position(mark), "not valid YAML: " + problem(e), remedy(text, mark));
            return Optional.empty();
        } catch (YAMLException e) {
            reading.fault(
                    position(reader.getMark()),
                    "not valid YAML: " + e.getMessage(),
                    "use a file created by 'cluster init' as a model");
            return Optional.empty();
        }
    }

    private static String problem(MarkedYAMLException failure) {
        String context = failure.getContext();
        String problem = failure.getProblem();
        if (context == null) {
            return problem;
        }
        return problem.startsWith("but ") ? context + ", " + problem : problem + " " + context;
    }

    private static String remedy(String text, Mark mark) {
        boolean tab = text.lines()
                .skip(mark.getLine())
                .findFirst()
                .filter(line -> line.stripLeading().length() < line.length())
                .filter(line -> line.indexOf('\t') >= 0)
                .isPresent();
        if (tab) {
            return "indent with spaces, never with tabs";
        }
        return "fix this error first; the rest of the file cannot be read until it is fixed";
    }

    static Position position(Mark mark) {
        return new Position(mark.getLine() + 1, mark.getColumn() + 1);
    }

    static Position position(Node node) {
        return position(node.getStartMark());
    }
}
