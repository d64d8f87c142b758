package dev.quorate.session.health;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class MemberQuotasTest {

    @Test
    void readsTheQuotaFromMetrics() {
        String page = "# TYPE etcd_server_quota_backend_bytes gauge\netcd_server_quota_backend_bytes 1.6777216e+07\n";

        assertThat(MemberQuotas.in(Metrics.parse(page))).contains(16_777_216L);
        assertThat(MemberQuotas.in(Metrics.parse("etcd_server_quota_backend_bytes NaN\n")))
                .isEmpty();
        assertThat(MemberQuotas.in(Metrics.NONE)).isEmpty();
    }
}
