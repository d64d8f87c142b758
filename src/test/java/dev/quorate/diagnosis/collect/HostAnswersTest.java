package dev.quorate.diagnosis.collect;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.hosts.HostReply;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.MemberSettings.State;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.testing.FakeHost;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class HostAnswersTest {

    private static final Duration TIMEOUT = Duration.ofMillis(200);

    @Test
    @Timeout(20)
    void hostsThatAreOffCostTheTimeOfOne() throws Exception {
        CountDownLatch never = new CountDownLatch(1);
        List<NodeSpec> members = IntStream.rangeClosed(1, 5)
                .mapToObj(number -> NodeSpec.of("etcd" + number, "10.0.0." + number))
                .toList();
        ClusterSpec spec = ClusterSpec.of("prod", members);
        List<NodeLayout> layouts = members.stream()
                .map(member -> new NodeLayout(spec, member, new FakeHost(member.name()), State.NEW, true))
                .toList();

        try (HostAnswers<String> asked = HostAnswers.ask(layouts, Clock.systemUTC(), layout -> {
            switch (layout.member().name()) {
                case "etcd2", "etcd4" -> never.await();
                case "etcd5" -> throw OperatorException.of(ExitCode.BAD_CONNECTION, "connection refused");
                default -> {
                    return "here";
                }
            }
            return "late";
        })) {
            Map<String, HostReply<String>> answers = asked.within(TIMEOUT);

            assertThat(answers.get("etcd1").value()).hasValue("here");
            assertThat(answers.get("etcd2").problem()).isEqualTo("no response within 0.2 s");
            assertThat(answers.get("etcd4").problem()).isEqualTo("no response within 0.2 s");
            assertThat(answers.get("etcd5").problem()).isEqualTo("connection refused");
            assertThat(Duration.between(asked.begun(), Clock.systemUTC().instant()))
                    .isLessThan(TIMEOUT.multipliedBy(2).plus(Duration.ofSeconds(5)));
        }
    }
}
