package dev.quorate.change.clients;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.model.application.Application;
import dev.quorate.model.application.FoundApplication;
import dev.quorate.model.application.PatroniLockout;
import dev.quorate.model.application.PatroniMember;
import dev.quorate.model.nodeconfig.NodeSettings;
import dev.quorate.session.clients.ApplicationSurvey;
import dev.quorate.session.clients.SeenApplication;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PatroniNoticeTest {

    private static final PatroniLockout LOCKOUT = PatroniLockout.of(new EtcdVersion(3, 5, 30), NodeSettings.NONE);

    @Test
    void saysWhatIsUnknownOnlyIfTheMembersChange() {
        assertThat(List.of(ApplicationSurvey.unknown("permission denied"), patroni()))
                .allSatisfy(survey -> {
                    assertThat(PatroniNotice.lines(LOCKOUT, survey, true))
                            .singleElement()
                            .asString()
                            .contains("is unknown");
                    assertThat(PatroniNotice.lines(LOCKOUT, survey, false)).isEmpty();
                });
    }

    @Test
    void namesAnOldNodeAmongNewOnesWhateverTheRecordsSay() {
        ApplicationSurvey survey = patroni(new PatroniMember("pg1", "4.1.6"), new PatroniMember("pg2", "3.0.2"));

        assertThat(PatroniNotice.lines(LOCKOUT, survey, false))
                .singleElement()
                .asString()
                .contains("runs 3.0.2 on pg2,");
    }

    private static ApplicationSurvey patroni(PatroniMember... nodes) {
        var seen = new SeenApplication(
                new FoundApplication(Application.PATRONI, "/a/"), nodes.length, Duration.ZERO, false, List.of(nodes));
        return new ApplicationSurvey(List.of(seen), Optional.empty(), true);
    }
}
