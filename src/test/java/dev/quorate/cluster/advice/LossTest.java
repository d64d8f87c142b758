package dev.quorate.cluster.advice;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LossTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            OTHER_MEMBERS  | UNAFFECTED           | writes that only the other members have are lost
            OTHER_MEMBERS  | LOST                 | writes that only the other members have are lost; all keys of the v2 API are lost
            OTHER_MEMBERS  | LOST_UNLESS_IN_PLACE | writes that only the other members have are lost; all keys of the v2 API are lost (to keep them, add --in-place etcd2)
            DAMAGED_FILES  | LOST_UNLESS_IN_PLACE | writes that exist only in damaged files are lost; all keys of the v2 API are lost
            AFTER_SNAPSHOT | LOST_UNLESS_IN_PLACE | writes made after the snapshot are lost; all keys of the v2 API are lost
            NONE           | LOST                 | all keys of the v2 API are lost
            """)
    void namesV2KeysAndOffersInPlaceOnlyWhereItWorks(Loss.Kind kind, Loss.V2 keys, String text) {
        Loss loss = Loss.of(kind).with(keys);

        assertThat(loss.text("etcd2")).isEqualTo(text);
        assertThat(loss.writes()).isTrue();
    }

    @Test
    void aRowOfAPlanDoesNotRepeatItsLabel() {
        Loss loss = Loss.of(Loss.Kind.OTHER_MEMBERS).with(Loss.V2.LOST_UNLESS_IN_PLACE);

        assertThat(loss.subject("etcd2"))
                .isEqualTo(
                        "writes that only the other members have; all keys of the v2 API (to keep them, add --in-place etcd2)");
    }
}
