package dev.quorate.feature.admin.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.etcd.Alarm;
import dev.quorate.adapter.etcd.AlarmList;
import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EndpointStatus;
import dev.quorate.adapter.etcd.EndpointStatus.DowngradeInfo;
import dev.quorate.adapter.etcd.EndpointStatus.Storage;
import dev.quorate.adapter.etcd.HashKv;
import dev.quorate.adapter.etcd.Maintenance.DowngradeAction;
import dev.quorate.adapter.etcd.Maintenance.Downgraded;
import dev.quorate.adapter.etcd.ResponseHeader;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.kernel.output.Compat;
import dev.quorate.kernel.output.OutputFormat;
import dev.quorate.kernel.output.Surface;
import dev.quorate.kernel.output.View;
import dev.quorate.kernel.output.ViewWriter;
import dev.quorate.session.Reply;
import dev.quorate.testing.ViewGolden;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The simple, json and fields files have the shapes of etcdctl 3.5.30. */
class MaintenanceViewsTest {

    private static final long ID = 0xf4a457008d1441f2L;
    private static final Endpoint FIRST = new Endpoint("127.0.0.1:2379");
    private static final Endpoint SECOND = new Endpoint("https://127.0.0.2:2379");
    private static final Duration TOOK = Duration.ofNanos(3_004_749);
    private static final ResponseHeader HEADER = new ResponseHeader(5885719011582526788L, ID, 4, 2);
    private static final EndpointStatus LEADER =
            new EndpointStatus(HEADER, "3.5.30", 20480, 16384, ID, 56, 2, 55, false, List.of());
    private static final EndpointStatus LEARNER = new EndpointStatus(
            new ResponseHeader(5885719011582526788L, 7, 4, 2),
            "3.5.30",
            2_147_483_648L,
            0,
            ID,
            56,
            2,
            56,
            true,
            List.of("memberID:7 alarm:NOSPACE ", "etcdserver: no leader"));

    /** As etcd 3.7 answers on the way down to 3.6. */
    private static final EndpointStatus DOWNGRADING = new EndpointStatus(
            HEADER,
            "3.7.3",
            20480,
            15000,
            ID,
            56,
            2,
            55,
            false,
            List.of(),
            new Storage("3.7.0", 2_147_483_648L, Optional.of(new DowngradeInfo(true, "3.6.0"))));

    private static final EndpointStatusView OF_3_7 =
            new EndpointStatusView(List.of(answered(FIRST, DOWNGRADING)), Compat.AUTO);
    private static final EndpointStatusView MIXED =
            new EndpointStatusView(List.of(answered(FIRST, DOWNGRADING), answered(SECOND, LEARNER)), Compat.AUTO);
    private static final HashKvView HASH_OF_3_7 =
            new HashKvView(List.of(answered(FIRST, new HashKv(HEADER, -2, -1, 4))), Compat.AUTO);

    enum Case {
        STATUS_STORAGE(OF_3_7),
        STATUS_STORAGE_MIXED(MIXED),
        HASH_REVISION(HASH_OF_3_7),
        STATUS(new EndpointStatusView(List.of(answered(FIRST, LEADER), answered(SECOND, LEARNER)), Compat.AUTO)),
        STATUS_PARTIAL(new EndpointStatusView(List.of(failed(SECOND), answered(FIRST, LEADER)), Compat.AUTO)),
        STATUS_NOTHING(new EndpointStatusView(List.of(failed(SECOND)), Compat.AUTO)),
        HASH(new HashKvView(List.of(answered(FIRST, new HashKv(HEADER, -2, -1, 0)), failed(SECOND)), Compat.AUTO)),
        HEALTH(new EndpointHealthView(
                List.of(
                        new EndpointHealth(FIRST, TOOK, ""),
                        new EndpointHealth(SECOND, Duration.ofMillis(5001), "Active Alarm(s): NOSPACE ")),
                Compat.AUTO)),
        ALARMS(AlarmsView.raised(new AlarmList(HEADER, List.of(new Alarm(ID, Alarm.Type.NOSPACE))))),
        ALARMS_NONE(AlarmsView.raised(new AlarmList(HEADER, List.of()))),
        ALARMS_DISARMED(AlarmsView.disarmed(new AlarmList(HEADER, List.of(new Alarm(ID, Alarm.Type.CORRUPT))))),
        ALARMS_DISARMED_NONE(AlarmsView.disarmed(new AlarmList(HEADER, List.of()))),
        DOWNGRADE_VALIDATED(new DowngradeView(DowngradeAction.VALIDATE, new Downgraded(HEADER, "3.5.0")));

        private final View view;

        Case(View view) {
            this.view = view;
        }
    }

    @ParameterizedTest
    @EnumSource
    void writesEveryFormat(Case one) {
        ViewGolden.of(MaintenanceViewsTest.class).check(one.name(), one.view);
    }

    @Test
    void writesTheColumnsOfThePinnedRelease() {
        assertThat(written(OF_3_7, OutputFormat.SIMPLE, Compat.V3_5))
                .isEqualTo("127.0.0.1:2379, f4a457008d1441f2, 3.7.3, 20 kB, true, false, 2, 56, 55, \n");
        assertThat(written(MIXED, OutputFormat.SIMPLE, Compat.V3_6))
                .isEqualTo("127.0.0.1:2379, f4a457008d1441f2, 3.7.3, 3.7.0, 20 kB, 15 kB, 27%, 2.1 GB,"
                        + " true, false, 2, 56, 55, , 3.6.0, true\n"
                        + "https://127.0.0.2:2379, 7, 3.5.30, , 2.1 GB, 0 B, 100%, 0 B,"
                        + " false, true, 2, 56, 56, memberID:7 alarm:NOSPACE , etcdserver: no leader, , false\n");
        assertThat(written(HASH_OF_3_7, OutputFormat.SIMPLE, Compat.V3_5)).isEqualTo("127.0.0.1:2379, 4294967294\n");
    }

    @Test
    void writesNoAnswersAsThePinnedReleaseDoes() {
        EndpointStatusView nothing = new EndpointStatusView(List.of(failed(SECOND)), Compat.AUTO);

        assertThat(written(nothing, OutputFormat.JSON, Compat.V3_5)).isEqualTo("[]\n");
        assertThat(written(nothing, OutputFormat.JSON, Compat.V3_6)).isEqualTo("null\n");
    }

    private static String written(View view, OutputFormat format, Compat compat) {
        var out = new ByteArrayOutputStream();
        new ViewWriter(out, Surface.PIPE, compat, false).write(view, format);
        return out.toString(StandardCharsets.UTF_8);
    }

    private static <T> Reply<T> answered(Endpoint endpoint, T answer) {
        return new Reply.Answered<>(endpoint, TOOK, answer);
    }

    private static <T> Reply<T> failed(Endpoint endpoint) {
        return new Reply.Failed<>(endpoint, TOOK, Failure.of(ExitCode.BAD_CONNECTION, "nothing listens there"));
    }
}
