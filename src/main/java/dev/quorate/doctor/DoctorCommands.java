package dev.quorate.doctor;

import dev.quorate.command.CommandGroup;
import dev.quorate.command.CommandSpec;
import dev.quorate.command.Flag;
import dev.quorate.command.Invocation;
import dev.quorate.command.ValueTypes;
import dev.quorate.doctor.check.DoctorChecks;
import dev.quorate.doctor.reading.LivingCluster;
import dev.quorate.finding.FindingsView;
import dev.quorate.passphrase.SudoFlags;
import java.time.Duration;
import java.util.List;

/** The command {@code doctor}. */
public final class DoctorCommands implements CommandGroup {

    private static final Flag<Boolean> NO_HOSTS = Flag.bool("no-hosts", "leaves out the checks that need SSH");

    private static final Flag<Duration> PERIOD =
            Flag.value("period", ValueTypes.DURATION, Duration.ofSeconds(3), "how long to watch the members' metrics");

    private final Examination examination;

    DoctorCommands(Examination examination) {
        this.examination = examination;
    }

    @Override
    public List<CommandSpec> commands() {
        return List.of(CommandSpec.named("doctor", "Finds what is wrong with the cluster, and says what to do about it")
                .group("Health")
                .answeredByMembers()
                .details("""
                    Checks votes, member lists, data hashes, alarms, space, leases, certificates and known bugs of the \
                    versions in use, and applies etcd's Prometheus alert rules to the members' metrics. With a cluster \
                    file it also checks the hosts: connections between them, clocks, free disk space, differences from \
                    the file, a leftover force-new-cluster, and the age of snapshots. Changes nothing.

                    Members measure their network only every 30 s: to see a recent slowdown, use a longer period.

                    The worst comes first. The exit status is 1 if something must be fixed.

                      doctor
                      doctor --period 30s\
                    """)
                .flags(PERIOD, NO_HOSTS, SudoFlags.FILE, SudoFlags.ENVIRONMENT)
                .runs(this::examine));
    }

    private void examine(Invocation line) throws InterruptedException {
        LivingCluster cluster = examination.of(line.get(PERIOD), !line.get(NO_HOSTS));
        FindingsView view = new FindingsView(DoctorChecks.all().findings(cluster), "nothing wrong was found");
        line.print(view);
        view.requireNoBlocker();
    }
}
