package dev.quorate.cluster.shared;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.records.UnfinishedOperations;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.EtcdSpec;
import dev.quorate.model.spec.SshSpec;
import dev.quorate.model.spec.file.ClusterFile;
import dev.quorate.testing.fuzz.FuzzRound;
import dev.quorate.testing.fuzz.Fuzzer;
import dev.quorate.testing.fuzz.TextMutations;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.List;

/** A host can forge a record with a valid checksum. What is accepted must be harmless, and usable. */
public final class SharedRecordFuzzer implements Fuzzer {

    @Override
    public String name() {
        return "record";
    }

    @Override
    public int briefRounds() {
        return 100;
    }

    @Override
    public void round(FuzzRound round) throws IOException {
        String whole = Files.readString(StoredRecordTest.FORMAT_1);
        String body = new TextMutations(round.random()).of(List.of(whole.substring(0, whole.lastIndexOf("sha256 "))));
        String text = SharedRecordText.withChecksum(
                new String(body.getBytes(StandardCharsets.UTF_8), StandardCharsets.UTF_8));
        round.input(text);

        HostRecords.parse(text, SharedFilesTest.CLUSTER).ifPresent(record -> {
            ClusterDirectory copy = StoredRecordTest.join(record, round.directory());
            record.changes().forEach(change -> round.shown(change.text()));
            UnfinishedOperations.of(copy).forEach(operation -> round.shown(operation.text()));
            ClusterSpec spec = ClusterFile.load(copy.file());
            assertThat(spec.members())
                    .allMatch(member -> spec.sshTo(member).equals(SshSpec.UNSET)
                            && member.host().isEmpty());
            assertThat(spec.etcd().source()).isNotInstanceOf(EtcdSpec.Source.File.class);
            assertThat(round.directory().toFile().list()).containsExactly("prod");
        });
    }
}
