package dev.quorate.diagnosis.settings;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.model.nodeconfig.ProcessSettings;
import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.etcd.EtcdHelp;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the list of defaults with real programs, none of which is started as a member. */
class SettingsOfHelpIT {

    @ParameterizedTest
    @ValueSource(strings = {EtcdBinaries.V3_4, EtcdBinaries.V3_5, EtcdBinaries.V3_6, EtcdBinaries.V3_7})
    void aDefaultThatIsWrittenOutIsNoDifference(String release) throws IOException {
        EtcdVersion version = EtcdVersion.parse(release).orElseThrow();
        List<String> flags = EtcdHelp.options(release).entrySet().stream()
                .filter(option -> option.getValue().matches("[\\w.-]+")
                        && !option.getValue().startsWith("math."))
                .map(option -> "--" + option.getKey() + "=" + option.getValue())
                .toList();

        var comparison =
                new SettingComparison(List.of(member("a", flags, version), member("b", List.of(), version)), Map.of());

        assertThat(comparison.members().getFirst().entries()).hasSizeGreaterThan(40);
        assertThat(comparison.findings()).isEmpty();
    }

    private static ObservedSettings member(String name, List<String> flags, EtcdVersion version) {
        return new ObservedSettings(
                name,
                version,
                new ProcessSettings(flags, Map.of(), version).entries(),
                ObservedSettings.Coverage.OPTIONS,
                "");
    }
}
