# Completion of quorate for fish, made by "quorate completion fish". Commands, flags and choices are in here; names of the
# cluster's keys, members and the like are asked of the program, which answers within a second or not at all.

function __quorate_at # what may stand at a place among the command words
    set -g __quorate_words
    set -g __quorate_also
    set -g __quorate_flags
    set -g __quorate_kinds
    switch "$argv[1]"
        case ''
            set -a __quorate_words connect\t'Connects to a cluster and checks that it responds' use\t'Switches to a saved context and makes it the default for new consoles' context\t'list, current, show, explain, save, delete' whoami\t'Shows the user, roles and client certificate of the session' protect\t'Protects a context: changes require confirmation, and changes from scripts are refused' unprotect\t'Removes the protection of a context' unlock\t'Allows this console to change a protected context for a limited time' set\t'Changes a setting until the console exits' unset\t'Resets a setting that was changed with set' get\t'Gets a key or a range of keys' put\t'Puts a key into the store' del\t'Deletes a key or a range of keys' txn\t'Runs requests as one transaction' compaction\t'Compacts the history up to a revision' edit\t'Changes the value of a key in an editor' kv\t'history, diff, revert, export, import' watch\t'Watches keys and prints every change' lease\t'grant, revoke, timetolive, list, keep-alive' lock\t'Holds a lock until you interrupt it, or while a command runs' elect\t'Campaigns in an election and leads until interrupted, or shows the leader' kube\t'ls, get, masterleases, restore, restart' member\t'list, add, remove, update, promote, replace' move-leader\t'Transfers leadership to another member' auth\t'enable, disable, status' user\t'add, delete, get, list, passwd, grant-role, revoke-role' role\t'add, delete, get, list, grant-permission, revoke-permission' access\tcan cluster\t'init, list, show, lint, import, export, adopt, plan, up, drift, restart, guard, down, pause, resume, abort, old-data, grow, shrink, migrate, upgrade, downgrade' quorum\ttable status\t'Shows every member of the cluster, and whether the cluster has quorum' doctor\t'Checks the cluster for problems and suggests how to fix them' top\t'Shows a live view of the members' clients\t'Shows the applications and clients that use the cluster' endpoint\t'status, health, hashkv' alarm\t'list, disarm' downgrade\t'validate, enable, cancel' check\t'perf, datascale' make-mirror\t'Copies keys to another cluster and keeps them up to date' snapshot\t'save, status, verify, restore, follow, hashkv, drill, inspect, ls, get, diff, put-back, list, copy, prune, schedule' recover\t'Diagnoses a broken cluster, and shows how to repair it' runbook\t'Explains a type of failure and how to repair it' tree\t'Shows the keys below a prefix as a tree, with their number and size' defrag\t'Defragments databases, which returns free space to the file system' space\t'Shows how full the databases are, and what fills them' pki\t'init, unlock, lock, revoke, crl, issue, request, renew, import, export, list, expiring, show, verify, lint, rotate-ca' host\t'facts, exec, logs, trust, copy-key' on\t'Runs a command on all hosts, or on the specified hosts' audit\t'show, verify' sandbox\t'up, down, status, start, stop, kill, pause, resume' drill\t'list, start, check, end' history\t'Lists the commands that you have typed for this cluster' help\t'Shows help for a command or a topic, or searches the help' options\t'Lists the options that all commands accept' version\t'Prints the compatible etcdctl version and the API version' clear\t'Clears the screen' jobs\t'Lists the background jobs and their progress' fg\t'Shows the output of a job and lets you answer its questions' stop\t'Stops a job, as Ctrl-C stops a command' completion\t'Prints a completion script for a shell' wait\t'Waits until a condition is true, and fails after a timeout' assert\t'Fails if a condition is false, which stops a script' record\t'start, stop' every\t'Runs a command repeatedly and highlights changes' explain\t'Shows what a command would do, without doing it' export-as\t'Converts a command to an etcdctl command, a bash script or an Ansible playbook' run\t'Runs the commands in a script file' exit\t'Exits the console or the script'
            set -a __quorate_also compact
            set -a __quorate_flags --command\t'runs these commands, separated by ; or newlines' --set\t'sets the variable $name; can be repeated' --keep-going\t'continues after a command fails' --echo\t'prints each command before running it' --version\t'prints the version of Quorate'
            set -a __quorate_kinds '--command=' '-c=' '--set='
        case connect
            set -a __quorate_flags --save\t'saves the connection as a context with this name; the first saved context becomes the default for new consoles' --force\t'replaces a protected or managed context even if it belongs to another cluster' --namespace\t'the Kubernetes namespace in which etcd runs as a StatefulSet' --kube-context\t'with --namespace: the context of kubectl (default: its current context)' --kubeconfig\t'with --namespace: the kubeconfig file (default: that of kubectl)' --statefulset\t'with --namespace: the StatefulSet, if several run etcd'
            set -a __quorate_kinds '--save=' '--namespace=' '--kube-context=' '--kubeconfig=file' '--statefulset=' '*=live'
        case use
            set -a __quorate_flags --none\t'uses no context, only the settings from the environment'
            set -a __quorate_kinds '1=live'
        case context
            set -a __quorate_words list\t'Lists the saved contexts' current\t'Shows the name of the current context' show\t'Shows the settings of a saved context' explain\t'Shows every setting in effect and where it comes from' save\t'Saves the current connection as a context' delete\t'Deletes a saved context; its history, PKI and cluster file are kept'
        case 'context list'
        case 'context current'
        case 'context show'
            set -a __quorate_kinds '1=live'
        case 'context explain'
        case 'context save'
            set -a __quorate_flags --force\t'replaces a protected or managed context even if it belongs to another cluster'
            set -a __quorate_kinds '1='
        case 'context delete'
            set -a __quorate_kinds '1=live'
        case whoami
        case protect
            set -a __quorate_kinds '1=live'
        case unprotect
            set -a __quorate_kinds '1=live'
        case unlock
            set -a __quorate_kinds '1=' '*='
        case set
            set -a __quorate_kinds '1=:endpoints cacert cert key discovery-srv discovery-srv-name insecure-discovery insecure-transport insecure-skip-tls-verify user password-file dial-timeout command-timeout keepalive-time keepalive-timeout max-request-bytes max-recv-bytes write-out compat hex expand debug history-values secret-words pager timing tunnel full yes dry-run' '2='
        case unset
            set -a __quorate_kinds '1=:endpoints cacert cert key discovery-srv discovery-srv-name insecure-discovery insecure-transport insecure-skip-tls-verify user password-file dial-timeout command-timeout keepalive-time keepalive-timeout max-request-bytes max-recv-bytes write-out compat hex expand debug history-values secret-words pager timing tunnel full yes dry-run'
        case get
            set -a __quorate_flags --prefix\t'get all keys that begin with the key' --from-key\t'get all keys that are greater than or equal to the key, in byte order' --search\t'get only the keys whose name or value contains this text, ignoring case; the key is used as a prefix' --keys-only\t'get the keys without their values' --count-only\t'get only the number of keys' --print-value-only\t'write values without their keys, in the simple format' --limit\t'maximum number of results (0: all)' --rev\t'the revision to read; 0 means the current revision' --sort-by\t'the field to sort the results by' --order\t'sort order (default ASCEND)' --consistency\t'l: linearizable (confirmed by a quorum); s: serializable (read from one member, and possibly stale)' --fail-missing\t'set the exit status to 7 if no key is found' --min-create-rev\t'only keys created at this revision or later' --max-create-rev\t'only keys created at this revision or earlier' --min-mod-rev\t'only keys last changed at this revision or later' --max-mod-rev\t'only keys last changed at this revision or earlier' --stream\t'read through a stream, as etcdctl 3.7 does; the output is the same'
            set -a __quorate_kinds '--search=' '--limit=' '--rev=' '--sort-by=:KEY VERSION CREATE MODIFY VALUE' '--order=:ASCEND DESCEND' '--consistency=:l s' '--min-create-rev=' '--max-create-rev=' '--min-mod-rev=' '--max-mod-rev=' '1=live' '2=live'
        case put
            set -a __quorate_flags --from-file\t'read the value from this file' --lease\t'lease ID (hexadecimal) to attach to the key' --ttl\t'time to live, in seconds or as a duration such as 10m: grants a lease for the key' --prev-kv\t'return the previous key-value pair' --ignore-value\t'keep the key\'s current value' --ignore-lease\t'keep the key\'s current lease'
            set -a __quorate_kinds '--from-file=file' '--lease=live' '--ttl=' '1=live' '2='
        case del
            set -a __quorate_flags --prefix\t'delete all keys that begin with the key' --from-key\t'delete all keys that are greater than or equal to the key, in byte order' --range\t'delete the range from the key to the range end' --prev-kv\t'return the deleted key-value pairs' --undo-file\t'save a copy of the deleted keys on this machine; =false disables the copy'
            set -a __quorate_kinds '1=live' '2=live'
        case txn
            set -a __quorate_flags --interactive\t'print a heading before each section is read' --compare\t'a comparison: \'mod("KEY") = "0"\'; can be repeated' --then\t'a get, put or del to run if all comparisons are true; can be repeated' --else\t'a get, put or del to run otherwise; can be repeated'
            set -a __quorate_kinds '--compare=' '--then=' '--else='
        case compaction
            set -a __quorate_flags --keep\t'the number of newest revisions to keep' --older\t'remove the history that is older than this, such as 1h' --physical\t'wait until the old revisions have been removed from the database'
            set -a __quorate_kinds '--keep=' '--older=' '1=live'
        case edit
            set -a __quorate_kinds '1=live'
        case kv
            set -a __quorate_words history\t'Shows every version of a key that etcd still has' diff\t'Shows how keys differ between two revisions, or between a revision and the current data' revert\t'Restores keys to their values at an earlier revision or time' export\t'Writes the keys with a prefix to a JSON or YAML file' import\t'Writes the keys of a JSON or YAML file to the cluster'
        case 'kv history'
            set -a __quorate_flags --prefix\t'list the changes and deletions of all keys that begin with the key' --limit\t'maximum number of versions to show, starting with the newest'
            set -a __quorate_kinds '--limit=' '1=live'
        case 'kv diff'
            set -a __quorate_flags --rev\t'one revision to compare with the current data, or two revisions to compare with each other' --at\t'a time instead of --rev, such as 10:42 or \'20m ago\'; specify it twice to compare two times'
            set -a __quorate_kinds '--rev=live' '--at=' '*=live'
        case 'kv revert'
            set -a __quorate_flags --prefix\t'revert all keys that begin with the key' --rev\t'the revision whose values are restored' --at\t'a time to use instead of --rev: 10:42, \'2026-03-01 10:42 UTC\' or \'20m ago\'' --last\t'undo the last command that wrote to the cluster from this machine' --undo-file\t'restore the keys from an undo file that del saved' --permanent\t'also write the keys whose leases no longer exist, as keys that never expire'
            set -a __quorate_kinds '--rev=live' '--at=' '--undo-file=file' '1=live'
        case 'kv export'
            set -a __quorate_kinds '1=live' '2=file'
        case 'kv import'
            set -a __quorate_flags --prefix\t'refuse the file if one of its keys does not have this prefix' --delete\t'also delete the keys with the --prefix that are not in the file' --permanent\t'also write the keys whose leases no longer exist, as keys that never expire'
            set -a __quorate_kinds '--prefix=live' '1=file'
        case watch
            set -a __quorate_flags --interactive\t'read watches line by line' --prefix\t'watch all keys that begin with the key' --rev\t'revision to start from (0 means the current revision)' --prev-kv\t'also show the previous value' --progress-notify\t'report the revision periodically when there are no changes' --background\t'runs the command as a background job, like & at the end of the command'
            set -a __quorate_kinds '--rev=' '*=live'
        case lease
            set -a __quorate_words grant\t'Creates a lease' revoke\t'Revokes a lease and deletes the keys that are attached to it' timetolive\t'Shows the remaining time of a lease' list\t'Lists the leases' keep-alive\t'Renews a lease until interrupted'
        case 'lease grant'
            set -a __quorate_kinds '1='
        case 'lease revoke'
            set -a __quorate_kinds '1=live'
        case 'lease timetolive'
            set -a __quorate_flags --keys\t'show the keys that are attached to the lease'
            set -a __quorate_kinds '1=live'
        case 'lease list'
        case 'lease keep-alive'
            set -a __quorate_flags --once\t'renew the lease once and exit'
            set -a __quorate_kinds '1=live'
        case lock
            set -a __quorate_flags --ttl\t'seconds until the lock is released if the console crashes'
            set -a __quorate_kinds '--ttl=' '1=live' '*='
        case elect
            set -a __quorate_flags --listen\t'only show the leader'
            set -a __quorate_kinds '1=live' '2='
        case kube
            set -a __quorate_words ls\t'Lists the Kubernetes resources with their sizes, or the objects of one resource' get\t'Shows a Kubernetes object as YAML' masterleases\t'Lists the registered API servers and finds stale ones' restore\t'Restores a deleted Kubernetes namespace or object' restart\t'Restarts the Kubernetes API servers, one at a time'
        case 'kube ls'
            set -a __quorate_flags --namespace\t'namespace of the objects' --rev\t'the revision to read; 0 means the current revision' --snapshot\t'read this snapshot or continuous backup instead of the cluster' --etcd-prefix\t'the API server\'s --etcd-prefix'
            set -a __quorate_kinds '--namespace=live' '-n=live' '--rev=live' '--snapshot=live' '--etcd-prefix=live' '1=live'
        case 'kube get'
            set -a __quorate_flags --namespace\t'namespace of the objects' --output\t'format, as in kubectl (default yaml)' --show-secrets\t'show the data and annotations of a secret' --show-managed-fields\t'show metadata.managedFields' --rev\t'the revision to read; 0 means the current revision' --snapshot\t'read this snapshot or continuous backup instead of the cluster' --etcd-prefix\t'the API server\'s --etcd-prefix'
            set -a __quorate_kinds '--namespace=live' '-n=live' '--output=:yaml json' '-o=:yaml json' '--rev=live' '--snapshot=live' '--etcd-prefix=live' '1=live' '2=live'
        case 'kube masterleases'
            set -a __quorate_flags --etcd-prefix\t'the API server\'s --etcd-prefix'
            set -a __quorate_kinds '--etcd-prefix=live'
        case 'kube restore'
            set -a __quorate_flags --namespace\t'namespace of the objects' --rev\t'the revision to restore from (default: the last revision before the deletion)' --at\t'a time to use instead of --rev: 10:42, \'2026-03-01 10:42 UTC\' or \'20m ago\'' --snapshot\t'the snapshot or continuous backup to restore from' --overwrite\t'also replace existing objects that have changed' --controllers-restarted\t'confirm that every kube-controller-manager was restarted or stopped after the deletion' --etcd-prefix\t'the API server\'s --etcd-prefix' --sudo-password-file\t'read the sudo password for the hosts from the first line of this file' --sudo-password-env\t'read the sudo password for the hosts from this environment variable'
            set -a __quorate_kinds '--namespace=live' '-n=live' '--rev=live' '--at=' '--snapshot=live' '--etcd-prefix=live' '--sudo-password-file=file' '--sudo-password-env=' '1=live' '2=live'
        case 'kube restart'
            set -a __quorate_flags --file\t'cluster file to use instead of the file saved under the cluster\'s name' --sudo-password-file\t'read the sudo password for the hosts from the first line of this file' --sudo-password-env\t'read the sudo password for the hosts from this environment variable' --approve\t'runs without confirmation, but only if the plan matches this hash from --dry-run'
            set -a __quorate_kinds '--file=file' '--sudo-password-file=file' '--sudo-password-env=' '--approve=' '1=live'
        case member
            set -a __quorate_words list\t'Lists the members of the cluster' add\t'Adds a member, which counts toward the quorum even before it has started' remove\t'Removes a member permanently' update\t'Changes the peer URLs of a member' promote\t'Promotes a learner to a voting member' replace\t'Replaces a member whose disk or host is lost'
        case 'member list'
            set -a __quorate_flags --consistency\t'linearizable (l), or serializable (s), which works without a quorum'
            set -a __quorate_kinds '--consistency=:l s'
        case 'member add'
            set -a __quorate_flags --peer-urls\t'comma-separated peer URLs of the member' --learner\t'adds the member as a learner, which does not vote until it is promoted'
            set -a __quorate_kinds '--peer-urls=' '1='
        case 'member remove'
            set -a __quorate_kinds '1=live'
        case 'member update'
            set -a __quorate_flags --peer-urls\t'comma-separated peer URLs of the member'
            set -a __quorate_kinds '--peer-urls=' '1=live'
        case 'member promote'
            set -a __quorate_kinds '1=live'
        case 'member replace'
            set -a __quorate_flags --file\t'cluster file to use instead of the file saved under the cluster\'s name' --sudo-password-file\t'read the sudo password for the hosts from the first line of this file' --sudo-password-env\t'read the sudo password for the hosts from this environment variable' --approve\t'runs without confirmation, but only if the plan matches this hash from --dry-run' --host\t'address of the new host (default: the same host)' --park\t'moves aside existing data of a different etcd in a member\'s data directory' --passphrase-file\t'read the passphrase from the first line of this file' --passphrase-env\t'read the passphrase from this environment variable'
            set -a __quorate_kinds '--file=file' '--sudo-password-file=file' '--sudo-password-env=' '--approve=' '--host=' '--passphrase-file=file' '--passphrase-env=' '1=live' '2=live'
        case move-leader
            set -a __quorate_kinds '1=live'
        case auth
            set -a __quorate_words enable\t'Enables authentication: every client must log in' disable\t'Disables authentication: clients do not have to log in' status\t'Shows whether authentication is enabled (etcd 3.5 and newer)'
        case 'auth enable'
            set -a __quorate_flags --confirm-within\t'at a terminal, how long to wait for confirmation before authentication is disabled again' --verify-login\t'in a script, enables authentication only if the current user can log in and has the role root'
            set -a __quorate_kinds '--confirm-within='
        case 'auth disable'
        case 'auth status'
        case user
            set -a __quorate_words add\t'Adds a user' delete\t'Deletes a user' get\t'Shows the roles of a user' list\t'Lists the users' passwd\t'Changes the password of a user' grant-role\t'Grants a role to a user' revoke-role\t'Revokes a role from a user'
        case 'user add'
            set -a __quorate_flags --interactive\t'prompts for the password twice; with =false, reads one line from standard input' --new-user-password\t'the password; it is visible to anyone who can see the command' --no-password\t'creates the user without a password; the user logs in with a certificate whose common name is the user name'
            set -a __quorate_kinds '--new-user-password=' '1='
        case 'user delete'
            set -a __quorate_kinds '1=live'
        case 'user get'
            set -a __quorate_flags --detail\t'also show the permissions of each role'
            set -a __quorate_kinds '1=live'
        case 'user list'
        case 'user passwd'
            set -a __quorate_flags --interactive\t'prompts for the password twice; with =false, reads one line from standard input' --new-user-password\t'the password; it is visible to anyone who can see the command'
            set -a __quorate_kinds '--new-user-password=' '1=live'
        case 'user grant-role'
            set -a __quorate_kinds '1=live' '2=live'
        case 'user revoke-role'
            set -a __quorate_kinds '1=live' '2=live'
        case role
            set -a __quorate_words add\t'Adds a role without permissions' delete\t'Deletes a role' get\t'Shows the permissions of a role' list\t'Lists the roles' grant-permission\t'Grants a role permission to read or write keys' revoke-permission\t'Revokes a permission from a role'
        case 'role add'
            set -a __quorate_kinds '1='
        case 'role delete'
            set -a __quorate_kinds '1=live'
        case 'role get'
            set -a __quorate_kinds '1=live'
        case 'role list'
        case 'role grant-permission'
            set -a __quorate_flags --prefix\t'grants all keys that begin with the key' --from-key\t'grants all keys that are greater than or equal to the key, in byte order'
            set -a __quorate_kinds '1=live' '2=:read write readwrite' '3=live' '4=live'
        case 'role revoke-permission'
            set -a __quorate_flags --prefix\t'revokes all keys that begin with the key' --from-key\t'revokes all keys that are greater than or equal to the key, in byte order'
            set -a __quorate_kinds '1=live' '2=live' '3=live'
        case access
            set -a __quorate_words can\t'Checks whether a user may read or write keys, and shows which role allows it'
        case 'access can'
            set -a __quorate_flags --prefix\t'checks all keys that begin with the key' --from-key\t'checks all keys that are greater than or equal to the key, in byte order'
            set -a __quorate_kinds '1=live' '2=:read write' '3=live' '4=live'
        case cluster
            set -a __quorate_words init\t'Creates a cluster file with the usual settings and their defaults' list\t'Lists the clusters that have a cluster file' show\t'Shows the members and settings in a cluster file' lint\t'Checks a cluster file for errors and bad practice' import\t'Creates a cluster file from an inventory or from the members\' configuration files' export\t'Exports a cluster\'s settings for Patroni, Vault, kubeadm, Ansible, ssh or a shell' adopt\t'Creates a cluster file from a running cluster' plan\t'Shows the changes that \'cluster up\' would make' up\t'Builds the cluster on its hosts, or repairs what is missing' drift\t'Shows where the hosts differ from the cluster file' restart\t'Restarts members one at a time while the cluster stays available' guard\t'Prevents members from starting without their data' down\t'Removes a cluster, or one member, from its hosts' pause\t'Pauses a rolling change before the next member' resume\t'Continues a rolling change that was paused or interrupted' abort\t'Aborts a rolling change before the next member' old-data\t'Lists or deletes the old data that repairs have moved aside' grow\t'Adds one or more members on new hosts' shrink\t'Removes a member from the cluster, from its host and from the cluster file' migrate\t'Moves members to new hosts, one at a time' upgrade\t'Upgrades a cluster to a newer version of etcd, one member at a time' downgrade\t'Downgrades a cluster to an older version of etcd, one member at a time'
        case 'cluster init'
            set -a __quorate_flags --member\t'a member; add @HOST if SSH must connect to a different host than the address' --like\t'starts from the settings of an example: distro-package, shared-certs, yaml-config, six-members, unit-flags' --etcd-version\t'version of etcd to run' --ssh-user\t'user name for SSH logins to the hosts' --identity\t'a private SSH key for logins to the hosts; its path is saved in the cluster file' --file\t'cluster file to use instead of the file saved under the cluster\'s name' --force\t'replaces an existing file and keeps the old file as FILE.before' --print\t'prints the file to standard output instead of saving it'
            set -a __quorate_kinds '--member=' '--like=:distro-package shared-certs yaml-config six-members unit-flags 000 001 002 003 004' '--etcd-version=' '--ssh-user=' '--identity=file' '--file=file' '1='
        case 'cluster list'
        case 'cluster show'
            set -a __quorate_flags --file\t'cluster file to use instead of the file saved under the cluster\'s name' --member\t'shows the configuration that this member will get'
            set -a __quorate_kinds '--file=file' '--member=' '1=live'
        case 'cluster lint'
            set -a __quorate_flags --file\t'cluster file to use instead of the file saved under the cluster\'s name' --no-resolve\t'skips DNS lookups' --fail-on-warning\t'exit with status 1 if there is a warning'
            set -a __quorate_kinds '--file=file' '1=live'
        case 'cluster import'
            set -a __quorate_flags --as\t'source format (default: detected)' --group\t'group in the Ansible inventory (default: etcd, if that group exists)' --hcloud\t'gets the list of servers from hcloud' --selector\t'gets the servers that have these labels from hcloud' --like\t'starts from the settings of an example: distro-package, shared-certs, yaml-config, six-members, unit-flags' --etcd-version\t'version of etcd to run' --ssh-user\t'user name for SSH logins to the hosts' --identity\t'a private SSH key for logins to the hosts; its path is saved in the cluster file' --file\t'cluster file to use instead of the file saved under the cluster\'s name' --force\t'replaces an existing file and keeps the old file as FILE.before' --print\t'prints the file to standard output instead of saving it'
            set -a __quorate_kinds '--as=:hcloud ansible table' '--group=' '--selector=' '--like=:distro-package shared-certs yaml-config six-members unit-flags 000 001 002 003 004' '--etcd-version=' '--ssh-user=' '--identity=file' '--file=file' '1=' '2=file'
        case 'cluster export'
            set -a __quorate_flags --file\t'cluster file to use instead of the file saved under the cluster\'s name' --certificate\t'for patroni and vault: the application\'s certificate in the PKI (default: patroni or vault)'
            set -a __quorate_kinds '--file=file' '--certificate=live' '1=:kubeadm environment aliases ansible ssh-config patroni vault' '2=live'
        case 'cluster adopt'
            set -a __quorate_flags --host\t'the SSH host of a member, if it differs from the host in the member\'s URL' --hosts\t'find the members on these hosts instead of querying the cluster, which may be down' --copy-certificate\t'with --hosts: copy a member\'s certificate and key to this machine, and connect with them' --unit\t'the systemd unit that starts etcd, if it is not found automatically' --ssh-user\t'user name for SSH logins to the hosts' --identity\t'a private SSH key for logins to the hosts; its path is saved in the cluster file' --accept-new\t'accept and save unknown host keys without asking' --file\t'cluster file to use instead of the file saved under the cluster\'s name' --force\t'replaces an existing file and keeps the old file as FILE.before' --print\t'prints the file to standard output instead of saving it' --namespace\t'the Kubernetes namespace in which etcd runs as a StatefulSet' --kube-context\t'with --namespace: the context of kubectl (default: its current context)' --kubeconfig\t'with --namespace: the kubeconfig file (default: that of kubectl)' --statefulset\t'with --namespace: the StatefulSet, if several run etcd' --helper-image\t'for a StatefulSet: an image with busybox or similar tools, for temporary pods (default: busybox:1.37)' --sudo-password-file\t'read the sudo password for the hosts from the first line of this file' --sudo-password-env\t'read the sudo password for the hosts from this environment variable' --update\t'update this machine\'s copy of the cluster from the record on its hosts; local edits are kept' --from\t'with --update: use the record on the host of this member, if the records have forked' --keep-file\t'with --update: do not change the cluster file; the next \'cluster up\' then undoes the changes that it lacks'
            set -a __quorate_kinds '--host=live' '--hosts=' '--unit=' '--ssh-user=' '--identity=file' '--file=file' '--namespace=' '--kube-context=' '--kubeconfig=file' '--statefulset=' '--helper-image=' '--sudo-password-file=file' '--sudo-password-env=' '--from=live' '1='
        case 'cluster plan'
            set -a __quorate_flags --file\t'cluster file to use instead of the file saved under the cluster\'s name' --sudo-password-file\t'read the sudo password for the hosts from the first line of this file' --sudo-password-env\t'read the sudo password for the hosts from this environment variable' --park\t'moves aside existing data of a different etcd in a member\'s data directory' --allow-outage\t'allows a restart even if the cluster has no quorum until the member is back' --full\t'shows new files in full, and each host separately' --offline\t'shows everything that a new cluster would get, without contacting a host'
            set -a __quorate_kinds '--file=file' '--sudo-password-file=file' '--sudo-password-env=' '1=live'
        case 'cluster up'
            set -a __quorate_flags --file\t'cluster file to use instead of the file saved under the cluster\'s name' --sudo-password-file\t'read the sudo password for the hosts from the first line of this file' --sudo-password-env\t'read the sudo password for the hosts from this environment variable' --park\t'moves aside existing data of a different etcd in a member\'s data directory' --allow-outage\t'allows a restart even if the cluster has no quorum until the member is back' --passphrase-file\t'read the passphrase from the first line of this file' --passphrase-env\t'read the passphrase from this environment variable' --option\t'sets this etcd option in the cluster file and on all members; can be repeated' --start-only\t'only starts the stopped members, with the files that they have' --member\t'repairs only this member, and applies no edit of the cluster file; can be repeated' --update-file\t'only updates the cluster file with the data directories, names and peer URLs that were changed on the hosts' --approve\t'runs without confirmation, but only if the plan matches this hash from --dry-run'
            set -a __quorate_kinds '--file=file' '--sudo-password-file=file' '--sudo-password-env=' '--passphrase-file=file' '--passphrase-env=' '--option=' '--member=live' '--approve=' '1=live'
        case 'cluster drift'
            set -a __quorate_flags --file\t'cluster file to use instead of the file saved under the cluster\'s name' --sudo-password-file\t'read the sudo password for the hosts from the first line of this file' --sudo-password-env\t'read the sudo password for the hosts from this environment variable' --full\t'shows new files in full, and each host separately'
            set -a __quorate_kinds '--file=file' '--sudo-password-file=file' '--sudo-password-env=' '1=live'
        case 'cluster restart'
            set -a __quorate_flags --file\t'cluster file to use instead of the file saved under the cluster\'s name' --sudo-password-file\t'read the sudo password for the hosts from the first line of this file' --sudo-password-env\t'read the sudo password for the hosts from this environment variable' --member\t'restarts only this member; can be repeated' --allow-outage\t'allows a restart even if the cluster has no quorum until the member is back' --soak\t'how long the leader must stay the same before the next member is restarted' --approve\t'runs without confirmation, but only if the plan matches this hash from --dry-run'
            set -a __quorate_kinds '--file=file' '--sudo-password-file=file' '--sudo-password-env=' '--member=live' '--soak=' '--approve=' '1=live'
        case 'cluster guard'
            set -a __quorate_flags --file\t'cluster file to use instead of the file saved under the cluster\'s name' --sudo-password-file\t'read the sudo password for the hosts from the first line of this file' --sudo-password-env\t'read the sudo password for the hosts from this environment variable' --allow-outage\t'allows a restart even if the cluster has no quorum until the member is back' --soak\t'how long the leader must stay the same before the next member is restarted' --approve\t'runs without confirmation, but only if the plan matches this hash from --dry-run'
            set -a __quorate_kinds '--file=file' '--sudo-password-file=file' '--sudo-password-env=' '--soak=' '--approve=' '1=live'
        case 'cluster down'
            set -a __quorate_flags --file\t'cluster file to use instead of the file saved under the cluster\'s name' --sudo-password-file\t'read the sudo password for the hosts from the first line of this file' --sudo-password-env\t'read the sudo password for the hosts from this environment variable' --member\t'removes only this member; the other members keep running' --purge\t'deletes the members\' data permanently' --last\t'allows removing the last member' --approve\t'runs without confirmation, but only if the plan matches this hash from --dry-run'
            set -a __quorate_kinds '--file=file' '--sudo-password-file=file' '--sudo-password-env=' '--member=live' '--approve=' '1=live'
        case 'cluster pause'
            set -a __quorate_flags --file\t'cluster file to use instead of the file saved under the cluster\'s name' --sudo-password-file\t'read the sudo password for the hosts from the first line of this file' --sudo-password-env\t'read the sudo password for the hosts from this environment variable'
            set -a __quorate_kinds '--file=file' '--sudo-password-file=file' '--sudo-password-env=' '1=live'
        case 'cluster resume'
            set -a __quorate_flags --file\t'cluster file to use instead of the file saved under the cluster\'s name' --sudo-password-file\t'read the sudo password for the hosts from the first line of this file' --sudo-password-env\t'read the sudo password for the hosts from this environment variable' --park\t'moves aside existing data of a different etcd in a member\'s data directory' --allow-outage\t'allows a restart even if the cluster has no quorum until the member is back' --passphrase-file\t'read the passphrase from the first line of this file' --passphrase-env\t'read the passphrase from this environment variable' --approve\t'runs without confirmation, but only if the plan matches this hash from --dry-run'
            set -a __quorate_kinds '--file=file' '--sudo-password-file=file' '--sudo-password-env=' '--passphrase-file=file' '--passphrase-env=' '--approve=' '1=live'
        case 'cluster abort'
            set -a __quorate_flags --file\t'cluster file to use instead of the file saved under the cluster\'s name' --sudo-password-file\t'read the sudo password for the hosts from the first line of this file' --sudo-password-env\t'read the sudo password for the hosts from this environment variable'
            set -a __quorate_kinds '--file=file' '--sudo-password-file=file' '--sudo-password-env=' '1=live'
        case 'cluster old-data'
            set -a __quorate_flags --file\t'cluster file to use instead of the file saved under the cluster\'s name' --sudo-password-file\t'read the sudo password for the hosts from the first line of this file' --sudo-password-env\t'read the sudo password for the hosts from this environment variable' --delete\t'deletes the old data that the cluster is proved to have, after confirmation' --approve\t'runs without confirmation, but only if the plan matches this hash from --dry-run'
            set -a __quorate_kinds '--file=file' '--sudo-password-file=file' '--sudo-password-env=' '--approve=' '1=live'
        case 'cluster grow'
            set -a __quorate_flags --file\t'cluster file to use instead of the file saved under the cluster\'s name' --sudo-password-file\t'read the sudo password for the hosts from the first line of this file' --sudo-password-env\t'read the sudo password for the hosts from this environment variable' --approve\t'runs without confirmation, but only if the plan matches this hash from --dry-run' --park\t'moves aside existing data of a different etcd in a member\'s data directory' --passphrase-file\t'read the passphrase from the first line of this file' --passphrase-env\t'read the passphrase from this environment variable'
            set -a __quorate_kinds '--file=file' '--sudo-password-file=file' '--sudo-password-env=' '--approve=' '--passphrase-file=file' '--passphrase-env=' '*='
        case 'cluster shrink'
            set -a __quorate_flags --file\t'cluster file to use instead of the file saved under the cluster\'s name' --sudo-password-file\t'read the sudo password for the hosts from the first line of this file' --sudo-password-env\t'read the sudo password for the hosts from this environment variable' --approve\t'runs without confirmation, but only if the plan matches this hash from --dry-run' --passphrase-file\t'read the passphrase from the first line of this file' --passphrase-env\t'read the passphrase from this environment variable'
            set -a __quorate_kinds '--file=file' '--sudo-password-file=file' '--sudo-password-env=' '--approve=' '--passphrase-file=file' '--passphrase-env=' '1=live' '2=live'
        case 'cluster migrate'
            set -a __quorate_flags --file\t'cluster file to use instead of the file saved under the cluster\'s name' --park\t'moves aside existing data of a different etcd in a member\'s data directory' --passphrase-file\t'read the passphrase from the first line of this file' --passphrase-env\t'read the passphrase from this environment variable' --sudo-password-file\t'read the sudo password for the hosts from the first line of this file' --sudo-password-env\t'read the sudo password for the hosts from this environment variable' --approve\t'runs without confirmation, but only if the plan matches this hash from --dry-run'
            set -a __quorate_kinds '--file=file' '--passphrase-file=file' '--passphrase-env=' '--sudo-password-file=file' '--sudo-password-env=' '--approve=' '*=live'
        case 'cluster upgrade'
            set -a __quorate_flags --file\t'cluster file to use instead of the file saved under the cluster\'s name' --allow-outage\t'allows a restart even if the cluster has no quorum until the member is back' --soak\t'how long the leader must stay the same before the next member is restarted' --sudo-password-file\t'read the sudo password for the hosts from the first line of this file' --sudo-password-env\t'read the sudo password for the hosts from this environment variable' --approve\t'runs without confirmation, but only if the plan matches this hash from --dry-run'
            set -a __quorate_kinds '--file=file' '--soak=' '--sudo-password-file=file' '--sudo-password-env=' '--approve=' '1=:3.5 3.6 3.7' '2=live'
        case 'cluster downgrade'
            set -a __quorate_flags --file\t'cluster file to use instead of the file saved under the cluster\'s name' --allow-outage\t'allows a restart even if the cluster has no quorum until the member is back' --soak\t'how long the leader must stay the same before the next member is restarted' --sudo-password-file\t'read the sudo password for the hosts from the first line of this file' --sudo-password-env\t'read the sudo password for the hosts from this environment variable' --approve\t'runs without confirmation, but only if the plan matches this hash from --dry-run'
            set -a __quorate_kinds '--file=file' '--soak=' '--sudo-password-file=file' '--sudo-password-env=' '--approve=' '1=:3.5 3.6 3.7' '2=live'
        case quorum
            set -a __quorate_words table\t'Shows the quorum and failure tolerance of each cluster size'
        case 'quorum table'
            set -a __quorate_flags --up-to\t'largest cluster size to show'
            set -a __quorate_kinds '--up-to='
        case status
            set -a __quorate_flags --all\t'show every saved cluster, in one row each' --fail-on-warning\t'exit with status 1 if there is a warning' --live\t'repeats the command every second and highlights changes, until you press q or Ctrl-C'
            set -a __quorate_kinds '1=live'
        case doctor
            set -a __quorate_flags --period\t'how long to observe the members\' metrics' --no-hosts\t'skip the checks that require SSH' --measure-disk\t'measure fdatasync next to each WAL, for up to 5 s, in a temporary file' --mute\t'hide the findings with these IDs; they do not affect the exit status' --fail-on-warning\t'exit with status 1 if there is a warning' --sudo-password-file\t'read the sudo password for the hosts from the first line of this file' --sudo-password-env\t'read the sudo password for the hosts from this environment variable'
            set -a __quorate_kinds '--period=' '--mute=:degraded damaged-member partly-hidden member-tls-failed serves-on-full-disk writes-hang writes-slow no-space disk-full corrupt locked-out certificates-expired certificates-rejected network-split mixed-versions slow-disk overloaded misconfigured cannot-start moved leaderless stopped rolled-back no-quorum login-needs-quorum quorum-lost all-damaged data-lost older-data replaced-data disk-missing split recovering not-created never-formed not-adopted removed new-cluster unreadable not-permitted unanswered tls-failed unknown almost-full clock-wrong force-new-cluster-flag votes-differ joining at-risk peer-unreachable client-port-closed unverified load client-paths quorum-margin cluster-id member-list unstarted-member wildcard-client-url learner even-voters not-ready raft-lag unfinished-operation settings quota database-growth fragmentation history no-backup backup-age continuous-backup v2-keys snapshot-schedule unused-leases certificate-expiry refused-clients patroni-paused patroni-version client-no-tls peer-no-tls client-as-peer known-bug downgrade metrics-unreadable slow-fsync slow-commit slow-peer slow-requests failed-proposals failed-requests peer-send-failures leader-changes auth-revision open-files host-unreachable disk-space host-clock stray-files temporary-storage container-volume no-corruption-check no-revocation-list empty-start repair drift measured-disk' '--sudo-password-file=file' '--sudo-password-env=' '1=live'
        case top
            set -a __quorate_flags --batch\t'print one result after another instead of a live view' --count\t'number of results to print; implies --batch' --interval\t'how often to query each member; metrics are read at most every 5s'
            set -a __quorate_kinds '--count=' '-n=' '--interval=' '1=live'
        case clients
            set -a __quorate_flags --no-hosts\t'shows only what etcd\'s API gives, without SSH' --sudo-password-file\t'read the sudo password for the hosts from the first line of this file' --sudo-password-env\t'read the sudo password for the hosts from this environment variable'
            set -a __quorate_kinds '--sudo-password-file=file' '--sudo-password-env=' '1=live'
        case endpoint
            set -a __quorate_words status\t'Shows the status of each endpoint' health\t'Checks the health of each endpoint' hashkv\t'Shows the hash of each endpoint\'s key history'
        case 'endpoint status'
            set -a __quorate_flags --cluster\t'queries all endpoints in the member list instead of the session\'s endpoints'
        case 'endpoint health'
            set -a __quorate_flags --cluster\t'queries all endpoints in the member list instead of the session\'s endpoints'
        case 'endpoint hashkv'
            set -a __quorate_flags --cluster\t'queries all endpoints in the member list instead of the session\'s endpoints' --rev\t'last revision to include in the hash; 0 for the latest revision'
            set -a __quorate_kinds '--rev='
        case alarm
            set -a __quorate_words list\t'Lists the active alarms' disarm\t'Disarms all alarms and shows which alarms were active'
        case 'alarm list'
        case 'alarm disarm'
        case downgrade
            set -a __quorate_words validate\t'Checks whether the cluster can be downgraded to a version' enable\t'Enables a downgrade, so that members with the older version can join' cancel\t'Cancels a downgrade'
        case 'downgrade validate'
            set -a __quorate_kinds '1='
        case 'downgrade enable'
            set -a __quorate_kinds '1='
        case 'downgrade cancel'
        case check
            set -a __quorate_words perf\t'Writes for a minute and reports whether throughput and latency are acceptable' datascale\t'Writes many keys and reports how much memory they use'
        case 'check perf'
            set -a __quorate_flags --load\t'load: s (small), m (medium), l (large), xl (xLarge)' --prefix\t'prefix of the test keys' --auto-compact\t'compact the history afterwards' --auto-defrag\t'defragment the endpoints afterwards, one at a time'
            set -a __quorate_kinds '--load=:s m l xl' '--prefix='
        case 'check datascale'
            set -a __quorate_flags --load\t'load: s (small), m (medium), l (large), xl (xLarge)' --prefix\t'prefix of the test keys' --auto-compact\t'compact the history afterwards' --auto-defrag\t'defragment the endpoints afterwards, one at a time'
            set -a __quorate_kinds '--load=:s m l xl' '--prefix='
        case make-mirror
            set -a __quorate_flags --prefix\t'mirror only the keys with this prefix' --dest-prefix\t'the prefix to use at the destination instead of --prefix' --no-dest-prefix\t'remove the prefix from the keys at the destination' --rev\t'continue from this revision, without copying older keys' --max-txn-ops\t'maximum number of operations per transaction' --dest-cert\t'client certificate for the destination' --dest-key\t'key of the client certificate for the destination' --dest-cacert\t'CA certificates to trust for the destination' --dest-insecure-transport\t'connect to the destination without TLS, unless certificate files are specified' --dest-user\t'user name for the destination; the password is requested unless you specify it' --dest-password\t'password for the destination'
            set -a __quorate_kinds '--prefix=live' '--dest-prefix=live' '--rev=' '--max-txn-ops=' '--dest-cert=file' '--dest-key=file' '--dest-cacert=file' '--dest-user=' '--dest-password=' '1='
        case snapshot
            set -a __quorate_words save\t'Saves a snapshot of a member\'s data to a file' status\t'Shows the hash, revision, key count and size of a snapshot' verify\t'Checks that a snapshot is complete and undamaged' restore\t'Restores a snapshot into the data directory of a new member' follow\t'Saves a snapshot and then every change, until it is stopped' hashkv\t'Shows the hash of the key history in a snapshot' drill\t'Tests a snapshot by restoring it into a temporary cluster' inspect\t'Shows the cluster information stored in a snapshot' ls\t'Lists the keys in a snapshot' get\t'Gets a key, or all keys with a prefix, from a snapshot' diff\t'Compares the keys of a snapshot with another snapshot or the cluster' put-back\t'Puts keys from a snapshot back into the cluster' list\t'Lists saved snapshots, newest first' copy\t'Copies a snapshot to or from a host or S3, and verifies it' prune\t'Deletes old snapshots, keeping the newest' schedule\t'Installs a systemd timer that saves snapshots on the hosts'
        case 'snapshot save'
            set -a __quorate_flags --compress\t'compress with gzip, and add .gz to the file name'
            set -a __quorate_kinds '1=live'
        case 'snapshot status'
            set -a __quorate_kinds '1=live'
        case 'snapshot verify'
            set -a __quorate_kinds '1=live'
        case 'snapshot restore'
            set -a __quorate_flags --data-dir\t'data directory to create (default: NAME.etcd)' --wal-dir\t'directory of the write-ahead log (default: inside the data directory)' --name\t'name of the member' --initial-cluster\t'all members of the new cluster: NAME=URL,...' --initial-cluster-token\t'cluster token; a new token prevents members of the old cluster from joining' --initial-advertise-peer-urls\t'peer URLs of this member' --skip-hash-check\t'accept a file without a SHA-256 checksum, such as a copy from a data directory' --bump-revision\t'amount to add to the newest revision, so that revisions never go backwards' --mark-compacted\t'mark old revisions as compacted after --bump-revision, so that clients reload their data' --initial-memory-map-size\t'initial size of the database\'s memory map, in bytes (0: etcd\'s default)' --at\t'time to restore from a continuous backup, such as 10:42 or \'20m ago\' (default: the latest)' --rev\t'revision to restore from a continuous backup'
            set -a __quorate_kinds '--data-dir=directory' '--wal-dir=directory' '--name=' '--initial-cluster=' '--initial-cluster-token=' '--initial-advertise-peer-urls=' '--bump-revision=' '--initial-memory-map-size=' '--at=' '--rev=' '1=live'
        case 'snapshot follow'
            set -a __quorate_flags --every\t'interval between snapshots' --keep\t'number of snapshots to keep; any time within this number times --every can be restored' --within\t'also keep snapshots newer than this, such as 7d' --name\t'name of the cluster in the backup, if no context is in use' --compress\t'compress the snapshots with gzip' --forget\t'do not start a backup; make status, doctor and recover stop checking this destination'
            set -a __quorate_kinds '--every=' '--keep=' '--within=' '--name=' '1=directory'
        case 'snapshot hashkv'
            set -a __quorate_flags --rev\t'maximum revision to hash (0: the newest)'
            set -a __quorate_kinds '--rev=' '1=live'
        case 'snapshot drill'
            set -a __quorate_flags --at\t'time to restore from a continuous backup, such as 10:42 or \'20m ago\' (default: the latest)' --rev\t'revision to restore from a continuous backup'
            set -a __quorate_kinds '--at=' '--rev=' '1=live'
        case 'snapshot inspect'
            set -a __quorate_kinds '1=live'
        case 'snapshot ls'
            set -a __quorate_flags --at\t'a time to use instead of --rev: 10:42, \'2026-03-01 10:42 UTC\' or \'20m ago\'' --rev\t'the revision to read (default: the latest)'
            set -a __quorate_kinds '--at=' '--rev=' '1=live' '2='
        case 'snapshot get'
            set -a __quorate_flags --prefix\t'select all keys that begin with the given key' --print-value-only\t'print values without their keys, in the simple format' --at\t'a time to use instead of --rev: 10:42, \'2026-03-01 10:42 UTC\' or \'20m ago\'' --rev\t'the revision to read (default: the latest)'
            set -a __quorate_kinds '--at=' '--rev=' '1=live' '2=live'
        case 'snapshot diff'
            set -a __quorate_flags --prefix\t'compare only keys with this prefix' --uncertain\t'compare only the uncertain and missing keys of a salvaged snapshot' --keys-only\t'list the keys that differ, without values'
            set -a __quorate_kinds '--prefix=' '1=live' '2=live'
        case 'snapshot put-back'
            set -a __quorate_flags --prefix\t'select all keys that begin with the given key' --at\t'a time to use instead of --rev: 10:42, \'2026-03-01 10:42 UTC\' or \'20m ago\'' --rev\t'the revision to read (default: the latest)' --permanent\t'also write the keys whose leases no longer exist, as keys that never expire'
            set -a __quorate_kinds '--at=' '--rev=' '1=live' '2=live'
        case 'snapshot list'
            set -a __quorate_flags --sudo-password-file\t'read the sudo password for the hosts from the first line of this file' --sudo-password-env\t'read the sudo password for the hosts from this environment variable'
            set -a __quorate_kinds '--sudo-password-file=file' '--sudo-password-env=' '1=directory'
        case 'snapshot copy'
            set -a __quorate_flags --sudo-password-file\t'read the sudo password for the hosts from the first line of this file' --sudo-password-env\t'read the sudo password for the hosts from this environment variable' --at\t'time to restore from a continuous backup, such as 10:42 or \'20m ago\' (default: the latest)' --rev\t'revision to restore from a continuous backup' --wal-dir\t'the WAL directory of a data directory, if it is separate, or an archive of it' --salvage\t'accept a result with lost or uncertain keys from a damaged database' --bump-revision\t'add this to the revision of the copy, and mark it as compacted, so that watchers reload' --omit-uncertain\t'omit all uncertain keys from salvaged data' --omit-uncertain-prefix\t'omit the uncertain keys with this prefix from salvaged data'
            set -a __quorate_kinds '--sudo-password-file=file' '--sudo-password-env=' '--at=' '--rev=' '--wal-dir=directory' '--bump-revision=' '--omit-uncertain-prefix=' '1=live' '2=file' '*=file'
        case 'snapshot prune'
            set -a __quorate_flags --sudo-password-file\t'read the sudo password for the hosts from the first line of this file' --sudo-password-env\t'read the sudo password for the hosts from this environment variable' --keep\t'number of snapshots to keep for each cluster' --within\t'also keep snapshots newer than this, such as 7d'
            set -a __quorate_kinds '--sudo-password-file=file' '--sudo-password-env=' '--keep=' '--within=' '1=directory'
        case 'snapshot schedule'
            set -a __quorate_words status\t'Shows the age and the last result of scheduled snapshots' remove\t'Removes the snapshot timer from the hosts'
            set -a __quorate_flags --file\t'cluster file to use instead of the file saved under the cluster\'s name' --sudo-password-file\t'read the sudo password for the hosts from the first line of this file' --sudo-password-env\t'read the sudo password for the hosts from this environment variable' --every\t'interval between snapshots' --keep\t'number of snapshots to keep on each host' --within\t'also keep snapshots newer than this, such as 7d' --directory\t'directory for the snapshots on the hosts (default: /var/backups/etcd/CLUSTER)' --upload\t'also copy each snapshot to rclone:REMOTE:PATH, using rclone on the host' --keep-uploaded\t'number of uploaded snapshots to keep for each member (default: all)' --rclone-config\t'rclone configuration to copy to the hosts (default: root\'s configuration on each host)' --login-file\t'file with USER:PASSWORD of a user who has the root role, to copy to the hosts' --copy-login\t'copy the user and password with which you are logged in to the hosts, instead of --login-file' --compress\t'compress with gzip, and add .gz to the file name' --continuous\t'install a backup agent (snapshot follow) on one host, which also saves every change' --package\t'with --continuous: the Quorate .tar.gz package to install on the host (default: this installation)' --member\t'use only the host of this member; can be repeated' --approve\t'runs without confirmation, but only if the plan matches this hash from --dry-run'
            set -a __quorate_kinds '--file=file' '--sudo-password-file=file' '--sudo-password-env=' '--every=' '--keep=' '--within=' '--directory=' '--upload=' '--keep-uploaded=' '--rclone-config=file' '--login-file=file' '--package=file' '--member=live' '--approve=' '1=live'
        case 'snapshot schedule status'
            set -a __quorate_flags --file\t'cluster file to use instead of the file saved under the cluster\'s name' --sudo-password-file\t'read the sudo password for the hosts from the first line of this file' --sudo-password-env\t'read the sudo password for the hosts from this environment variable'
            set -a __quorate_kinds '--file=file' '--sudo-password-file=file' '--sudo-password-env=' '1=live'
        case 'snapshot schedule remove'
            set -a __quorate_flags --file\t'cluster file to use instead of the file saved under the cluster\'s name' --sudo-password-file\t'read the sudo password for the hosts from the first line of this file' --sudo-password-env\t'read the sudo password for the hosts from this environment variable' --member\t'use only the host of this member; can be repeated' --approve\t'runs without confirmation, but only if the plan matches this hash from --dry-run'
            set -a __quorate_kinds '--file=file' '--sudo-password-file=file' '--sudo-password-env=' '--member=live' '--approve=' '1=live'
        case recover
            set -a __quorate_words collect\t'Saves logs, configurations and status of a cluster in one file' timeline\t'Writes the timeline of an incident as Markdown' member\t'Rebuilds a corrupt member from the majority' restore\t'Rebuilds a cluster from a snapshot' force-new-cluster\t'Rebuilds a cluster from a surviving member' auth\t'Sets a new password for root if nobody can log in' fence\t'Stops the members that a recovery excluded, and saves their data' abort\t'Aborts an unfinished recovery' certificates\t'Replaces expired or wrong certificates, even if the cluster is down'
            set -a __quorate_flags --file\t'cluster file to use instead of the file saved under the cluster\'s name' --hosts\t'hosts of a cluster that has no cluster file; one is enough' --ssh-user\t'with --hosts: the SSH user' --unit\t'with --hosts: the systemd unit that starts etcd, if it is not found automatically' --namespace\t'the Kubernetes namespace in which etcd runs as a StatefulSet' --kube-context\t'with --namespace: the context of kubectl (default: its current context)' --kubeconfig\t'with --namespace: the kubeconfig file (default: that of kubectl)' --statefulset\t'with --namespace: the StatefulSet, if several run etcd' --helper-image\t'for a StatefulSet: an image with busybox or similar tools, for temporary pods (default: busybox:1.37)' --sudo-password-file\t'read the sudo password for the hosts from the first line of this file' --sudo-password-env\t'read the sudo password for the hosts from this environment variable' --snapshot\t'if only the endpoints are known: print the commands that restore each member from this snapshot' --repair\t'also carry out the repair, step by step, and ask before each step'
            set -a __quorate_kinds '--file=file' '--hosts=' '--ssh-user=' '--unit=' '--namespace=' '--kube-context=' '--kubeconfig=file' '--statefulset=' '--helper-image=' '--sudo-password-file=file' '--sudo-password-env=' '--snapshot=live' '1=live'
        case 'recover collect'
            set -a __quorate_flags --file\t'cluster file to use instead of the file saved under the cluster\'s name' --hosts\t'hosts of a cluster that has no cluster file; one is enough' --ssh-user\t'with --hosts: the SSH user' --unit\t'with --hosts: the systemd unit that starts etcd, if it is not found automatically' --namespace\t'the Kubernetes namespace in which etcd runs as a StatefulSet' --kube-context\t'with --namespace: the context of kubectl (default: its current context)' --kubeconfig\t'with --namespace: the kubeconfig file (default: that of kubectl)' --statefulset\t'with --namespace: the StatefulSet, if several run etcd' --helper-image\t'for a StatefulSet: an image with busybox or similar tools, for temporary pods (default: busybox:1.37)' --sudo-password-file\t'read the sudo password for the hosts from the first line of this file' --sudo-password-env\t'read the sudo password for the hosts from this environment variable' --to\t'the archive to write (default: in the current directory, named after the cluster and the time)'
            set -a __quorate_kinds '--file=file' '--hosts=' '--ssh-user=' '--unit=' '--namespace=' '--kube-context=' '--kubeconfig=file' '--statefulset=' '--helper-image=' '--sudo-password-file=file' '--sudo-password-env=' '--to=file' '1=live'
        case 'recover timeline'
            set -a __quorate_flags --since\t'how far back to go, such as 2h or 7d' --all\t'include read-only commands, every step, and every command that was run on a host' --file\t'the audit log (default: audit.jsonl in Quorate\'s state directory)'
            set -a __quorate_kinds '--since=' '--file=file' '1=live'
        case 'recover member'
            set -a __quorate_flags --discard-writes\t'rebuilds the member even if it has a higher revision than the majority, or its data cannot be read' --file\t'cluster file to use instead of the file saved under the cluster\'s name' --passphrase-file\t'read the passphrase from the first line of this file' --passphrase-env\t'read the passphrase from this environment variable' --sudo-password-file\t'read the sudo password for the hosts from the first line of this file' --sudo-password-env\t'read the sudo password for the hosts from this environment variable' --approve\t'runs without confirmation, but only if the plan matches this hash from --dry-run'
            set -a __quorate_kinds '--file=file' '--passphrase-file=file' '--passphrase-env=' '--sudo-password-file=file' '--sudo-password-env=' '--approve=' '1=live' '2=live'
        case 'recover restore'
            set -a __quorate_flags --file\t'cluster file to use instead of the file saved under the cluster\'s name' --passphrase-file\t'read the passphrase from the first line of this file' --passphrase-env\t'read the passphrase from this environment variable' --without\t'exclude a member whose host is lost' --host\t'move a member whose host is lost to a new host, and update the cluster file' --bump-revision\t'amount to add to the highest known revision, so that clients notice that the data was replaced; 0 for none' --keys-unchanged\t'do not pause Patroni in the restored data; it may then promote a former leader, and lose transactions' --sudo-password-file\t'read the sudo password for the hosts from the first line of this file' --sudo-password-env\t'read the sudo password for the hosts from this environment variable' --approve\t'runs without confirmation, but only if the plan matches this hash from --dry-run' --at\t'time to restore from a continuous backup, such as 10:42 or \'20m ago\' (default: the latest)' --rev\t'revision to restore from a continuous backup'
            set -a __quorate_kinds '--file=file' '--passphrase-file=file' '--passphrase-env=' '--without=live' '--host=live' '--bump-revision=' '--sudo-password-file=file' '--sudo-password-env=' '--approve=' '--at=' '--rev=' '1=live' '2=live'
        case 'recover force-new-cluster'
            set -a __quorate_flags --file\t'cluster file to use instead of the file saved under the cluster\'s name' --passphrase-file\t'read the passphrase from the first line of this file' --passphrase-env\t'read the passphrase from this environment variable' --without\t'exclude a member whose host is lost' --host\t'move a member whose host is lost to a new host, and update the cluster file' --bump-revision\t'amount to add to the highest known revision, so that clients notice that the data was replaced; 0 for none' --keys-unchanged\t'do not pause Patroni in the restored data; it may then promote a former leader, and lose transactions' --sudo-password-file\t'read the sudo password for the hosts from the first line of this file' --sudo-password-env\t'read the sudo password for the hosts from this environment variable' --approve\t'runs without confirmation, but only if the plan matches this hash from --dry-run' --from\t'use the data of this member even if the others have a quorum, for example after they started empty' --in-place\t'start this member once with etcd\'s force-new-cluster on its original data, then add the others as learners; the cluster keeps its ID and revisions. Refused for etcd releases in which this is unsafe' --salvage\t'accept a result with lost or uncertain keys from a damaged database' --empty\t'start without keys; only for a cluster that has never had a leader' --omit-uncertain\t'omit all uncertain keys from salvaged data' --omit-uncertain-prefix\t'omit the uncertain keys with this prefix from salvaged data'
            set -a __quorate_kinds '--file=file' '--passphrase-file=file' '--passphrase-env=' '--without=live' '--host=live' '--bump-revision=' '--sudo-password-file=file' '--sudo-password-env=' '--approve=' '--from=live' '--in-place=live' '--omit-uncertain-prefix=' '1=live'
        case 'recover auth'
            set -a __quorate_flags --file\t'cluster file to use instead of the file saved under the cluster\'s name' --passphrase-file\t'read the passphrase from the first line of this file' --passphrase-env\t'read the passphrase from this environment variable' --new-password-file\t'read the new password from the first line of this file' --new-password-env\t'read the new password from this environment variable' --sudo-password-file\t'read the sudo password for the hosts from the first line of this file' --sudo-password-env\t'read the sudo password for the hosts from this environment variable' --approve\t'runs without confirmation, but only if the plan matches this hash from --dry-run'
            set -a __quorate_kinds '--file=file' '--passphrase-file=file' '--passphrase-env=' '--new-password-file=file' '--new-password-env=' '--sudo-password-file=file' '--sudo-password-env=' '--approve=' '1=live'
        case 'recover fence'
            set -a __quorate_flags --file\t'cluster file to use instead of the file saved under the cluster\'s name' --sudo-password-file\t'read the sudo password for the hosts from the first line of this file' --sudo-password-env\t'read the sudo password for the hosts from this environment variable' --approve\t'runs without confirmation, but only if the plan matches this hash from --dry-run'
            set -a __quorate_kinds '--file=file' '--sudo-password-file=file' '--sudo-password-env=' '--approve=' '1=live'
        case 'recover abort'
            set -a __quorate_flags --file\t'cluster file to use instead of the file saved under the cluster\'s name' --sudo-password-file\t'read the sudo password for the hosts from the first line of this file' --sudo-password-env\t'read the sudo password for the hosts from this environment variable' --approve\t'runs without confirmation, but only if the plan matches this hash from --dry-run'
            set -a __quorate_kinds '--file=file' '--sudo-password-file=file' '--sudo-password-env=' '--approve=' '1=live'
        case 'recover certificates'
            set -a __quorate_flags --file\t'cluster file to use instead of the file saved under the cluster\'s name' --new-ca\t'create a new CA, if the key of the old CA is lost; the members then trust both' --without\t'exclude a member whose host is lost' --passphrase-file\t'read the passphrase from the first line of this file' --passphrase-env\t'read the passphrase from this environment variable' --sudo-password-file\t'read the sudo password for the hosts from the first line of this file' --sudo-password-env\t'read the sudo password for the hosts from this environment variable' --approve\t'runs without confirmation, but only if the plan matches this hash from --dry-run'
            set -a __quorate_kinds '--file=file' '--without=live' '--passphrase-file=file' '--passphrase-env=' '--sudo-password-file=file' '--sudo-password-env=' '--approve=' '1=live'
        case runbook
            set -a __quorate_kinds '1=live'
        case tree
            set -a __quorate_flags --depth\t'maximum number of levels' --lines\t'maximum number of lines' --list\t'lists only one level, as ls does at a terminal (up to 1,000 lines by default)'
            set -a __quorate_kinds '--depth=' '--lines=' '1=live'
        case defrag
            set -a __quorate_flags --cluster\t'defragments all endpoints in the member list instead of the session\'s endpoints' --rolling\t'defragments the whole cluster with a plan, and waits for each member to catch up before the next' --when\t'like --rolling, but only for members that match a rule such as \'fragmented > 40% || free > 200MiB\'' --allow-outage\t'continues even if the cluster has no quorum during defragmentation' --force\t'continues even if defragmentation can corrupt data in this version of etcd' --data-dir\t'defragments this data directory of a stopped member on this machine, with etcdutl' --approve\t'runs without confirmation, but only if the plan matches this hash from --dry-run'
            set -a __quorate_kinds '--when=' '--data-dir=directory' '--approve='
        case space
            set -a __quorate_words recover\t'Makes a cluster with a full database writable again'
            set -a __quorate_kinds '1=live'
        case 'space recover'
            set -a __quorate_flags --snapshot\t'file to save the snapshot to (default: a file in the cluster\'s state directory)' --no-snapshot\t'does not save a snapshot before compacting' --keep\t'number of recent revisions to keep' --allow-outage\t'continues even if the cluster has no quorum during defragmentation' --force\t'continues even if defragmentation can corrupt data in this version of etcd' --approve\t'runs without confirmation, but only if the plan matches this hash from --dry-run'
            set -a __quorate_kinds '--snapshot=live' '--keep=' '--approve='
        case pki
            set -a __quorate_words init\t'Creates a certificate authority (CA)' unlock\t'Keeps the CA key unlocked in this console for a limited time' lock\t'Locks the CA key again and forgets its passphrase' revoke\t'Revokes a certificate, and checks that the members refuse it' crl\t'Writes the revocation list again, and installs it on the hosts' issue\t'Issues one certificate by name, or all certificates of a cluster' request\t'Creates a key and a certificate request (CSR) for an external CA' renew\t'Renews certificates, keeping their names and usages' import\t'Imports a CA or a certificate created by another program' export\t'Exports a certificate with its key and CA for another program' list\t'Lists the certificates in the PKI, or the certificates that the members serve' expiring\t'Lists certificates that expire soon, including the CA certificate' show\t'Shows the contents of a certificate' verify\t'Checks a certificate against its key and its CA' lint\t'Checks names, usages, keys, dates and file modes, and shows how to fix problems' rotate-ca\t'Replaces the CA of a cluster while the cluster stays available'
        case 'pki init'
            set -a __quorate_flags --directory\t'PKI directory (default: the PKI of the current cluster)' --file\t'cluster file (default: the file of the current cluster)' --subject\t'subject of the CA, such as /C=CA/O=etcd/CN=etcd CA (default: CN=etcd CA)' --key-type\t'type of the key' --days\t'validity period, such as 7305, 7305d or 43800h' --path-length\t'maximum number of intermediate CAs below this CA, or any' --san\t'alternative names for the CA certificate (not normally needed)' --from\t'reads the subject and key type from a cfssl or openssl request file' --crl-url\t'URL of the revocation list (CRL)' --issuer-url\t'URL of the CA certificate' --ocsp-url\t'URL of the OCSP responder' --digest\t'hash algorithm for the signature (default: chosen to match the strength of the CA key)' --encrypt\t'encrypts the key with a passphrase; prompts for it unless it is specified' --passphrase-file\t'read the passphrase from the first line of this file' --passphrase-env\t'read the passphrase from this environment variable' --certificate-file\t'name of the certificate file' --key-file\t'name of the key file' --replace\t'replaces the existing CA; the old CA is moved aside'
            set -a __quorate_kinds '--directory=directory' '--file=file' '--subject=' '--key-type=:rsa-2048 rsa-3072 rsa-4096 ec-p256 ec-p384 ec-p521 ed25519' '--days=' '--path-length=' '--san=' '--from=file' '--crl-url=' '--issuer-url=' '--ocsp-url=' '--digest=:sha256 sha384 sha512' '--passphrase-file=file' '--passphrase-env=' '--certificate-file=' '--key-file='
        case 'pki unlock'
            set -a __quorate_flags --directory\t'PKI directory (default: the PKI of the current cluster)' --for\t'how long this console keeps the key unlocked' --passphrase-file\t'read the passphrase from the first line of this file' --passphrase-env\t'read the passphrase from this environment variable'
            set -a __quorate_kinds '--directory=directory' '--for=' '--passphrase-file=file' '--passphrase-env='
        case 'pki lock'
            set -a __quorate_flags --directory\t'PKI directory (default: the PKI of the current cluster)'
            set -a __quorate_kinds '--directory=directory'
        case 'pki revoke'
            set -a __quorate_flags --directory\t'PKI directory (default: the PKI of the current cluster)' --earlier\t'keeps the current certificate, and revokes only those that it has replaced' --reason\t'reason for the revocation' --list-days\t'validity period of the revocation list' --passphrase-file\t'read the passphrase from the first line of this file' --passphrase-env\t'read the passphrase from this environment variable' --sudo-password-file\t'read the sudo password for the hosts from the first line of this file' --sudo-password-env\t'read the sudo password for the hosts from this environment variable'
            set -a __quorate_kinds '--directory=directory' '--reason=:unspecified key-compromise affiliation-changed superseded cessation-of-operation' '--list-days=' '--passphrase-file=file' '--passphrase-env=' '--sudo-password-file=file' '--sudo-password-env=' '1=live'
        case 'pki crl'
            set -a __quorate_flags --directory\t'PKI directory (default: the PKI of the current cluster)' --list-days\t'validity period of the revocation list' --passphrase-file\t'read the passphrase from the first line of this file' --passphrase-env\t'read the passphrase from this environment variable' --sudo-password-file\t'read the sudo password for the hosts from the first line of this file' --sudo-password-env\t'read the sudo password for the hosts from this environment variable'
            set -a __quorate_kinds '--directory=directory' '--list-days=' '--passphrase-file=file' '--passphrase-env=' '--sudo-password-file=file' '--sudo-password-env='
        case 'pki issue'
            set -a __quorate_flags --directory\t'PKI directory (default: the PKI of the current cluster)' --file\t'cluster file (default: the file of the current cluster)' --profile\t'server, peer, client, combined, or a profile of the signing policy' --gateway\t'a client certificate without a common name, for clients of the JSON gateway such as Patroni and APISIX' --policy\t'cfssl ca-config.json that defines the profiles (default: the imported policy)' --from\t'a CSR to sign, or a cfssl or openssl request file to read settings from' --section\t'section of the openssl file to read extensions from' --san\t'DNS names and IP addresses to include in the certificate' --subject\t'subject, such as /O=etcd/CN={member}; {name}, {member} and {role} are replaced' --key-type\t'type of the key (default: ec-p256)' --key-encoding\t'encoding of the key (default: pkcs8)' --days\t'validity period (default: 365d)' --certificate-file\t'name of the certificate file, such as {name}.crt or {member}.pem' --key-file\t'name of the key file, such as {name}.key or {member}-key.pem' --key-usage\t'key usages to use instead of the profile\'s usages' --extended-key-usage\t'extended key usages to use instead of the profile\'s usages' --crl-url\t'URL of the revocation list (CRL)' --issuer-url\t'URL of the CA certificate' --ocsp-url\t'URL of the OCSP responder' --digest\t'hash algorithm for the signature (default: chosen to match the strength of the CA key)' --passphrase-file\t'read the passphrase from the first line of this file' --passphrase-env\t'read the passphrase from this environment variable' --mode\t'which certificates each member gets' --member\t'a member with its names and addresses; put public: before names that only clients use' --loopback\t'names that a host uses to connect to itself (default: localhost,127.0.0.1,::1)' --extra-san\t'names to add to every certificate that clients see, such as the name of a load balancer' --client\t'a client certificate to issue; the name can be an etcd user name'
            set -a __quorate_kinds '--directory=directory' '--file=file' '--profile=:server peer client combined' '--policy=file' '--from=file' '--section=' '--san=' '--subject=' '--key-type=:rsa-2048 rsa-3072 rsa-4096 ec-p256 ec-p384 ec-p521 ed25519' '--key-encoding=:pkcs8 pkcs1 sec1' '--days=' '--certificate-file=' '--key-file=' '--key-usage=:digitalSignature nonRepudiation keyEncipherment dataEncipherment keyAgreement keyCertSign cRLSign encipherOnly decipherOnly' '--extended-key-usage=:serverAuth clientAuth codeSigning emailProtection timeStamping OCSPSigning anyExtendedKeyUsage' '--crl-url=' '--issuer-url=' '--ocsp-url=' '--digest=:sha256 sha384 sha512' '--passphrase-file=file' '--passphrase-env=' '--mode=:per-member one-for-all shared-names combined cluster-server shared-pair' '--member=' '--loopback=' '--extra-san=' '--client=' '1=live'
        case 'pki request'
            set -a __quorate_flags --directory\t'PKI directory (default: the PKI of the current cluster)' --file\t'cluster file (default: the file of the current cluster)' --profile\t'server, peer, client, combined, or a profile of the signing policy' --gateway\t'a client certificate without a common name, for clients of the JSON gateway such as Patroni and APISIX' --policy\t'cfssl ca-config.json that defines the profiles (default: the imported policy)' --from\t'a CSR to sign, or a cfssl or openssl request file to read settings from' --section\t'section of the openssl file to read extensions from' --san\t'DNS names and IP addresses to include in the certificate' --subject\t'subject, such as /O=etcd/CN={member}; {name}, {member} and {role} are replaced' --key-type\t'type of the key (default: ec-p256)' --key-encoding\t'encoding of the key (default: pkcs8)' --days\t'validity period (default: 365d)' --certificate-file\t'name of the certificate file, such as {name}.crt or {member}.pem' --key-file\t'name of the key file, such as {name}.key or {member}-key.pem' --key-usage\t'key usages to use instead of the profile\'s usages' --extended-key-usage\t'extended key usages to use instead of the profile\'s usages' --crl-url\t'URL of the revocation list (CRL)' --issuer-url\t'URL of the CA certificate' --ocsp-url\t'URL of the OCSP responder' --digest\t'hash algorithm for the signature (default: chosen to match the strength of the CA key)' --passphrase-file\t'read the passphrase from the first line of this file' --passphrase-env\t'read the passphrase from this environment variable'
            set -a __quorate_kinds '--directory=directory' '--file=file' '--profile=:server peer client combined' '--policy=file' '--from=file' '--section=' '--san=' '--subject=' '--key-type=:rsa-2048 rsa-3072 rsa-4096 ec-p256 ec-p384 ec-p521 ed25519' '--key-encoding=:pkcs8 pkcs1 sec1' '--days=' '--certificate-file=' '--key-file=' '--key-usage=:digitalSignature nonRepudiation keyEncipherment dataEncipherment keyAgreement keyCertSign cRLSign encipherOnly decipherOnly' '--extended-key-usage=:serverAuth clientAuth codeSigning emailProtection timeStamping OCSPSigning anyExtendedKeyUsage' '--crl-url=' '--issuer-url=' '--ocsp-url=' '--digest=:sha256 sha384 sha512' '--passphrase-file=file' '--passphrase-env=' '1=live'
        case 'pki renew'
            set -a __quorate_flags --directory\t'PKI directory (default: the PKI of the current cluster)' --all\t'renews every certificate' --within\t'selects certificates that expire within this time' --new-key\t'also creates a new key' --ca\t'renews the CA certificate with the same key, so the certificates that it signed stay valid' --install\t'copies the certificates to the hosts of the current cluster and checks that the members serve them; without a selection, copies the existing certificates' --passphrase-file\t'read the passphrase from the first line of this file' --passphrase-env\t'read the passphrase from this environment variable' --sudo-password-file\t'read the sudo password for the hosts from the first line of this file' --sudo-password-env\t'read the sudo password for the hosts from this environment variable' --approve\t'runs without confirmation, but only if the plan matches this hash from --dry-run'
            set -a __quorate_kinds '--directory=directory' '--within=' '--passphrase-file=file' '--passphrase-env=' '--sudo-password-file=file' '--sudo-password-env=' '--approve=' '*=live'
        case 'pki import'
            set -a __quorate_flags --directory\t'PKI directory (default: the PKI of the current cluster)' --name\t'name of the certificate in the PKI (default: the name of the file)' --profile\t'profile of the certificate (default: detected from its usages)' --policy\t'cfssl ca-config.json that defines the profiles (default: the imported policy)' --replace\t'replaces the existing CA; the old CA is moved aside' --peer\t'imports into the peer PKI, if the cluster has a separate CA for peers' --passphrase-file\t'read the passphrase from the first line of this file' --passphrase-env\t'read the passphrase from this environment variable'
            set -a __quorate_kinds '--directory=directory' '--name=' '--profile=:server peer client combined' '--policy=file' '--passphrase-file=file' '--passphrase-env=' '1=file' '2=file'
        case 'pki export'
            set -a __quorate_flags --directory\t'PKI directory (default: the PKI of the current cluster)' --format\t'output format: one PEM file, one PKCS#12 file, the files for kubeadm, or separate files for the CA, the certificate and the key' --to\t'file to write, or directory for the formats files and kubeadm (default: NAME.pem, NAME.p12, NAME-tls or kubernetes-pki)' --passphrase-file\t'read the passphrase from the first line of this file' --passphrase-env\t'read the passphrase from this environment variable'
            set -a __quorate_kinds '--directory=directory' '--format=:pem pkcs12 kubeadm files' '--to=file' '--passphrase-file=file' '--passphrase-env=' '1=live'
        case 'pki list'
            set -a __quorate_flags --directory\t'PKI directory (default: the PKI of the current cluster)' --served\t'connects to each member\'s client and peer port and shows the certificate it serves'
            set -a __quorate_kinds '--directory=directory'
        case 'pki expiring'
            set -a __quorate_flags --directory\t'PKI directory (default: the PKI of the current cluster)' --within\t'selects certificates that expire within this time' --served\t'connects to each member\'s client and peer port and shows the certificate it serves' --fail-on-warning\t'exit with status 1 if there is a warning'
            set -a __quorate_kinds '--directory=directory' '--within='
        case 'pki show'
            set -a __quorate_flags --directory\t'PKI directory (default: the PKI of the current cluster)'
            set -a __quorate_kinds '--directory=directory' '1=live'
        case 'pki verify'
            set -a __quorate_flags --directory\t'PKI directory (default: the PKI of the current cluster)' --profile\t'intended use of the certificate' --passphrase-file\t'read the passphrase from the first line of this file' --passphrase-env\t'read the passphrase from this environment variable' --fail-on-warning\t'exit with status 1 if there is a warning'
            set -a __quorate_kinds '--directory=directory' '--profile=:server peer client combined' '--passphrase-file=file' '--passphrase-env=' '1=file' '2=file' '3=file'
        case 'pki lint'
            set -a __quorate_flags --directory\t'PKI directory (default: the PKI of the current cluster)' --file\t'cluster file (default: the file of the current cluster)' --fail-on-warning\t'exit with status 1 if there is a warning' --member\t'a member with its names and addresses (default: all known members)' --config\t'a member\'s configuration: a YAML file, an environment file or a systemd unit' --etcd-version\t'etcd version that reads the configurations (default: the version in the cluster file, or any version)' --offline\t'does not query the members or their hosts'
            set -a __quorate_kinds '--directory=directory' '--file=file' '--member=' '--config=file' '--etcd-version='
        case 'pki rotate-ca'
            set -a __quorate_flags --file\t'cluster file to use instead of the file saved under the cluster\'s name' --until-step\t'stops after step 1, 2 or 3' --new-keys\t'replaces the keys even if they have a passphrase; the new keys have none' --allow-outage\t'allows a restart even if the cluster has no quorum until the member is back' --soak\t'how long the leader must stay the same before the next member is restarted' --passphrase-file\t'read the passphrase from the first line of this file' --passphrase-env\t'read the passphrase from this environment variable' --sudo-password-file\t'read the sudo password for the hosts from the first line of this file' --sudo-password-env\t'read the sudo password for the hosts from this environment variable' --approve\t'runs without confirmation, but only if the plan matches this hash from --dry-run'
            set -a __quorate_kinds '--file=file' '--until-step=' '--soak=' '--passphrase-file=file' '--passphrase-env=' '--sudo-password-file=file' '--sudo-password-env=' '--approve=' '1=live'
        case host
            set -a __quorate_words facts\t'Shows the operating system, memory, disk, clock and etcd of each host' exec\t'Runs a command on several hosts at once' logs\t'Shows the journals of several hosts, merged by time' trust\t'Shows SSH host keys and adds unknown ones to known_hosts' copy-key\t'Copies your SSH public key to hosts, asking for the password once'
        case 'host facts'
            set -a __quorate_flags --hosts\t'members from the cluster file, user@host:port, or hosts from ~/.ssh/config (default: all members)' --file\t'cluster file to use instead of the file of the current cluster' --ssh-user\t'user to log in as' --identity\t'a private key to log in with' --jump\t'jump host to connect through' --known-hosts\t'known hosts file to use instead of ~/.ssh/known_hosts' --accept-new\t'accepts and saves unknown host keys; changed host keys are never accepted' --width\t'number of hosts to work on at the same time'
            set -a __quorate_kinds '--hosts=live' '--file=file' '--ssh-user=' '--identity=file' '--jump=' '--known-hosts=file' '--width='
        case 'host exec'
            set -a __quorate_flags --diff\t'shows only how hosts differ from the most common output' --rolling\t'runs on one host at a time, or on --width hosts at a time; stops at the first failure' --sudo\t'runs as root, with sudo if needed' --sudo-password-file\t'read the sudo password for the hosts from the first line of this file' --sudo-password-env\t'read the sudo password for the hosts from this environment variable' --hosts\t'members from the cluster file, user@host:port, or hosts from ~/.ssh/config (default: all members)' --file\t'cluster file to use instead of the file of the current cluster' --ssh-user\t'user to log in as' --identity\t'a private key to log in with' --jump\t'jump host to connect through' --known-hosts\t'known hosts file to use instead of ~/.ssh/known_hosts' --accept-new\t'accepts and saves unknown host keys; changed host keys are never accepted' --width\t'number of hosts to work on at the same time'
            set -a __quorate_kinds '--sudo-password-file=file' '--sudo-password-env=' '--hosts=live' '--file=file' '--ssh-user=' '--identity=file' '--jump=' '--known-hosts=file' '--width=' '*='
        case 'host logs'
            set -a __quorate_flags --unit\t'the systemd unit' --lines\t'number of entries from each host' --since\t'show entries since this time: 10m, 2h, today or "2026-01-31 14:00" (UTC)' --follow\t'keep showing new entries until interrupted' --explain\t'quote each error once, and explain known etcd log messages' --sudo\t'runs as root, with sudo if needed' --sudo-password-file\t'read the sudo password for the hosts from the first line of this file' --sudo-password-env\t'read the sudo password for the hosts from this environment variable' --hosts\t'members from the cluster file, user@host:port, or hosts from ~/.ssh/config (default: all members)' --file\t'cluster file to use instead of the file of the current cluster' --ssh-user\t'user to log in as' --identity\t'a private key to log in with' --jump\t'jump host to connect through' --known-hosts\t'known hosts file to use instead of ~/.ssh/known_hosts' --accept-new\t'accepts and saves unknown host keys; changed host keys are never accepted' --width\t'number of hosts to work on at the same time'
            set -a __quorate_kinds '--unit=' '--lines=' '-n=' '--since=' '--sudo-password-file=file' '--sudo-password-env=' '--hosts=live' '--file=file' '--ssh-user=' '--identity=file' '--jump=' '--known-hosts=file' '--width=' '*=live'
        case 'host trust'
            set -a __quorate_flags --hosts\t'members from the cluster file, user@host:port, or hosts from ~/.ssh/config (default: all members)' --file\t'cluster file to use instead of the file of the current cluster' --ssh-user\t'user to log in as' --identity\t'a private key to log in with' --jump\t'jump host to connect through' --known-hosts\t'known hosts file to use instead of ~/.ssh/known_hosts' --accept-new\t'accepts and saves unknown host keys; changed host keys are never accepted' --width\t'number of hosts to work on at the same time'
            set -a __quorate_kinds '--hosts=live' '--file=file' '--ssh-user=' '--identity=file' '--jump=' '--known-hosts=file' '--width='
        case 'host copy-key'
            set -a __quorate_flags --public-key\t'the public key to copy (default: the first of ~/.ssh/id_ed25519.pub, id_ecdsa.pub, id_rsa.pub)' --hosts\t'members from the cluster file, user@host:port, or hosts from ~/.ssh/config (default: all members)' --file\t'cluster file to use instead of the file of the current cluster' --ssh-user\t'user to log in as' --identity\t'a private key to log in with' --jump\t'jump host to connect through' --known-hosts\t'known hosts file to use instead of ~/.ssh/known_hosts' --accept-new\t'accepts and saves unknown host keys; changed host keys are never accepted' --width\t'number of hosts to work on at the same time'
            set -a __quorate_kinds '--public-key=file' '--hosts=live' '--file=file' '--ssh-user=' '--identity=file' '--jump=' '--known-hosts=file' '--width='
        case on
            set -a __quorate_flags --diff\t'shows only how hosts differ from the most common output' --rolling\t'runs on one host at a time, or on --width hosts at a time; stops at the first failure' --sudo\t'runs as root, with sudo if needed' --sudo-password-file\t'read the sudo password for the hosts from the first line of this file' --sudo-password-env\t'read the sudo password for the hosts from this environment variable' --file\t'cluster file to use instead of the file of the current cluster' --ssh-user\t'user to log in as' --identity\t'a private key to log in with' --jump\t'jump host to connect through' --known-hosts\t'known hosts file to use instead of ~/.ssh/known_hosts' --accept-new\t'accepts and saves unknown host keys; changed host keys are never accepted' --width\t'number of hosts to work on at the same time'
            set -a __quorate_kinds '--sudo-password-file=file' '--sudo-password-env=' '--file=file' '--ssh-user=' '--identity=file' '--jump=' '--known-hosts=file' '--width=' '1=live' '*='
        case audit
            set -a __quorate_words show\t'Shows who changed what, according to the audit log' verify\t'Checks that no entry of the audit log was changed or removed'
        case 'audit show'
            set -a __quorate_flags --since\t'show only entries from this period before now, such as 2h or 7d' --limit\t'maximum number of entries; the newest are shown' --all\t'include read-only commands, every step, and every command that was run on a host' --file\t'the audit log (default: audit.jsonl in Quorate\'s state directory)'
            set -a __quorate_kinds '--since=' '--limit=' '-n=' '--file=file' '1=live'
        case 'audit verify'
            set -a __quorate_flags --hash\t'the last hash from an earlier check, which the log must still contain' --file\t'the audit log (default: audit.jsonl in Quorate\'s state directory)'
            set -a __quorate_kinds '--hash=' '--file=file'
        case sandbox
            set -a __quorate_words up\t'Creates or repairs the sandbox, a cluster for practice on this machine' down\t'Stops the sandbox' status\t'Shows the processes of the sandbox members' start\t'Starts a member' stop\t'Stops a member cleanly (SIGTERM)' kill\t'Kills a member (SIGKILL) to simulate a crash' pause\t'Pauses a member (SIGSTOP) so that it does not respond' resume\t'Resumes a paused member'
        case 'sandbox up'
            set -a __quorate_flags --members\t'number of members of a new sandbox (default 3)' --etcd-version\t'the etcd version of a new sandbox (default: the newest on this machine)'
            set -a __quorate_kinds '--members=' '--etcd-version='
        case 'sandbox down'
            set -a __quorate_flags --purge\t'also delete the data, certificates and settings; snapshots are kept' --approve\t'runs without confirmation, but only if the plan matches this hash from --dry-run'
            set -a __quorate_kinds '--approve='
        case 'sandbox status'
        case 'sandbox start'
            set -a __quorate_kinds '1=live'
        case 'sandbox stop'
            set -a __quorate_kinds '1=live'
        case 'sandbox kill'
            set -a __quorate_kinds '1=live'
        case 'sandbox pause'
            set -a __quorate_kinds '1=live'
        case 'sandbox resume'
            set -a __quorate_kinds '1=live'
        case drill
            set -a __quorate_words list\t'Lists the disasters that you can practise' start\t'Breaks a cluster on purpose so that you can practise the repair' check\t'Checks the repair, and shows how long it took' end\t'Ends a drill and undoes any remaining damage'
        case 'drill list'
        case 'drill start'
            set -a __quorate_flags --file\t'cluster file to use instead of the file saved under the cluster\'s name' --passphrase-file\t'read the passphrase from the first line of this file' --passphrase-env\t'read the passphrase from this environment variable' --sudo-password-file\t'read the sudo password for the hosts from the first line of this file' --sudo-password-env\t'read the sudo password for the hosts from this environment variable' --approve\t'runs without confirmation, but only if the plan matches this hash from --dry-run'
            set -a __quorate_kinds '--file=file' '--passphrase-file=file' '--passphrase-env=' '--sudo-password-file=file' '--sudo-password-env=' '--approve=' '1=:disk-lost host-lost quorum-lost all-lost no-space certificates-expired ca-rotated keys-deleted corrupt-member network-split snapshot-damaged upgrade-stopped two-clusters locked-out failing-disk all-damaged random' '2=live'
        case 'drill check'
            set -a __quorate_flags --file\t'cluster file to use instead of the file saved under the cluster\'s name' --passphrase-file\t'read the passphrase from the first line of this file' --passphrase-env\t'read the passphrase from this environment variable' --wait\t'keep checking until the drill is passed, for at most this time'
            set -a __quorate_kinds '--file=file' '--passphrase-file=file' '--passphrase-env=' '--wait=' '1=live'
        case 'drill end'
            set -a __quorate_flags --file\t'cluster file to use instead of the file saved under the cluster\'s name' --passphrase-file\t'read the passphrase from the first line of this file' --passphrase-env\t'read the passphrase from this environment variable' --sudo-password-file\t'read the sudo password for the hosts from the first line of this file' --sudo-password-env\t'read the sudo password for the hosts from this environment variable' --approve\t'runs without confirmation, but only if the plan matches this hash from --dry-run'
            set -a __quorate_kinds '--file=file' '--passphrase-file=file' '--passphrase-env=' '--sudo-password-file=file' '--sudo-password-env=' '--approve=' '1=live'
        case history
            set -a __quorate_kinds '1='
        case help
            set -a __quorate_flags --man\t'prints all help as a manual page: quorate help --man | man -l -' --markdown\t'prints all help as a Markdown reference'
            set -a __quorate_kinds '*=live'
        case options
        case version
            set -a __quorate_flags --cluster\t'shows the etcd version of each member and its known problems'
        case clear
        case jobs
            set -a __quorate_flags --persist\t'applies to the background processes of QUORATE_PERSIST instead of the jobs'
        case fg
            set -a __quorate_kinds '1='
        case stop
            set -a __quorate_flags --persist\t'applies to the background processes of QUORATE_PERSIST instead of the jobs'
            set -a __quorate_kinds '1='
        case completion
            set -a __quorate_kinds '1=:bash zsh fish'
        case wait
            set -a __quorate_kinds '*=live'
        case assert
            set -a __quorate_kinds '*=live'
        case record
            set -a __quorate_words start\t'Starts recording the commands that you type to a script' stop\t'Stops recording commands'
        case 'record start'
            set -a __quorate_kinds '1=file'
        case 'record stop'
        case every
            set -a __quorate_flags --count\t'number of runs; the results are printed one after another'
            set -a __quorate_kinds '--count=' '-n=' '1=' '*=live'
        case explain
            set -a __quorate_kinds '*=live'
        case export-as
            set -a __quorate_kinds '1=:etcdctl bash ansible' '*=live'
        case run
            set -a __quorate_flags --set\t'sets the variable $name; can be repeated' --keep-going\t'continues after a command fails' --echo\t'prints each command before running it' --step\t'asks before running each command' --from\t'starts at this line number; earlier lines are skipped, except let, on-error, use, set and similar commands'
            set -a __quorate_kinds '--set=' '--from=' '1=file'
        case exit
            set -a __quorate_kinds '1='
        case compact
            set -a __quorate_flags --keep\t'the number of newest revisions to keep' --older\t'remove the history that is older than this, such as 1h' --physical\t'wait until the old revisions have been removed from the database'
            set -a __quorate_kinds '--keep=' '--older=' '1=live'
        case '*'
            return 1
    end
    set -a __quorate_flags --endpoints\t'comma-separated list of cluster endpoints, with or without a scheme' --cacert\t'CA bundle for verifying server certificates' --cert\t'client certificate file' --key\t'private key file for the client certificate' --discovery-srv\t'domain whose DNS SRV records list the endpoints' --discovery-srv-name\t'service name to look up in the SRV records' --insecure-discovery\t'accepts endpoints without TLS from the SRV records; set to false to ignore them' --insecure-transport\t'allows connections without TLS; set to false to use TLS even without certificate files or https://' --insecure-skip-tls-verify\t'accepts any server certificate; use only for testing' --user\t'user name; prompts for the password if none is specified' --password\t'password of the user' --password-file\t'file whose first line is the password' --auth-jwt-token\t'authentication token to use instead of a user name and password' --dial-timeout\t'timeout for connecting to an endpoint' --command-timeout\t'timeout for one request, excluding the time to connect' --keepalive-time\t'idle time before a keepalive probe is sent' --keepalive-timeout\t'timeout for the response to a keepalive probe' --max-request-bytes\t'maximum size of a request in bytes (0: no limit)' --max-recv-bytes\t'maximum size of a response in bytes (0: no limit)' --write-out\t'output format' --compat\t'etcdctl version whose output format to use; auto matches the server version' --hex\t'prints keys, values and IDs in hexadecimal' --expand\t'prints tables with all columns, one field per line' --debug\t'adds stack traces to error messages' --full\t'shows what is otherwise omitted to fit the screen, and all steps of a plan' --yes\t'answers yes to all confirmation prompts' --dry-run\t'shows what would change, without changing anything' --context\t'saved context to use; an empty name uses no context' --cluster\t'same as --context' --at\t'queries only the named members (cluster means all members); same as @NAME before the command. Commands that read or restore past data take a time here instead' --help\t'shows help for the command'
    set -a __quorate_kinds '--endpoints=live' '--cacert=file' '--cert=file' '--key=file' '--discovery-srv=' '-d=' '--discovery-srv-name=' '--user=' '--password=' '--password-file=file' '--auth-jwt-token=' '--dial-timeout=' '--command-timeout=' '--keepalive-time=' '--keepalive-timeout=' '--max-request-bytes=' '--max-recv-bytes=' '--write-out=:auto table simple json yaml fields protobuf csv md jsonl prometheus' '-w=:auto table simple json yaml fields protobuf csv md jsonl prometheus' '--compat=:auto 3.5 3.6 3.7' '--context=live' '--cluster=live' '--at=live'
end

function __quorate_kind # what the value of a flag, or the argument at a position, is
    for row in $__quorate_kinds
        if test (string split -m1 = -- $row)[1] = "$argv[1]"
            string split -m1 = -- $row | tail -n 1
            return 0
        end
    end
    return 1
end

function __quorate_takes_arguments
    __quorate_kind 1 >/dev/null; or __quorate_kind '*' >/dev/null
end

function __quorate_value # proposes values of a kind; the second word is what stands before the value in the same word
    set -l prefix $argv[2]
    set -l value (string sub -s (math (string length -- "$prefix") + 1) -- (commandline -ct))
    switch "$argv[1]"
        case ':*'
            for choice in (string split ' ' -- (string sub -s 2 -- $argv[1]))
                printf '%s\0' $prefix$choice
            end
        case file
            string join0 -- (string replace -r '^' -- "$prefix" (__fish_complete_path $value))
        case directory
            string join0 -- (string replace -r '^' -- "$prefix" (__fish_complete_directories $value ''))
        case live
            __quorate_live
    end
end

function __quorate_live
    set -l typed (commandline -opc)
    set -l program quorate
    string match -q '*/quorate' -- $typed[1]; and set program $typed[1]
    set -l current (commandline -ct | string collect)
    $program __complete --shell=fish -- $typed[2..-1] "$(__quorate_meant $current)" 2>/dev/null
end

function __quorate_meant # a word without its quotes, of which the last may be open
    for close in '' "'" '"'
        string unescape -- "$argv[1]$close"; and return
    end
end

function __quorate
    set -l place ''
    set -l position 0
    set -l awaiting ''
    set -l dashes ''
    set -l current (commandline -ct)
    __quorate_at ''
    for word in (commandline -opc)[2..-1]
        if test -n "$awaiting"
            set awaiting ''
        else if test -z "$dashes"; and string match -q -- -- $word
            set dashes 1
        else if test -z "$dashes"; and string match -q -- '-?*' $word
            if not string match -q '*=*' -- $word; and __quorate_kind $word >/dev/null
                set awaiting $word
            end
        else if test -z "$dashes$place" -a $position -eq 0; and string match -q -- '@?*' $word
            continue # members to ask
        else if test $position -eq 0; and string match -q -- $word\t'*' $__quorate_words; or contains -- $word $__quorate_also
            set place (string trim -- "$place $word")
            __quorate_at $place
        else if test $position -eq 0; and test -n "$__quorate_words"; and not __quorate_takes_arguments
            __quorate_live
            return
        else
            set position (math $position + 1)
        end
    end
    if test -n "$awaiting"
        __quorate_value (__quorate_kind $awaiting) ''
    else if test -z "$dashes$place" -a $position -eq 0; and string match -q -- '@*' $current
        __quorate_live
    else if test -z "$dashes"; and string match -q -- '--*=*' $current
        set -l name (string split -m1 = -- $current)[1]
        __quorate_value (__quorate_kind $name) $name=
    else if test -z "$dashes"; and string match -q -- '-*' $current
        printf '%s\0' $__quorate_flags
    else
        test $position -eq 0; and test -n "$__quorate_words"; and printf '%s\0' $__quorate_words
        set -l kind (__quorate_kind (math $position + 1); or __quorate_kind '*')
        test -n "$kind"; and __quorate_value $kind ''
    end
end

complete -c quorate -f -a '(__quorate | string split0)'
