package dev.quorate.change.step.host;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.remote.ShellScript;
import dev.quorate.cluster.firewall.Firewall;
import dev.quorate.cluster.firewall.FirewallRule;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.spec.FirewallSpec.Kind;
import dev.quorate.testing.FakeHost;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class FirewallStepsTest {

    private static final FirewallRule PEER = new FirewallRule("10.0.0.2", 2380);
    private static final FirewallRule EVERYONE = new FirewallRule("any", 2379);
    private static final String PEER_OF_FIREWALLD =
            "rule family=\"ipv4\" source address=\"10.0.0.2\" port port=\"2380\" protocol=\"tcp\" accept";

    private final FakeHost host = new FakeHost("etcd1")
            .answering("sh -c 'command -v \"$1\"' sh ufw", "/usr/sbin/ufw\n")
            .answering("sh -c 'command -v \"$1\"' sh firewall-cmd", "/usr/bin/firewall-cmd\n");

    @Test
    void rulesThatAreMissingAreAdded() throws Exception {
        Step step = new ConfigureFirewall(new Firewall(host, Kind.UFW, "10.0.0.1"), List.of(PEER, EVERYONE));
        String allow = "ufw allow from 10.0.0.2 to any port 2380 proto tcp";
        host.answering(
                        "ufw show added",
                        "Added user rules (see 'ufw status' for running firewall):\nufw allow 2379/tcp\n")
                .answering(allow, "Rule added\n");

        assertThat(step.inspect()).isEqualTo(StepState.needed("rules are missing", List.of(allow)));
        step.apply();

        assertThat(host.changes()).containsExactly("run " + allow);
    }

    @Test
    void aFirewallThatIsOffStaysOff() throws Exception {
        Step step = new ConfigureFirewall(new Firewall(host, Kind.UFW, "10.0.0.1"), List.of(EVERYONE));
        host.answering("ufw show added", "ufw allow 2379/tcp\n")
                .answering("env LC_ALL=C ufw status", "Status: inactive\n");

        assertThat(step.inspect())
                .isEqualTo(StepState.done(
                        "", List.of("ufw is turned off, so nothing is blocked. Allow SSH first, then turn it on")));
    }

    @Test
    void firewalldThatIsOnGetsEachRuleAtOnceAndForItsNextStartWithoutLoadingAnew() throws Exception {
        Step step = new ConfigureFirewall(new Firewall(host, Kind.FIREWALLD, "10.0.0.1"), List.of(PEER));
        inZone("")
                .answering("firewall-cmd --state", "running\n")
                .answering("firewall-cmd --permanent --list-rich-rules", "\n")
                .answering("firewall-cmd --list-rich-rules", "\n")
                .answering("firewall-cmd --permanent --add-rich-rule '" + PEER_OF_FIREWALLD + "'", "success\n")
                .answering("firewall-cmd --add-rich-rule '" + PEER_OF_FIREWALLD + "'", "success\n");

        step.apply();

        assertThat(host.changes())
                .containsExactly(
                        "run firewall-cmd --permanent --add-rich-rule '" + PEER_OF_FIREWALLD + "'",
                        "run firewall-cmd --add-rich-rule '" + PEER_OF_FIREWALLD + "'");
    }

    @Test
    void firewalldGetsItsRulesInTheZoneOfTheInterface() throws Exception {
        inZone("internal\n").answering("firewall-cmd --state", "running\n").answeringBeginning("firewall-cmd", "");

        new ConfigureFirewall(new Firewall(host, Kind.FIREWALLD, "10.0.0.1"), List.of(PEER)).apply();

        assertThat(host.changes()).hasSize(2).allMatch(command -> command.contains("--zone=internal"));
    }

    private FakeHost inZone(String zone) {
        for (String program : List.of("firewall-cmd", "firewall-offline-cmd")) {
            host.answering(
                    ShellScript.file("firewalld-zone", "")
                            .reads(program, "10.0.0.1")
                            .line(),
                    zone);
        }
        return host;
    }

    @Test
    void firewalldThatIsOffGetsItsRulesOnDisk() throws Exception {
        Step step = new ConfigureFirewall(new Firewall(host, Kind.FIREWALLD, "10.0.0.1"), List.of(PEER));
        inZone("")
                .answering("firewall-cmd --state", 252, "", "not running\n")
                .answering("firewall-offline-cmd --list-rich-rules", "\n");

        assertThat(step.inspect())
                .isEqualTo(StepState.needed(
                        "rules are missing",
                        List.of("firewall-offline-cmd --add-rich-rule '" + PEER_OF_FIREWALLD + "'")));
    }

    @Test
    void aFirewallThatIsNotThereIsTold() throws Exception {
        host.answering("sh -c 'command -v \"$1\"' sh firewall-cmd", 127, "", "");

        assertThat(new ConfigureFirewall(new Firewall(host, Kind.FIREWALLD, "10.0.0.1"), List.of()).inspect())
                .isEqualTo(StepState.blocked(
                        "firewalld is not installed",
                        "install it, or choose a different firewall in the cluster file"));
    }

    @Test
    void aRuleInAnotherSpellingIsNeitherAddedAgainNorDeleted() throws Exception {
        Firewall firewall = new Firewall(host, Kind.UFW, "10.0.0.1");
        host.answering(
                "ufw show added",
                "ufw allow from 10.0.0.2 to any port 2379:2380 proto tcp comment 'etcd'\nufw allow 2379/udp\n");

        assertThat(new ConfigureFirewall(firewall, List.of(PEER, EVERYONE)).inspect())
                .isEqualTo(StepState.needed("rules are missing", List.of("ufw allow 2379/tcp")));
        assertThat(new RemoveFirewallRules(firewall, List.of(PEER)).inspect())
                .isEqualTo(StepState.done(
                        "none",
                        List.of(
                                "port 2380 is still open to 10.0.0.2 because of a rule that Quorate did not create. Delete"
                                        + " the rule with ufw")));
    }

    @Test
    void aNetworkImpliesOnlyItsOwnAddressesOnTheSamePort() {
        List<FirewallRule> others = List.of(
                new FirewallRule("10.0.0.0/30", 2380),
                new FirewallRule("10.0.0.4", 2380),
                new FirewallRule("10.0.0.2", 2379),
                new FirewallRule("etcd2", 2380));

        assertThat(FirewallRule.withoutImplied(
                        Stream.concat(Stream.of(PEER), others.stream()).toList()))
                .isEqualTo(others);
    }

    @Test
    void onlyOurRulesAreTakenAway() throws Exception {
        Step step = new RemoveFirewallRules(new Firewall(host, Kind.UFW, "10.0.0.1"), List.of(PEER, EVERYONE));
        host.answering("ufw show added", "ufw allow 22/tcp\nufw allow 2379/tcp\n")
                .answering("ufw delete allow 2379/tcp", "Rule deleted\n");

        step.apply();

        assertThat(host.changes()).containsExactly("run ufw delete allow 2379/tcp");
    }
}
