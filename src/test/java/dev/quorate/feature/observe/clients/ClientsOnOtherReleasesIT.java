package dev.quorate.feature.observe.clients;

import dev.quorate.testing.etcd.EtcdBinaries;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;

/** The releases differ in what they log about refused clients, and in their metrics. */
@Tag("long")
class ClientsOnOtherReleasesIT {

    @Nested
    class Etcd34 extends ClientsIT {
        @Override
        String version() {
            return EtcdBinaries.V3_4;
        }
    }

    @Nested
    class Etcd36 extends ClientsIT {
        @Override
        String version() {
            return EtcdBinaries.V3_6;
        }
    }

    @Nested
    class Etcd37 extends ClientsIT {
        @Override
        String version() {
            return EtcdBinaries.V3_7;
        }
    }
}
