package dev.quorate.model.nodeconfig;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.testing.etcd.EtcdBinaries;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Our list of options against what the programs themselves say. */
class EtcdHelpIT {

    private static final Pattern FLAG = Pattern.compile("(?m)^ +--([a-z0-9-]+)");
    private static final Pattern GATE = Pattern.compile("(?m)^ +(\\w+)=true\\|false");

    @ParameterizedTest
    @ValueSource(strings = {"3.4.23", "3.5.16", "3.5.30", "3.6.16", "3.7.5"})
    void theListHasTheOptionsThatEtcdHas(String version) throws IOException {
        EtcdBinaries.require(version);
        EtcdVersion etcd = EtcdVersion.parse(version).orElseThrow();
        String help = answer(version, "--help");
        Set<String> listed = new TreeSet<>(Setting.all().stream()
                .filter(setting -> setting.knownTo(etcd))
                .map(Setting::flag)
                .toList());
        Set<String> helped = all(FLAG, help);

        List<String> differences = new ArrayList<>();
        for (String flag : symmetricDifference(listed, helped)) {
            boolean has = !answer(version, "--" + flag + "=", "--version").contains("not defined");
            if (has != listed.contains(flag)) {
                differences.add(flag + (has ? " is missing in the list" : " is not an option of it"));
            }
        }

        assertThat(helped).hasSizeGreaterThan(50);
        assertThat(differences).isEmpty();
        assertThat(Setting.table().gates(etcd)).hasSameElementsAs(all(GATE, help));
    }

    /** What only one of the two has: some flags are missing in the help, and one of 3.6 is still in that of 3.7. */
    private static Set<String> symmetricDifference(Set<String> left, Set<String> right) {
        Set<String> all = new TreeSet<>(left);
        all.addAll(right);
        all.removeIf(each -> left.contains(each) && right.contains(each));
        return all;
    }

    private static Set<String> all(Pattern pattern, String help) {
        return pattern.matcher(help)
                .results()
                .map(found -> found.group(1))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static String answer(String version, String... arguments) throws IOException {
        List<String> command =
                new ArrayList<>(List.of(EtcdBinaries.etcd(version).toString()));
        command.addAll(List.of(arguments));
        Process etcd = new ProcessBuilder(command).redirectErrorStream(true).start();
        try (InputStream output = etcd.getInputStream()) {
            return new String(output.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
