package dev.quorate.feature.admin.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ShownMessageTest {
    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
        {"level":"info","ts":"2026","caller":"a.go:1","msg":"ready","name":"a"}  ; info ; ready
        {"level":"warn","msg":"no peer","error":"EOF","peer":"1f","took":3}      ; warn ; no peer: EOF  peer=1f  took=3
        2026-01-01T10:00:00Z\twarn\tetcdserver/a.go:1\tslow disk                 ; warn ; slow disk
        2026-01-01 10:00:00.1 C | etcdmain: no port                              ; fatal; etcdmain: no port
        {"level":"warn","msg":"cut                                               ; ''   ; {"level":"warn","msg":"cut
        Started etcd.service.                                                    ; ''   ; Started etcd.service.
        """)
    void findsTheLevelAndTheMessageOrKeepsTheLine(String line, String level, String text) {
        assertThat(ShownMessage.of(line)).isEqualTo(new ShownMessage(level, text));
    }
}
