package dev.quorate.feature.admin.cluster;

/** The detailed help of the cluster commands. */
final class ClusterHelp {

    static final String INIT = """
        At a terminal, prompts for the cluster name and the members if you do not specify them. Each member needs only a name and an address. The file lists the usual settings with their defaults, and you can change them in an editor.

        --like starts from an example: distro-package (the distribution's package and an environment file), shared-certs (environment variables, and certificates shared by all members), yaml-config (a YAML file, and certificates with the names of all members), six-members (elliptic-curve keys and a metrics port) or unit-flags (flags in the unit, and one server certificate for all members). The numbers 000 to 004 select them in this order. Without --member, the members of the example are used too.

        Examples:
          cluster init
          cluster init prod --member etcd1=10.0.0.1 --member etcd2=10.0.0.2 --member etcd3=10.0.0.3
          cluster init prod --like yaml-config --member etcd1=10.0.0.1@203.0.113.1 --ssh-user root --print""";

    static final String SHOW = """
        Examples:
          cluster show prod
          cluster show --file ./cluster.yaml --member etcd1   # the configuration file that etcd1 will get\
        """;

    static final String LINT = """
        First reports all errors, each with its line and column: unknown, missing or invalid settings, and settings that contradict each other. Then warns about bad practice: an even number of members, zones whose failure would cause a loss of quorum, names that do not resolve, addresses missing from certificates, tokens shared with other clusters, certificates inside the data directory, keys shared by members, and unmaintained versions of etcd.

        The exit status is 0 unless something must be fixed.

        Examples:
          cluster lint prod
          cluster lint --file ./cluster.yaml --no-resolve -w json""";

    /** The exit statuses of commands that inspect hosts. */
    private static final String STATUSES =
            "It is 2 if a host could not be inspected, for example because the host is down, its host"
                    + " key is wrong, or sudo is refused. This problem is reported first because it may cause"
                    + " the other errors. The exit status is 4 if a step is refused because something blocks it."
                    + " With -w json, each step has one of these states: \"done\", \"needed\", \"later\" (depends on"
                    + " another step), \"refused\" or \"could not look\".";

    static final String PLAN = """
        Inspects every host without changing anything. Shows the differences in each file and the commands that would run. Hosts that differ only in name and address are shown together, with the placeholders <name> and <address>. For new files, only the number of lines is shown. Use --full to show everything. The plan ends with a hash. Pass the hash to 'cluster up --approve' to run exactly this plan.

        The exit status is 0 if all hosts could be inspected and no step is blocked, even if there are changes to make. %s""".formatted(STATUSES);

    static final String UP = """
        Inspects the hosts, shows the plan, and asks for confirmation once. The plan runs in stages: it checks the hosts, issues certificates, installs etcd, writes the configuration and the units, starts all members together, and waits until they are healthy. New members then join one at a time. Finally, running members are restarted if their configuration, unit, etcd version or CA has changed. They are restarted one at a time, the leader last, and only while the other members have a quorum. If the command is interrupted, run it again to continue where it stopped. If the cluster is up to date, nothing changes.

        You can also change the addresses, ports and data directory of a running cluster in the cluster file. The members are then changed one at a time: the new address is registered with the cluster, the data is moved, and the member is restarted. To move a member to another host, use 'cluster migrate'. To rename a member, change its name and keep its address. The member is restarted and keeps its ID and its data.

        To turn TLS on for a running cluster, change configuration.tls.peers, configuration.tls.clients or both from none to another mode. The members are restarted twice for each port, and all hosts must be available. The command asks again before the members stop serving clients without TLS. TLS cannot be turned off in this way.

        With --option NAME=VALUE, the command also sets an etcd option for all members, such as quota-backend-bytes=8589934592. It edits the cluster file after etcd has accepted the value in a trial start. A dry run or a refused plan does not change the file.

        With --start-only, the command only starts the members that are stopped, with the files that they have. That also works while another change is unfinished, and without a quorum.

        With --member, the command works only on that member, so the others may be broken. The member gets the settings that were last applied; edits of the cluster file are not applied.

        If the cluster is already running, hosts that are unreachable or unsuitable are skipped, and the other hosts are updated. To create a cluster, all hosts must be available. The exit status is 0 if everything matches the cluster file, and 1 if a step failed. %s""".formatted(STATUSES);

    static final String GUARD = """
        If members lose their data, or if their disk is not mounted, they can start an empty cluster that has the old cluster ID. This command prevents that. It adds a systemd drop-in that refuses to start a member without data, sets initial-cluster-state to existing, and records the cluster ID and the member list on the hosts. No member is restarted.

        'cluster up' does the same, except for adopted clusters. The existing files of an adopted cluster are not changed. Only the drop-in and the record are added. For static pods, initial-cluster-state is set to existing in the manifests, and pods whose manifest changes are restarted one at a time.""";

    static final String DOWN = "Shows the plan and asks you to type the name of the cluster or member. Then stops the"
            + " members and removes their units, binaries and files, and the user that 'cluster up'"
            + " created. The data is moved aside to a directory that only root can read. The plan shows"
            + " this directory. Use --purge to delete the data instead. If you remove a single member, a"
            + " snapshot is saved and the member is removed from the cluster first. The hosts can be"
            + " reused afterwards. Unreachable hosts are skipped, so run the command again when they are"
            + " reachable.";

    static final String DRIFT = ("The exit status is 0 if there are no differences, and 1 if there are. This includes"
                    + " differences that 'cluster up' only warns about and does not change, such as a member"
                    + " that is not in the cluster file, a unit changed by systemctl edit, or an account with a"
                    + " different home directory. Other warnings, such as clocks that differ by a few seconds,"
                    + " do not affect the exit status. %s")
            .formatted(STATUSES);

    static final String IMPORT = """
        The format of the source is detected automatically. These sources are supported:

        Hetzner Cloud servers, as printed by hcloud server list or hcloud server describe, or as returned by the API. The private address is used for cluster traffic, and the public address for SSH.

        An Ansible inventory in YAML or INI format, or the output of ansible-inventory --list. Quorate reads ansible_host, ansible_user, ansible_port, private_ip, the jump host in ansible_ssh_common_args, and host ranges.

        Lines from /etc/hosts, or a table with NAME ADDRESS [HOST] on each line. If the table has a header, the columns can be in any order: name, address or private_ip, host or public_ip, zone, ssh_user, ssh_port. Other columns are ignored.

        The configuration files of the members: a systemd unit with its drop-ins, a file of ETCD_* variables, a YAML file, or a directory that contains one such file for each member. Units and certificates can be stored next to these files. Problems found in the files are reported. Static pod manifests, compose files and units that start containers can also be read, but members run by kubelet, docker or supervisord cannot be managed.

        Parts that are not recognised are reported and skipped. A file in any other format is refused. If the entry of any member is unusable, nothing is imported. An address can have a mask, as in 10.0.0.1/24. Files can be UTF-8 or UTF-16. A source is limited to 16 MiB and 500,000 lines, a table to 50,000 lines, an inventory to 50,000 hosts, a member's file to 1 MiB, and a directory to 5,000 files.

        Examples:
          cluster import prod --selector cluster=prod,etcd=true     # queries hcloud
          hcloud server list -o json | quorate cluster import prod -
          cluster import prod inventory.yml --group etcd --like six-members
          cluster import prod hosts.txt --print
          cluster import prod ~/tutorial/finished --etcd-version 3.5.16""";

    static final String EXPORT = """
        The format kubeadm prints the etcd.external section of a kubeadm configuration. The format environment prints ETCDCTL_* variables. The format aliases prints a bash file that defines etcdctl_cluster, etcdctl_node1 and so on. The format ansible prints an inventory. The format ssh-config prints Host blocks for ~/.ssh/config. All paths are absolute.

        The formats patroni and vault print the section of the application's configuration that connects it to the cluster. They contain the paths to which 'pki export --format files' has written the application's certificate, and no password or key.

        Examples:
          cluster export kubeadm prod
          cluster export aliases prod > ~/.bashrc.d/etcd-prod.sh
          cluster export ssh-config prod >> ~/.ssh/config
          cluster export patroni prod""";

    static final String ADOPT = """
        Gets the member list from the cluster that you are connected to, then inspects each host over SSH: the running etcd, the unit or wrapper script that starts it, and its configuration files, programs or packages, user, certificates and firewall rules. Nothing is changed on the hosts, and private keys are not read. The connection is saved as a context with the cluster's name.

        A member that differs from the others gets its own settings. If the cluster file cannot reproduce a member, the command reports this and sets 'managed: false' for the member. Quorate then never changes its unit or configuration.

        With --hosts, the command requires only SSH access to one host, so it also works if the cluster is down or other hosts are lost. If you have no client certificate, --copy-certificate copies a member's certificate and key. For kubeadm's static pods, kubeadm's health check certificate is copied even without that flag.

        If Quorate has changed the cluster from another machine, the hosts have a record. You then get the same cluster file, backups and unfinished operation, and with --hosts, a member's certificate if you have none. The name can be omitted. Later, --update brings your copy up to date, and keeps your edits.

        With --namespace, the command reads a StatefulSet with kubectl instead. It creates no pod, and also works if the cluster is down. The cluster file records the context of kubectl, so later commands use it even if the current context changes.

        Afterwards, run cluster drift to check that the file matches the hosts. To renew the certificates, import their CA with pki import.

        Examples:
          cluster adopt prod
          cluster adopt prod --host etcd1=203.0.113.1 --ssh-user root --unit etcd3
          cluster adopt prod --hosts 10.0.0.1 --cacert ca.crt --cert client.crt --key client.key
          cluster adopt prod --update
          cluster adopt prod --namespace milvus --helper-image registry.example.com/busybox:1.37""";

    static final String RESTART = """
        Restarts one member at a time, followers first. The leader transfers its leadership and is restarted last. Before each restart, Quorate checks that the other members have a quorum. If a restart would cause a loss of quorum, the command stops. After each restart, Quorate waits until the member has caught up and the leader has been stable for the time given by --soak. A member that is not running is started.

        If the command is interrupted, run it again within an hour. Members that were already restarted are skipped. See also 'cluster pause', 'cluster resume' and 'cluster abort'.

        Examples:
          cluster restart prod
          cluster restart prod --member etcd2 --soak 1m""";

    private ClusterHelp() {}
}
