package dev.quorate.console.help;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.Catalogs;
import dev.quorate.base.files.BundledFile;
import dev.quorate.console.line.CommandCatalog;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HelpSearchTest {

    @Test
    void theFirstResultAnswersAQuestionInOrdinaryWords(@TempDir Path home) {
        var search = new HelpSearch(Catalogs.real(home));
        List<String> misses = new ArrayList<>();
        List<String> rows =
                BundledFile.rows(HelpSearchTest.class, "questions.txt").toList();

        for (String row : rows) {
            String[] cells = row.split(" \\| ", 2);
            Optional<HelpSearch.Page> first = search.find(cells[0]).stream().findFirst();
            if (first.filter(page -> shows(page, cells[1])).isEmpty()) {
                misses.add(
                        row + ", but found: " + first.map(HelpSearch.Page::name).orElse("nothing"));
            }
        }

        assertThat(rows).isNotEmpty();
        assertThat(misses).isEmpty();
    }

    private static boolean shows(HelpSearch.Page page, String command) {
        return page.task()
                .map(task -> task.text().stream().anyMatch(line -> line.startsWith("  " + command)))
                .orElse(page.name().equals(command));
    }

    @Test
    void keywordsBelongToExistingCommands(@TempDir Path home) {
        CommandCatalog catalog = Catalogs.real(home);

        assertThat(BundledFile.rows(HelpSearch.class, "keywords.txt"))
                .isNotEmpty()
                .allMatch(
                        row -> catalog.find(row.substring(0, row.indexOf(" |"))).isPresent());
    }
}
