package dev.quorate.testing.hosts;

import java.util.Arrays;
import java.util.List;

/**
 * What a command has cost, as counted by the hosts.
 *
 * @param commands sessions, and requests to the shells in them; without those that only renew the lock or probe a shell, which
 *     depend on the time
 * @param bytes that sshd has sent
 */
public record SshTraffic(long logins, long commands, long bytes) {

    /** Delays each request, so that the host is distant at any load. */
    private static final String COUNTER = """
            sub note { open my $log, '>>', '/run/traffic'; print $log "$ENV{SSH_CONNECTION}\\n"; close $log }
            note;
            if (open my $input, '-|') { open STDIN, '<&', $input; exec 'sh', '-c', $ENV{SSH_ORIGINAL_COMMAND} }
            close STDERR;
            $| = 1;
            while (sysread STDIN, $_, 1 << 20) {
                if (/; \\}\\n\\z/) { note unless / sh (true|renew [^;]*); \\}\\n\\z/; select undef, undef, undef, 0.03 }
                print;
            }
            """;

    private static final String BEGIN = """
            set -e
            printf %s "$0" >/run/traffic.pl
            install -m 666 /dev/null /run/traffic
            chmod 644 /run/traffic.pl
            echo 'ForceCommand exec perl /run/traffic.pl' >/etc/ssh/sshd_config.d/traffic.conf
            nft 'table inet traffic { chain sent { type filter hook output priority 0; tcp sport 22 counter; }; }'
            systemctl restart ssh
            """;

    private static final String END = """
            set -e
            sort -u /run/traffic | wc -l
            wc -l </run/traffic
            nft list table inet traffic | sed -n 's/.* bytes //p'
            nft delete table inet traffic
            rm /etc/ssh/sshd_config.d/traffic.conf
            systemctl restart ssh
            """;

    public static SshTraffic of(TestHosts hosts, List<String> names, Runnable command) {
        names.forEach(name -> hosts.run(name, "sh", "-c", BEGIN, COUNTER));
        command.run();
        long[] sums = new long[3];
        for (String name : names) {
            List<String> counted = hosts.run(name, "sh", "-c", END).lines().toList();
            Arrays.setAll(
                    sums,
                    index -> sums[index] + Long.parseLong(counted.get(index).strip()));
        }
        return new SshTraffic(sums[0], sums[1], sums[2]);
    }
}
