package dev.quorate.diagnosis.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.etcd.Member;
import dev.quorate.adapter.etcd.MemberList;
import dev.quorate.adapter.etcd.Readiness;
import dev.quorate.adapter.etcd.ResponseHeader;
import dev.quorate.diagnosis.reading.MemberReadings;
import dev.quorate.kernel.finding.Findings;
import dev.quorate.session.health.MemberState;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class MemberListCheckTest {
    @Test
    void advisesARestartOnlyIfTheListLacksAName() {
        List<Member> listed = List.of(new Member(0xd396, "etcd3", List.of(), List.of(), false));

        assertThat(MemberChecks.listRemedy("etcd1", Set.of("d396 (learner)"), listed))
                .contains("cluster restart");
        assertThat(MemberChecks.listRemedy("etcd1", Set.of("etcd3", "gone"), listed))
                .doesNotContain("restart")
                .endsWith("member replace etcd1");
    }

    @Test
    void comparesThePeerUrlsOfAllLists() {
        var findings = new Findings();

        MemberChecks.comparePeerUrls(
                member("a", "http://a:1"), List.of(listing("a", "http://a:1"), listing("b", "http://a:2")), findings);

        assertThat(findings.worstFirst()).singleElement().asString().contains("http://a:1 on a; http://a:2 on b");
    }

    private static MemberReadings listing(String name, String url) {
        var state =
                new MemberState(member(name, url), Optional.empty(), Optional.empty(), Optional.empty(), Duration.ZERO);
        var list = new MemberList(new ResponseHeader(1, 1, 1, 1), List.of(member("a", url)));
        return new MemberReadings(state, Optional.empty(), Optional.empty(), Optional.of(list), Readiness.UNKNOWN);
    }

    private static Member member(String name, String url) {
        return new Member(1, name, List.of(url), List.of(), false);
    }
}
