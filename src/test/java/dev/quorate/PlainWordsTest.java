package dev.quorate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.constantpool.StringEntry;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * What a user reads is plain English: no text of the program has a word of the glossary's left column. The texts are
 * the string constants of the compiled classes and the program's own text files.
 */
class PlainWordsTest {

    /** Texts that are not English for a reader: patterns, shell commands and option names. */
    private static final Pattern CODE = Pattern.compile("\\(\\?|\\[\\^|\\$\\{?\\w|--park\\b|\\.parked-");

    /** Released step titles and states. Programs read them in JSON, and people see a description instead. */
    private static final Set<String> STABLE = Set.of("check members that are left out");

    private static final List<Text> TEXTS = new ArrayList<>();

    private record Text(String place, String words) {
        @Override
        public String toString() {
            return place + ": " + words.replace('\u0001', '…');
        }
    }

    @BeforeAll
    static void readTheProgram() throws IOException, URISyntaxException {
        Path classes = Path.of(QuorateApplication.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
        try (Stream<Path> files = Files.walk(classes.resolve("dev/quorate"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                String place = classes.relativize(file).toString();
                if (place.endsWith(".class") && !place.contains("/proto/")) {
                    constants(file).forEach(words -> TEXTS.add(new Text(place, words)));
                } else if (Stream.of("advisories.txt", "runbooks.txt", "log-lines.txt", "host-facts.txt", ".yaml")
                        .anyMatch(place::endsWith)) {
                    Files.readAllLines(file).forEach(words -> TEXTS.add(new Text(place, words)));
                }
            }
        }
        TEXTS.removeIf(text -> STABLE.contains(text.words())
                || !text.words().contains(" ")
                || CODE.matcher(text.words()).find());
    }

    private static List<String> constants(Path file) throws IOException {
        return StreamSupport.stream(ClassFile.of().parse(file).constantPool().spliterator(), false)
                .filter(StringEntry.class::isInstance)
                .map(entry -> ((StringEntry) entry).stringValue())
                .toList();
    }

    static Stream<Arguments> glossary() {
        return Stream.of(
                arguments("\\bmend(s|ed|ing)?\\b", "fix, repair"),
                arguments("\\b(tells?|telling|told)\\b", "show, report"),
                arguments("\\b(take|takes|taken|took|taking) (it |them )?back\\b", "revoke"),
                arguments("\\b(anew|made again|make again|makes it again)\\b", "again, renewed"),
                arguments("\\bbeside\\b", "next to"),
                arguments("\\bbehind (?!the (leader|others)|a (proxy|firewall))", "after"),
                arguments("\\bstands?\\b(?! for)", "is, is set"),
                arguments("(?<!there )\\b(is|are) no (?!longer|more)", "is not a"),
                arguments("\\b(an?|the|this|each|every|first) looks?\\b", "dry run"),
                arguments("\\b(what|all|those|they|that) there (is|are)\\b", "existing"),
                arguments("\\bfaults? of (quorate|ours|its)\\b", "a bug in quorate"),
                arguments("\\b(the most results|at the most)\\b", "maximum number of, at most"),
                arguments("\\bpark(s|ed|ing)?\\b", "move aside"),
                arguments("\\bfrozen?\\b|\\bfreez(es?|ing)\\b", "paused"),
                arguments("\\b(bring|brings|brought|bringing) (it |them )?back\\b", "repair, restart"),
                arguments("\\b(run|runs|ran|running|repeat|type) (the|this|that|a|each) line\\b", "command"),
                arguments("(?<!in[ -])\\bplaces?\\b", "backup destination, location"),
                arguments(
                        "\\b(another|second|no|its) follower\\b|\\bfollower (has|is not|saves|writes)", "backup agent"),
                arguments("\\b(quorate's|this|another|other) home\\b", "state directory"),
                arguments("\\bfolders?\\b", "directory"),
                arguments("\\bkept process", "background process"),
                arguments("\\bpatience\\b", "timeout"),
                arguments("\\blooks? (at|for)\\b|\\blooked\\b", "check, probe, search for"),
                arguments(
                        "\\b(leaves?|left|leaving) (it |them )?(out|alone)\\b", "omit, skip, exclude, does not change"),
                arguments("\\b(processors?|blanks|outlasts?)\\b", "CPU, spaces, survives"),
                arguments(
                        "\\bpractice cluster|\\bby hand\\b|\\bfor good\\b|\\bhas died\\b",
                        "sandbox, manually, permanently, crashed"),
                arguments("\\bby its looks\\b|\\bin vain\\b|\\bwhoever\\b|\\bwhere left out\\b", "plain words"));
    }

    @ParameterizedTest
    @MethodSource("glossary")
    void noTextHasAWordThatReadersMustTranslate(String word, String better) {
        Pattern pattern = Pattern.compile(word, Pattern.CASE_INSENSITIVE);

        assertThat(TEXTS)
                .hasSizeGreaterThan(2000)
                .as("say instead: " + better)
                .filteredOn(text -> pattern.matcher(text.words()).find())
                .isEmpty();
    }
}
