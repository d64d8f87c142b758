package dev.quorate.feature.admin.hosts;

/** The detailed help texts of the host commands. */
final class HostHelp {

    static final String FACTS = """
        Examples:
          host facts                                       # all members of the current cluster
          host facts --hosts root@10.0.0.1,root@10.0.0.2   # hosts that are not in a cluster file
          host facts --hosts bastion -w json               # a host from ~/.ssh/config""";

    static final String EXEC = """
        A single argument is passed to the host's shell as a command line. Several arguments are run as a program with its arguments; put -- before them if they include flags. Quorate asks for confirmation first, except for read-only commands such as cat, df or systemctl status. Identical output from several hosts is shown once. Ctrl-C stops the command on the hosts, including any processes that it started.

        With one host, the exit status is the exit status of the command. With several hosts, it is 0 only if the command succeeded on all of them.

        Examples:
          host exec uptime
          host exec --hosts etcd1 -- journalctl -u etcd -n 5
          host exec --sudo 'systemctl restart systemd-timesyncd' --yes""";

    static final String ON = """
        Short form of host exec --hosts. If the command has its own flags, quote the command or put -- before it.

        Examples:
          on all uptime
          on all --diff cat /etc/hosts
          on etcd1,etcd2 --rolling 'df -h /'""";

    static final String LOGS = """
        Times are in UTC, according to each host's clock. A terminal shows the level and the message of each entry; --full and pipes get etcd's own lines. The log of a static pod is read from the kubelet's files. If your user is not allowed to read those files or the journal, Quorate tries again with sudo on the hosts of members; for other hosts, and with -f, add --sudo. With -f, Quorate reconnects to a host that becomes unreachable, and continues after its last entry.

        Examples:
          host logs --since 10m
          host logs -f etcd1 etcd3
          host logs --explain --since 2h
          host logs --unit ssh -n 20 -w json""";

    static final String TRUST = """
        Shows the host key of every host before logging in, asks for confirmation once, and adds the unknown keys to known_hosts. A changed key is never accepted. Compare the fingerprints with the output of ssh-keygen -l -f /etc/ssh/ssh_host_ed25519_key.pub on the host's own console.

        Examples:
          host trust
          host trust --hosts root@10.0.0.1,root@10.0.0.2
          host trust --accept-new                          # in a script, on a network you trust""";

    static final String COPY_KEY = """
        Prompts once for the password, which is used for all hosts. Existing keys are kept. After copying the key, checks that each host accepts it, and shows the reason if a host does not.

        Examples:
          host copy-key --hosts root@10.0.0.1,root@10.0.0.2
          host copy-key --ssh-user admin --public-key ~/.ssh/etcd.pub""";

    private HostHelp() {}
}
