package dev.quorate.feature.admin.member;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.model.spec.file.ClusterDocument;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class WholeJobTest {
    private final WholeJob managed = new WholeJob(() -> Optional.of(
            ClusterDocument.parse(Path.of("cluster.yaml"), "name: prod\nmembers:\n  - {name: db1, address: 10.0.0.1}\n")
                    .spec()));

    @Test
    void namesTheCommandThatAlsoChangesTheHost() {
        assertThat(managed.ofRemoving(() -> Optional.of("db1")).orElseThrow()).contains("'cluster shrink db1'");
        assertThat(managed.ofMoving(() -> Optional.of("db1")).orElseThrow()).contains("'cluster up'");
        assertThat(managed.ofAdding("db2").orElseThrow()).contains("'cluster grow db2=ADDRESS'");
        assertThat(managed.ofAdding("db1").orElseThrow()).contains("'recover member db1'");
    }

    @Test
    void saysNothingOfAMemberThatNoClusterFileHas() {
        assertThat(managed.ofRemoving(() -> Optional.of("stray"))).isEmpty();
        assertThat(new WholeJob(Optional::empty).ofAdding("db2")).isEmpty();
    }
}
