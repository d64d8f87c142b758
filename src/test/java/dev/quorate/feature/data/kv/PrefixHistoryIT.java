package dev.quorate.feature.data.kv;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.Program;
import dev.quorate.Program.Result;
import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.etcd.EtcdCluster;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PrefixHistoryIT {

    @TempDir
    private Path home;

    @ParameterizedTest
    @ValueSource(strings = {EtcdBinaries.V3_4, EtcdBinaries.V3_7})
    void listsWhatWasChangedAndDeletedBelowAPrefix(String version) {
        try (EtcdCluster etcd = EtcdCluster.of(version).start()) {
            run(etcd, "put", "/app/old", "kept");
            run(etcd, "put", "/app/a", "1");
            run(etcd, "put", "/app/b", "2");
            run(etcd, "put", "/app/a", "3");
            run(etcd, "del", "/app/a", "/app/c", "--range");
            run(etcd, "put", "/other", "x");

            assertThat(history(etcd, "/app/").output().lines())
                    .containsExactly(
                            "revision,event,key,version,lease,value",
                            "2,put,/app/old,1,,kept",
                            "3,put,/app/a,1,,1",
                            "4,put,/app/b,1,,2",
                            "5,put,/app/a,2,,3",
                            "6,delete,/app/a,,,",
                            "6,delete,/app/b,,,");

            run(etcd, "compaction", "4");
            Result compacted = history(etcd, "/app/");

            assertThat(compacted.output().lines().skip(1).map(row -> row.charAt(0)))
                    .containsExactly('5', '6', '6');
            assertThat(compacted.error()).containsExactly("history begins at revision 4: what was before is compacted");
            assertThat(history(etcd, "/none/").error()).contains("etcd has no change below this prefix");
        }
    }

    private Result history(EtcdCluster etcd, String prefix) {
        return run(etcd, "kv", "history", prefix, "--prefix", "-w", "csv");
    }

    private Result run(EtcdCluster etcd, String... words) {
        Result result = new Program(home)
                .run(Stream.concat(Stream.of(words), etcd.etcdctlFlags().stream())
                        .toArray(String[]::new));
        assertThat(result.status()).as("%s", result).isZero();
        return result;
    }
}
