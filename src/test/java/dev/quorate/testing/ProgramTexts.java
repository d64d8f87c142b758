package dev.quorate.testing;

import com.sun.source.tree.BinaryTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreeScanner;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/** Every text in the program's sources and resources. Texts that are joined with {@code +} count as one. */
public final class ProgramTexts {

    /** Stands for whatever the program fills in. */
    public static final String FILLED = "§";

    private static final Path MAIN = Path.of("src/main");

    /** One line of a text, and the name of its file. */
    public record Text(String file, String line) {}

    private ProgramTexts() {}

    public static List<Text> all() throws IOException {
        List<Text> texts = new ArrayList<>();
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        try (StandardJavaFileManager manager = compiler.getStandardFileManager(null, null, StandardCharsets.UTF_8)) {
            var sources = manager.getJavaFileObjectsFromPaths(files("java", ".*\\.java"));
            JavacTask task = (JavacTask) compiler.getTask(null, manager, null, List.of("-proc:none"), null, sources);
            for (CompilationUnitTree source : task.parse()) {
                Path file = Path.of(source.getSourceFile().getName());
                new Literals().scan(source, text -> add(texts, file, text.replaceAll("%(\\d\\$)?[sdx]", FILLED)));
            }
        }
        for (Path file : files("resources", "(?!.*harmless-words).*\\.(txt|yaml)")) {
            add(texts, file, Files.readString(file).replaceAll("\\{\\d}", FILLED));
        }
        for (Path script : files("resources", ".*/scripts/.*\\.sh")) {
            // Only what a script says: its own commands are those of the shell.
            Files.readString(script)
                    .lines()
                    .filter(line -> line.matches(".*\\b(echo|fail|printf) .*"))
                    .forEach(line -> add(texts, script, line.replaceAll("\\$\\{?\\w+}?", FILLED)));
        }
        return texts;
    }

    private static void add(List<Text> texts, Path file, String text) {
        text.lines().forEach(line -> texts.add(new Text(String.valueOf(file.getFileName()), line)));
    }

    private static List<Path> files(String directory, String pattern) throws IOException {
        try (Stream<Path> files = Files.walk(MAIN.resolve(directory))) {
            return files.filter(file -> file.toString().matches(pattern)).toList();
        }
    }

    private static final class Literals extends TreeScanner<Void, Consumer<String>> {

        @Override
        public Void visitLiteral(LiteralTree literal, Consumer<String> texts) {
            if (literal.getValue() instanceof String text) {
                texts.accept(text);
            }
            return null;
        }

        @Override
        public Void visitBinary(BinaryTree sum, Consumer<String> texts) {
            if (sum.getKind() != Tree.Kind.PLUS) {
                return super.visitBinary(sum, texts);
            }
            texts.accept(joined(sum, texts));
            return null;
        }

        private String joined(ExpressionTree part, Consumer<String> texts) {
            if (part instanceof BinaryTree sum && sum.getKind() == Tree.Kind.PLUS) {
                return joined(sum.getLeftOperand(), texts) + joined(sum.getRightOperand(), texts);
            }
            if (part instanceof LiteralTree literal) {
                return String.valueOf(literal.getValue());
            }
            scan(part, texts);
            return FILLED;
        }
    }
}
