package dev.quorate.feature.admin.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.spec.file.ClusterDocument;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OptionChangeTest {

    private static final String FILE = """
    name: prod
    members:
      - {name: a, address: 10.0.0.1, options: {snapshot-count: 5}}
      - {name: b, address: 10.0.0.2, unset-options: [log-level]}
    """;

    @TempDir
    Path home;

    @Test
    void replacesTheValueThatAMemberHasOfItsOwn() {
        assertThat(apply("snapshot-count=7000").member("a").overrides().options())
                .containsEntry(Setting.SNAPSHOT_COUNT, "7000");
        assertThat(home).isEmptyDirectory();
    }

    @Test
    void aValueStaysText() {
        assertThat(apply("auth-token=jwt,ttl=5m}#'").spec().configuration().options())
                .containsEntry(Setting.AUTH_TOKEN, "jwt,ttl=5m}#'");
    }

    @ParameterizedTest
    @CsvSource({
        "quota=1, has no option quota",
        "quota-backend-bytes=8GB, invalid --option",
        "data-dir=/x, derived from",
        "force-new-cluster=true, invalid --option",
        "log-level=warn, b would not get",
        "max-wals=1 max-wals=2, twice"
    })
    void refusesWhatCannotBeSetOnEveryMember(String options, String error) {
        assertThatThrownBy(() -> apply(options))
                .isInstanceOf(OperatorException.class)
                .hasMessageContaining(error);
    }

    private KnownCluster apply(String options) {
        var document = ClusterDocument.parse(home.resolve("cluster.yaml"), FILE);
        return OptionChange.applyAll(
                Stream.of(options.split(" "))
                        .map(word -> word.split("=", 2))
                        .map(parts -> new OptionChange(parts[0], parts[1]))
                        .toList(),
                new KnownCluster(document, document.spec(), new ClusterDirectory(home)));
    }
}
