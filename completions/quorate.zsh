#compdef quorate
# Completion of quorate for zsh, made by "quorate completion zsh". Commands, flags and choices are in here; names of the
# cluster's keys, members and the like are asked of the program, which answers within a second or not at all.

_quorate_at() { # what may stand at a place among the command words
    next=() also=() flags=() kinds=()
    case $1 in
    '')
        next=('connect:Connects to a cluster and checks that it responds' 'use:Switches to a saved context and makes it the default for new consoles' 'context:list, current, show, explain, save, delete' 'whoami:Shows the user, roles and client certificate of the session' 'protect:Protects a context: changes require confirmation, and changes from scripts are refused' 'unprotect:Removes the protection of a context' 'unlock:Allows this console to change a protected context for a limited time' 'set:Changes a setting until the console exits' 'unset:Resets a setting that was changed with set' 'get:Gets a key or a range of keys' 'put:Puts a key into the store' 'del:Deletes a key or a range of keys' 'txn:Runs requests as one transaction' 'compaction:Compacts the history up to a revision' 'edit:Changes the value of a key in an editor' 'kv:history, diff, revert, export, import' 'watch:Watches keys and prints every change' 'lease:grant, revoke, timetolive, list, keep-alive' 'lock:Holds a lock until you interrupt it, or while a command runs' 'elect:Campaigns in an election and leads until interrupted, or shows the leader' 'kube:ls, get, masterleases, restore, restart' 'member:list, add, remove, update, promote, replace' 'move-leader:Transfers leadership to another member' 'auth:enable, disable, status' 'user:add, delete, get, list, passwd, grant-role, revoke-role' 'role:add, delete, get, list, grant-permission, revoke-permission' 'access:can' 'cluster:init, list, show, lint, import, export, adopt, plan, up, drift, restart, guard, down, pause, resume, abort, old-data, grow, shrink, migrate, upgrade, downgrade' 'quorum:table' 'status:Shows every member of the cluster, and whether the cluster has quorum' 'doctor:Checks the cluster for problems and suggests how to fix them' 'top:Shows a live view of the members' 'clients:Shows the applications and clients that use the cluster' 'endpoint:status, health, hashkv' 'alarm:list, disarm' 'downgrade:validate, enable, cancel' 'check:perf, datascale' 'make-mirror:Copies keys to another cluster and keeps them up to date' 'snapshot:save, status, verify, restore, follow, hashkv, drill, inspect, ls, get, diff, put-back, list, copy, prune, schedule' 'recover:Diagnoses a broken cluster, and shows how to repair it' 'runbook:Explains a type of failure and how to repair it' 'tree:Shows the keys below a prefix as a tree, with their number and size' 'defrag:Defragments databases, which returns free space to the file system' 'space:Shows how full the databases are, and what fills them' 'pki:init, unlock, lock, revoke, crl, issue, request, renew, import, export, list, expiring, show, verify, lint, rotate-ca' 'host:facts, exec, logs, trust, copy-key' 'on:Runs a command on all hosts, or on the specified hosts' 'audit:show, verify' 'sandbox:up, down, status, start, stop, kill, pause, resume' 'drill:list, start, check, end' 'history:Lists the commands that you have typed for this cluster' 'help:Shows help for a command or a topic, or searches the help' 'options:Lists the options that all commands accept' 'version:Prints the compatible etcdctl version and the API version' 'clear:Clears the screen' 'jobs:Lists the background jobs and their progress' 'fg:Shows the output of a job and lets you answer its questions' 'stop:Stops a job, as Ctrl-C stops a command' 'completion:Prints a completion script for a shell' 'wait:Waits until a condition is true, and fails after a timeout' 'assert:Fails if a condition is false, which stops a script' 'record:start, stop' 'every:Runs a command repeatedly and highlights changes' 'explain:Shows what a command would do, without doing it' 'export-as:Converts a command to an etcdctl command, a bash script or an Ansible playbook' 'run:Runs the commands in a script file' 'exit:Exits the console or the script')
        also=(compact)
        flags=('--command:runs these commands, separated by ; or newlines' '--set:sets the variable $name; can be repeated' '--keep-going:continues after a command fails' '--echo:prints each command before running it' '--version:prints the version of Quorate')
        kinds=('--command=' '-c=' '--set=')
        ;;
    connect)
        flags=('--save:saves the connection as a context with this name; the first saved context becomes the default for new consoles' '--force:replaces a protected or managed context even if it belongs to another cluster' '--namespace:the Kubernetes namespace in which etcd runs as a StatefulSet' '--kube-context:with --namespace: the context of kubectl (default: its current context)' '--kubeconfig:with --namespace: the kubeconfig file (default: that of kubectl)' '--statefulset:with --namespace: the StatefulSet, if several run etcd')
        kinds=('--save=' '--namespace=' '--kube-context=' '--kubeconfig=file' '--statefulset=' '*=live')
        ;;
    use)
        flags=('--none:uses no context, only the settings from the environment')
        kinds=('1=live')
        ;;
    context)
        next=('list:Lists the saved contexts' 'current:Shows the name of the current context' 'show:Shows the settings of a saved context' 'explain:Shows every setting in effect and where it comes from' 'save:Saves the current connection as a context' 'delete:Deletes a saved context; its history, PKI and cluster file are kept')
        ;;
    'context list')
        ;;
    'context current')
        ;;
    'context show')
        kinds=('1=live')
        ;;
    'context explain')
        ;;
    'context save')
        flags=('--force:replaces a protected or managed context even if it belongs to another cluster')
        kinds=('1=')
        ;;
    'context delete')
        kinds=('1=live')
        ;;
    whoami)
        ;;
    protect)
        kinds=('1=live')
        ;;
    unprotect)
        kinds=('1=live')
        ;;
    unlock)
        kinds=('1=' '*=')
        ;;
    set)
        kinds=('1=:endpoints cacert cert key discovery-srv discovery-srv-name insecure-discovery insecure-transport insecure-skip-tls-verify user password-file dial-timeout command-timeout keepalive-time keepalive-timeout max-request-bytes max-recv-bytes write-out compat hex expand debug history-values secret-words pager timing tunnel full yes dry-run' '2=')
        ;;
    unset)
        kinds=('1=:endpoints cacert cert key discovery-srv discovery-srv-name insecure-discovery insecure-transport insecure-skip-tls-verify user password-file dial-timeout command-timeout keepalive-time keepalive-timeout max-request-bytes max-recv-bytes write-out compat hex expand debug history-values secret-words pager timing tunnel full yes dry-run')
        ;;
    get)
        flags=('--prefix:get all keys that begin with the key' '--from-key:get all keys that are greater than or equal to the key, in byte order' '--search:get only the keys whose name or value contains this text, ignoring case; the key is used as a prefix' '--keys-only:get the keys without their values' '--count-only:get only the number of keys' '--print-value-only:write values without their keys, in the simple format' '--limit:maximum number of results (0: all)' '--rev:the revision to read; 0 means the current revision' '--sort-by:the field to sort the results by' '--order:sort order (default ASCEND)' '--consistency:l: linearizable (confirmed by a quorum); s: serializable (read from one member, and possibly stale)' '--fail-missing:set the exit status to 7 if no key is found' '--min-create-rev:only keys created at this revision or later' '--max-create-rev:only keys created at this revision or earlier' '--min-mod-rev:only keys last changed at this revision or later' '--max-mod-rev:only keys last changed at this revision or earlier' '--stream:read through a stream, as etcdctl 3.7 does; the output is the same')
        kinds=('--search=' '--limit=' '--rev=' '--sort-by=:KEY VERSION CREATE MODIFY VALUE' '--order=:ASCEND DESCEND' '--consistency=:l s' '--min-create-rev=' '--max-create-rev=' '--min-mod-rev=' '--max-mod-rev=' '1=live' '2=live')
        ;;
    put)
        flags=('--from-file:read the value from this file' '--lease:lease ID (hexadecimal) to attach to the key' '--ttl:time to live, in seconds or as a duration such as 10m: grants a lease for the key' '--prev-kv:return the previous key-value pair' '--ignore-value:keep the key'\''s current value' '--ignore-lease:keep the key'\''s current lease')
        kinds=('--from-file=file' '--lease=live' '--ttl=' '1=live' '2=')
        ;;
    del)
        flags=('--prefix:delete all keys that begin with the key' '--from-key:delete all keys that are greater than or equal to the key, in byte order' '--range:delete the range from the key to the range end' '--prev-kv:return the deleted key-value pairs' '--undo-file:save a copy of the deleted keys on this machine; =false disables the copy')
        kinds=('1=live' '2=live')
        ;;
    txn)
        flags=('--interactive:print a heading before each section is read' '--compare:a comparison: '\''mod("KEY") = "0"'\''; can be repeated' '--then:a get, put or del to run if all comparisons are true; can be repeated' '--else:a get, put or del to run otherwise; can be repeated')
        kinds=('--compare=' '--then=' '--else=')
        ;;
    compaction)
        flags=('--keep:the number of newest revisions to keep' '--older:remove the history that is older than this, such as 1h' '--physical:wait until the old revisions have been removed from the database')
        kinds=('--keep=' '--older=' '1=live')
        ;;
    edit)
        kinds=('1=live')
        ;;
    kv)
        next=('history:Shows every version of a key that etcd still has' 'diff:Shows how keys differ between two revisions, or between a revision and the current data' 'revert:Restores keys to their values at an earlier revision or time' 'export:Writes the keys with a prefix to a JSON or YAML file' 'import:Writes the keys of a JSON or YAML file to the cluster')
        ;;
    'kv history')
        flags=('--prefix:list the changes and deletions of all keys that begin with the key' '--limit:maximum number of versions to show, starting with the newest')
        kinds=('--limit=' '1=live')
        ;;
    'kv diff')
        flags=('--rev:one revision to compare with the current data, or two revisions to compare with each other' '--at:a time instead of --rev, such as 10:42 or '\''20m ago'\''; specify it twice to compare two times')
        kinds=('--rev=live' '--at=' '*=live')
        ;;
    'kv revert')
        flags=('--prefix:revert all keys that begin with the key' '--rev:the revision whose values are restored' '--at:a time to use instead of --rev: 10:42, '\''2026-03-01 10:42 UTC'\'' or '\''20m ago'\''' '--last:undo the last command that wrote to the cluster from this machine' '--undo-file:restore the keys from an undo file that del saved' '--permanent:also write the keys whose leases no longer exist, as keys that never expire')
        kinds=('--rev=live' '--at=' '--undo-file=file' '1=live')
        ;;
    'kv export')
        kinds=('1=live' '2=file')
        ;;
    'kv import')
        flags=('--prefix:refuse the file if one of its keys does not have this prefix' '--delete:also delete the keys with the --prefix that are not in the file' '--permanent:also write the keys whose leases no longer exist, as keys that never expire')
        kinds=('--prefix=live' '1=file')
        ;;
    watch)
        flags=('--interactive:read watches line by line' '--prefix:watch all keys that begin with the key' '--rev:revision to start from (0 means the current revision)' '--prev-kv:also show the previous value' '--progress-notify:report the revision periodically when there are no changes' '--background:runs the command as a background job, like & at the end of the command')
        kinds=('--rev=' '*=live')
        ;;
    lease)
        next=('grant:Creates a lease' 'revoke:Revokes a lease and deletes the keys that are attached to it' 'timetolive:Shows the remaining time of a lease' 'list:Lists the leases' 'keep-alive:Renews a lease until interrupted')
        ;;
    'lease grant')
        kinds=('1=')
        ;;
    'lease revoke')
        kinds=('1=live')
        ;;
    'lease timetolive')
        flags=('--keys:show the keys that are attached to the lease')
        kinds=('1=live')
        ;;
    'lease list')
        ;;
    'lease keep-alive')
        flags=('--once:renew the lease once and exit')
        kinds=('1=live')
        ;;
    lock)
        flags=('--ttl:seconds until the lock is released if the console crashes')
        kinds=('--ttl=' '1=live' '*=')
        ;;
    elect)
        flags=('--listen:only show the leader')
        kinds=('1=live' '2=')
        ;;
    kube)
        next=('ls:Lists the Kubernetes resources with their sizes, or the objects of one resource' 'get:Shows a Kubernetes object as YAML' 'masterleases:Lists the registered API servers and finds stale ones' 'restore:Restores a deleted Kubernetes namespace or object' 'restart:Restarts the Kubernetes API servers, one at a time')
        ;;
    'kube ls')
        flags=('--namespace:namespace of the objects' '--rev:the revision to read; 0 means the current revision' '--snapshot:read this snapshot or continuous backup instead of the cluster' '--etcd-prefix:the API server'\''s --etcd-prefix')
        kinds=('--namespace=live' '-n=live' '--rev=live' '--snapshot=live' '--etcd-prefix=live' '1=live')
        ;;
    'kube get')
        flags=('--namespace:namespace of the objects' '--output:format, as in kubectl (default yaml)' '--show-secrets:show the data and annotations of a secret' '--show-managed-fields:show metadata.managedFields' '--rev:the revision to read; 0 means the current revision' '--snapshot:read this snapshot or continuous backup instead of the cluster' '--etcd-prefix:the API server'\''s --etcd-prefix')
        kinds=('--namespace=live' '-n=live' '--output=:yaml json' '-o=:yaml json' '--rev=live' '--snapshot=live' '--etcd-prefix=live' '1=live' '2=live')
        ;;
    'kube masterleases')
        flags=('--etcd-prefix:the API server'\''s --etcd-prefix')
        kinds=('--etcd-prefix=live')
        ;;
    'kube restore')
        flags=('--namespace:namespace of the objects' '--rev:the revision to restore from (default: the last revision before the deletion)' '--at:a time to use instead of --rev: 10:42, '\''2026-03-01 10:42 UTC'\'' or '\''20m ago'\''' '--snapshot:the snapshot or continuous backup to restore from' '--overwrite:also replace existing objects that have changed' '--controllers-restarted:confirm that every kube-controller-manager was restarted or stopped after the deletion' '--etcd-prefix:the API server'\''s --etcd-prefix' '--sudo-password-file:read the sudo password for the hosts from the first line of this file' '--sudo-password-env:read the sudo password for the hosts from this environment variable')
        kinds=('--namespace=live' '-n=live' '--rev=live' '--at=' '--snapshot=live' '--etcd-prefix=live' '--sudo-password-file=file' '--sudo-password-env=' '1=live' '2=live')
        ;;
    'kube restart')
        flags=('--file:cluster file to use instead of the file saved under the cluster'\''s name' '--sudo-password-file:read the sudo password for the hosts from the first line of this file' '--sudo-password-env:read the sudo password for the hosts from this environment variable' '--approve:runs without confirmation, but only if the plan matches this hash from --dry-run')
        kinds=('--file=file' '--sudo-password-file=file' '--sudo-password-env=' '--approve=' '1=live')
        ;;
    member)
        next=('list:Lists the members of the cluster' 'add:Adds a member, which counts toward the quorum even before it has started' 'remove:Removes a member permanently' 'update:Changes the peer URLs of a member' 'promote:Promotes a learner to a voting member' 'replace:Replaces a member whose disk or host is lost')
        ;;
    'member list')
        flags=('--consistency:linearizable (l), or serializable (s), which works without a quorum')
        kinds=('--consistency=:l s')
        ;;
    'member add')
        flags=('--peer-urls:comma-separated peer URLs of the member' '--learner:adds the member as a learner, which does not vote until it is promoted')
        kinds=('--peer-urls=' '1=')
        ;;
    'member remove')
        kinds=('1=live')
        ;;
    'member update')
        flags=('--peer-urls:comma-separated peer URLs of the member')
        kinds=('--peer-urls=' '1=live')
        ;;
    'member promote')
        kinds=('1=live')
        ;;
    'member replace')
        flags=('--file:cluster file to use instead of the file saved under the cluster'\''s name' '--sudo-password-file:read the sudo password for the hosts from the first line of this file' '--sudo-password-env:read the sudo password for the hosts from this environment variable' '--approve:runs without confirmation, but only if the plan matches this hash from --dry-run' '--host:address of the new host (default: the same host)' '--park:moves aside existing data of a different etcd in a member'\''s data directory' '--passphrase-file:read the passphrase from the first line of this file' '--passphrase-env:read the passphrase from this environment variable')
        kinds=('--file=file' '--sudo-password-file=file' '--sudo-password-env=' '--approve=' '--host=' '--passphrase-file=file' '--passphrase-env=' '1=live' '2=live')
        ;;
    move-leader)
        kinds=('1=live')
        ;;
    auth)
        next=('enable:Enables authentication: every client must log in' 'disable:Disables authentication: clients do not have to log in' 'status:Shows whether authentication is enabled (etcd 3.5 and newer)')
        ;;
    'auth enable')
        flags=('--confirm-within:at a terminal, how long to wait for confirmation before authentication is disabled again' '--verify-login:in a script, enables authentication only if the current user can log in and has the role root')
        kinds=('--confirm-within=')
        ;;
    'auth disable')
        ;;
    'auth status')
        ;;
    user)
        next=('add:Adds a user' 'delete:Deletes a user' 'get:Shows the roles of a user' 'list:Lists the users' 'passwd:Changes the password of a user' 'grant-role:Grants a role to a user' 'revoke-role:Revokes a role from a user')
        ;;
    'user add')
        flags=('--interactive:prompts for the password twice; with =false, reads one line from standard input' '--new-user-password:the password; it is visible to anyone who can see the command' '--no-password:creates the user without a password; the user logs in with a certificate whose common name is the user name')
        kinds=('--new-user-password=' '1=')
        ;;
    'user delete')
        kinds=('1=live')
        ;;
    'user get')
        flags=('--detail:also show the permissions of each role')
        kinds=('1=live')
        ;;
    'user list')
        ;;
    'user passwd')
        flags=('--interactive:prompts for the password twice; with =false, reads one line from standard input' '--new-user-password:the password; it is visible to anyone who can see the command')
        kinds=('--new-user-password=' '1=live')
        ;;
    'user grant-role')
        kinds=('1=live' '2=live')
        ;;
    'user revoke-role')
        kinds=('1=live' '2=live')
        ;;
    role)
        next=('add:Adds a role without permissions' 'delete:Deletes a role' 'get:Shows the permissions of a role' 'list:Lists the roles' 'grant-permission:Grants a role permission to read or write keys' 'revoke-permission:Revokes a permission from a role')
        ;;
    'role add')
        kinds=('1=')
        ;;
    'role delete')
        kinds=('1=live')
        ;;
    'role get')
        kinds=('1=live')
        ;;
    'role list')
        ;;
    'role grant-permission')
        flags=('--prefix:grants all keys that begin with the key' '--from-key:grants all keys that are greater than or equal to the key, in byte order')
        kinds=('1=live' '2=:read write readwrite' '3=live' '4=live')
        ;;
    'role revoke-permission')
        flags=('--prefix:revokes all keys that begin with the key' '--from-key:revokes all keys that are greater than or equal to the key, in byte order')
        kinds=('1=live' '2=live' '3=live')
        ;;
    access)
        next=('can:Checks whether a user may read or write keys, and shows which role allows it')
        ;;
    'access can')
        flags=('--prefix:checks all keys that begin with the key' '--from-key:checks all keys that are greater than or equal to the key, in byte order')
        kinds=('1=live' '2=:read write' '3=live' '4=live')
        ;;
    cluster)
        next=('init:Creates a cluster file with the usual settings and their defaults' 'list:Lists the clusters that have a cluster file' 'show:Shows the members and settings in a cluster file' 'lint:Checks a cluster file for errors and bad practice' 'import:Creates a cluster file from an inventory or from the members'\'' configuration files' 'export:Exports a cluster'\''s settings for Patroni, Vault, kubeadm, Ansible, ssh or a shell' 'adopt:Creates a cluster file from a running cluster' 'plan:Shows the changes that '\''cluster up'\'' would make' 'up:Builds the cluster on its hosts, or repairs what is missing' 'drift:Shows where the hosts differ from the cluster file' 'restart:Restarts members one at a time while the cluster stays available' 'guard:Prevents members from starting without their data' 'down:Removes a cluster, or one member, from its hosts' 'pause:Pauses a rolling change before the next member' 'resume:Continues a rolling change that was paused or interrupted' 'abort:Aborts a rolling change before the next member' 'old-data:Lists or deletes the old data that repairs have moved aside' 'grow:Adds one or more members on new hosts' 'shrink:Removes a member from the cluster, from its host and from the cluster file' 'migrate:Moves members to new hosts, one at a time' 'upgrade:Upgrades a cluster to a newer version of etcd, one member at a time' 'downgrade:Downgrades a cluster to an older version of etcd, one member at a time')
        ;;
    'cluster init')
        flags=('--member:a member; add @HOST if SSH must connect to a different host than the address' '--like:starts from the settings of an example: distro-package, shared-certs, yaml-config, six-members, unit-flags' '--etcd-version:version of etcd to run' '--ssh-user:user name for SSH logins to the hosts' '--identity:a private SSH key for logins to the hosts; its path is saved in the cluster file' '--file:cluster file to use instead of the file saved under the cluster'\''s name' '--force:replaces an existing file and keeps the old file as FILE.before' '--print:prints the file to standard output instead of saving it')
        kinds=('--member=' '--like=:distro-package shared-certs yaml-config six-members unit-flags 000 001 002 003 004' '--etcd-version=' '--ssh-user=' '--identity=file' '--file=file' '1=')
        ;;
    'cluster list')
        ;;
    'cluster show')
        flags=('--file:cluster file to use instead of the file saved under the cluster'\''s name' '--member:shows the configuration that this member will get')
        kinds=('--file=file' '--member=' '1=live')
        ;;
    'cluster lint')
        flags=('--file:cluster file to use instead of the file saved under the cluster'\''s name' '--no-resolve:skips DNS lookups' '--fail-on-warning:exit with status 1 if there is a warning')
        kinds=('--file=file' '1=live')
        ;;
    'cluster import')
        flags=('--as:source format (default: detected)' '--group:group in the Ansible inventory (default: etcd, if that group exists)' '--hcloud:gets the list of servers from hcloud' '--selector:gets the servers that have these labels from hcloud' '--like:starts from the settings of an example: distro-package, shared-certs, yaml-config, six-members, unit-flags' '--etcd-version:version of etcd to run' '--ssh-user:user name for SSH logins to the hosts' '--identity:a private SSH key for logins to the hosts; its path is saved in the cluster file' '--file:cluster file to use instead of the file saved under the cluster'\''s name' '--force:replaces an existing file and keeps the old file as FILE.before' '--print:prints the file to standard output instead of saving it')
        kinds=('--as=:hcloud ansible table' '--group=' '--selector=' '--like=:distro-package shared-certs yaml-config six-members unit-flags 000 001 002 003 004' '--etcd-version=' '--ssh-user=' '--identity=file' '--file=file' '1=' '2=file')
        ;;
    'cluster export')
        flags=('--file:cluster file to use instead of the file saved under the cluster'\''s name' '--certificate:for patroni and vault: the application'\''s certificate in the PKI (default: patroni or vault)')
        kinds=('--file=file' '--certificate=live' '1=:kubeadm environment aliases ansible ssh-config patroni vault' '2=live')
        ;;
    'cluster adopt')
        flags=('--host:the SSH host of a member, if it differs from the host in the member'\''s URL' '--hosts:find the members on these hosts instead of querying the cluster, which may be down' '--copy-certificate:with --hosts: copy a member'\''s certificate and key to this machine, and connect with them' '--unit:the systemd unit that starts etcd, if it is not found automatically' '--ssh-user:user name for SSH logins to the hosts' '--identity:a private SSH key for logins to the hosts; its path is saved in the cluster file' '--accept-new:accept and save unknown host keys without asking' '--file:cluster file to use instead of the file saved under the cluster'\''s name' '--force:replaces an existing file and keeps the old file as FILE.before' '--print:prints the file to standard output instead of saving it' '--namespace:the Kubernetes namespace in which etcd runs as a StatefulSet' '--kube-context:with --namespace: the context of kubectl (default: its current context)' '--kubeconfig:with --namespace: the kubeconfig file (default: that of kubectl)' '--statefulset:with --namespace: the StatefulSet, if several run etcd' '--helper-image:for a StatefulSet: an image with busybox or similar tools, for temporary pods (default: busybox:1.37)' '--sudo-password-file:read the sudo password for the hosts from the first line of this file' '--sudo-password-env:read the sudo password for the hosts from this environment variable' '--update:update this machine'\''s copy of the cluster from the record on its hosts; local edits are kept' '--from:with --update: use the record on the host of this member, if the records have forked' '--keep-file:with --update: do not change the cluster file; the next '\''cluster up'\'' then undoes the changes that it lacks')
        kinds=('--host=live' '--hosts=' '--unit=' '--ssh-user=' '--identity=file' '--file=file' '--namespace=' '--kube-context=' '--kubeconfig=file' '--statefulset=' '--helper-image=' '--sudo-password-file=file' '--sudo-password-env=' '--from=live' '1=')
        ;;
    'cluster plan')
        flags=('--file:cluster file to use instead of the file saved under the cluster'\''s name' '--sudo-password-file:read the sudo password for the hosts from the first line of this file' '--sudo-password-env:read the sudo password for the hosts from this environment variable' '--park:moves aside existing data of a different etcd in a member'\''s data directory' '--allow-outage:allows a restart even if the cluster has no quorum until the member is back' '--full:shows new files in full, and each host separately' '--offline:shows everything that a new cluster would get, without contacting a host')
        kinds=('--file=file' '--sudo-password-file=file' '--sudo-password-env=' '1=live')
        ;;
    'cluster up')
        flags=('--file:cluster file to use instead of the file saved under the cluster'\''s name' '--sudo-password-file:read the sudo password for the hosts from the first line of this file' '--sudo-password-env:read the sudo password for the hosts from this environment variable' '--park:moves aside existing data of a different etcd in a member'\''s data directory' '--allow-outage:allows a restart even if the cluster has no quorum until the member is back' '--passphrase-file:read the passphrase from the first line of this file' '--passphrase-env:read the passphrase from this environment variable' '--option:sets this etcd option in the cluster file and on all members; can be repeated' '--start-only:only starts the stopped members, with the files that they have' '--member:repairs only this member, and applies no edit of the cluster file; can be repeated' '--update-file:only updates the cluster file with the data directories, names and peer URLs that were changed on the hosts' '--approve:runs without confirmation, but only if the plan matches this hash from --dry-run')
        kinds=('--file=file' '--sudo-password-file=file' '--sudo-password-env=' '--passphrase-file=file' '--passphrase-env=' '--option=' '--member=live' '--approve=' '1=live')
        ;;
    'cluster drift')
        flags=('--file:cluster file to use instead of the file saved under the cluster'\''s name' '--sudo-password-file:read the sudo password for the hosts from the first line of this file' '--sudo-password-env:read the sudo password for the hosts from this environment variable' '--full:shows new files in full, and each host separately')
        kinds=('--file=file' '--sudo-password-file=file' '--sudo-password-env=' '1=live')
        ;;
    'cluster restart')
        flags=('--file:cluster file to use instead of the file saved under the cluster'\''s name' '--sudo-password-file:read the sudo password for the hosts from the first line of this file' '--sudo-password-env:read the sudo password for the hosts from this environment variable' '--member:restarts only this member; can be repeated' '--allow-outage:allows a restart even if the cluster has no quorum until the member is back' '--soak:how long the leader must stay the same before the next member is restarted' '--approve:runs without confirmation, but only if the plan matches this hash from --dry-run')
        kinds=('--file=file' '--sudo-password-file=file' '--sudo-password-env=' '--member=live' '--soak=' '--approve=' '1=live')
        ;;
    'cluster guard')
        flags=('--file:cluster file to use instead of the file saved under the cluster'\''s name' '--sudo-password-file:read the sudo password for the hosts from the first line of this file' '--sudo-password-env:read the sudo password for the hosts from this environment variable' '--allow-outage:allows a restart even if the cluster has no quorum until the member is back' '--soak:how long the leader must stay the same before the next member is restarted' '--approve:runs without confirmation, but only if the plan matches this hash from --dry-run')
        kinds=('--file=file' '--sudo-password-file=file' '--sudo-password-env=' '--soak=' '--approve=' '1=live')
        ;;
    'cluster down')
        flags=('--file:cluster file to use instead of the file saved under the cluster'\''s name' '--sudo-password-file:read the sudo password for the hosts from the first line of this file' '--sudo-password-env:read the sudo password for the hosts from this environment variable' '--member:removes only this member; the other members keep running' '--purge:deletes the members'\'' data permanently' '--last:allows removing the last member' '--approve:runs without confirmation, but only if the plan matches this hash from --dry-run')
        kinds=('--file=file' '--sudo-password-file=file' '--sudo-password-env=' '--member=live' '--approve=' '1=live')
        ;;
    'cluster pause')
        flags=('--file:cluster file to use instead of the file saved under the cluster'\''s name' '--sudo-password-file:read the sudo password for the hosts from the first line of this file' '--sudo-password-env:read the sudo password for the hosts from this environment variable')
        kinds=('--file=file' '--sudo-password-file=file' '--sudo-password-env=' '1=live')
        ;;
    'cluster resume')
        flags=('--file:cluster file to use instead of the file saved under the cluster'\''s name' '--sudo-password-file:read the sudo password for the hosts from the first line of this file' '--sudo-password-env:read the sudo password for the hosts from this environment variable' '--park:moves aside existing data of a different etcd in a member'\''s data directory' '--allow-outage:allows a restart even if the cluster has no quorum until the member is back' '--passphrase-file:read the passphrase from the first line of this file' '--passphrase-env:read the passphrase from this environment variable' '--approve:runs without confirmation, but only if the plan matches this hash from --dry-run')
        kinds=('--file=file' '--sudo-password-file=file' '--sudo-password-env=' '--passphrase-file=file' '--passphrase-env=' '--approve=' '1=live')
        ;;
    'cluster abort')
        flags=('--file:cluster file to use instead of the file saved under the cluster'\''s name' '--sudo-password-file:read the sudo password for the hosts from the first line of this file' '--sudo-password-env:read the sudo password for the hosts from this environment variable')
        kinds=('--file=file' '--sudo-password-file=file' '--sudo-password-env=' '1=live')
        ;;
    'cluster old-data')
        flags=('--file:cluster file to use instead of the file saved under the cluster'\''s name' '--sudo-password-file:read the sudo password for the hosts from the first line of this file' '--sudo-password-env:read the sudo password for the hosts from this environment variable' '--delete:deletes the old data that the cluster is proved to have, after confirmation' '--approve:runs without confirmation, but only if the plan matches this hash from --dry-run')
        kinds=('--file=file' '--sudo-password-file=file' '--sudo-password-env=' '--approve=' '1=live')
        ;;
    'cluster grow')
        flags=('--file:cluster file to use instead of the file saved under the cluster'\''s name' '--sudo-password-file:read the sudo password for the hosts from the first line of this file' '--sudo-password-env:read the sudo password for the hosts from this environment variable' '--approve:runs without confirmation, but only if the plan matches this hash from --dry-run' '--park:moves aside existing data of a different etcd in a member'\''s data directory' '--passphrase-file:read the passphrase from the first line of this file' '--passphrase-env:read the passphrase from this environment variable')
        kinds=('--file=file' '--sudo-password-file=file' '--sudo-password-env=' '--approve=' '--passphrase-file=file' '--passphrase-env=' '*=')
        ;;
    'cluster shrink')
        flags=('--file:cluster file to use instead of the file saved under the cluster'\''s name' '--sudo-password-file:read the sudo password for the hosts from the first line of this file' '--sudo-password-env:read the sudo password for the hosts from this environment variable' '--approve:runs without confirmation, but only if the plan matches this hash from --dry-run' '--passphrase-file:read the passphrase from the first line of this file' '--passphrase-env:read the passphrase from this environment variable')
        kinds=('--file=file' '--sudo-password-file=file' '--sudo-password-env=' '--approve=' '--passphrase-file=file' '--passphrase-env=' '1=live' '2=live')
        ;;
    'cluster migrate')
        flags=('--file:cluster file to use instead of the file saved under the cluster'\''s name' '--park:moves aside existing data of a different etcd in a member'\''s data directory' '--passphrase-file:read the passphrase from the first line of this file' '--passphrase-env:read the passphrase from this environment variable' '--sudo-password-file:read the sudo password for the hosts from the first line of this file' '--sudo-password-env:read the sudo password for the hosts from this environment variable' '--approve:runs without confirmation, but only if the plan matches this hash from --dry-run')
        kinds=('--file=file' '--passphrase-file=file' '--passphrase-env=' '--sudo-password-file=file' '--sudo-password-env=' '--approve=' '*=live')
        ;;
    'cluster upgrade')
        flags=('--file:cluster file to use instead of the file saved under the cluster'\''s name' '--allow-outage:allows a restart even if the cluster has no quorum until the member is back' '--soak:how long the leader must stay the same before the next member is restarted' '--sudo-password-file:read the sudo password for the hosts from the first line of this file' '--sudo-password-env:read the sudo password for the hosts from this environment variable' '--approve:runs without confirmation, but only if the plan matches this hash from --dry-run')
        kinds=('--file=file' '--soak=' '--sudo-password-file=file' '--sudo-password-env=' '--approve=' '1=:3.5 3.6 3.7' '2=live')
        ;;
    'cluster downgrade')
        flags=('--file:cluster file to use instead of the file saved under the cluster'\''s name' '--allow-outage:allows a restart even if the cluster has no quorum until the member is back' '--soak:how long the leader must stay the same before the next member is restarted' '--sudo-password-file:read the sudo password for the hosts from the first line of this file' '--sudo-password-env:read the sudo password for the hosts from this environment variable' '--approve:runs without confirmation, but only if the plan matches this hash from --dry-run')
        kinds=('--file=file' '--soak=' '--sudo-password-file=file' '--sudo-password-env=' '--approve=' '1=:3.5 3.6 3.7' '2=live')
        ;;
    quorum)
        next=('table:Shows the quorum and failure tolerance of each cluster size')
        ;;
    'quorum table')
        flags=('--up-to:largest cluster size to show')
        kinds=('--up-to=')
        ;;
    status)
        flags=('--all:show every saved cluster, in one row each' '--fail-on-warning:exit with status 1 if there is a warning' '--live:repeats the command every second and highlights changes, until you press q or Ctrl-C')
        kinds=('1=live')
        ;;
    doctor)
        flags=('--period:how long to observe the members'\'' metrics' '--no-hosts:skip the checks that require SSH' '--measure-disk:measure fdatasync next to each WAL, for up to 5 s, in a temporary file' '--mute:hide the findings with these IDs; they do not affect the exit status' '--fail-on-warning:exit with status 1 if there is a warning' '--sudo-password-file:read the sudo password for the hosts from the first line of this file' '--sudo-password-env:read the sudo password for the hosts from this environment variable')
        kinds=('--period=' '--mute=:degraded damaged-member partly-hidden member-tls-failed serves-on-full-disk writes-hang writes-slow no-space disk-full corrupt locked-out certificates-expired certificates-rejected network-split mixed-versions slow-disk overloaded misconfigured cannot-start moved leaderless stopped rolled-back no-quorum login-needs-quorum quorum-lost all-damaged data-lost older-data replaced-data disk-missing split recovering not-created never-formed not-adopted removed new-cluster unreadable not-permitted unanswered tls-failed unknown almost-full clock-wrong force-new-cluster-flag votes-differ joining at-risk peer-unreachable client-port-closed unverified load client-paths quorum-margin cluster-id member-list unstarted-member wildcard-client-url learner even-voters not-ready raft-lag unfinished-operation settings quota database-growth fragmentation history no-backup backup-age continuous-backup v2-keys snapshot-schedule unused-leases certificate-expiry refused-clients patroni-paused patroni-version client-no-tls peer-no-tls client-as-peer known-bug downgrade metrics-unreadable slow-fsync slow-commit slow-peer slow-requests failed-proposals failed-requests peer-send-failures leader-changes auth-revision open-files host-unreachable disk-space host-clock stray-files temporary-storage container-volume no-corruption-check no-revocation-list empty-start repair drift measured-disk' '--sudo-password-file=file' '--sudo-password-env=' '1=live')
        ;;
    top)
        flags=('--batch:print one result after another instead of a live view' '--count:number of results to print; implies --batch' '--interval:how often to query each member; metrics are read at most every 5s')
        kinds=('--count=' '-n=' '--interval=' '1=live')
        ;;
    clients)
        flags=('--no-hosts:shows only what etcd'\''s API gives, without SSH' '--sudo-password-file:read the sudo password for the hosts from the first line of this file' '--sudo-password-env:read the sudo password for the hosts from this environment variable')
        kinds=('--sudo-password-file=file' '--sudo-password-env=' '1=live')
        ;;
    endpoint)
        next=('status:Shows the status of each endpoint' 'health:Checks the health of each endpoint' 'hashkv:Shows the hash of each endpoint'\''s key history')
        ;;
    'endpoint status')
        flags=('--cluster:queries all endpoints in the member list instead of the session'\''s endpoints')
        ;;
    'endpoint health')
        flags=('--cluster:queries all endpoints in the member list instead of the session'\''s endpoints')
        ;;
    'endpoint hashkv')
        flags=('--cluster:queries all endpoints in the member list instead of the session'\''s endpoints' '--rev:last revision to include in the hash; 0 for the latest revision')
        kinds=('--rev=')
        ;;
    alarm)
        next=('list:Lists the active alarms' 'disarm:Disarms all alarms and shows which alarms were active')
        ;;
    'alarm list')
        ;;
    'alarm disarm')
        ;;
    downgrade)
        next=('validate:Checks whether the cluster can be downgraded to a version' 'enable:Enables a downgrade, so that members with the older version can join' 'cancel:Cancels a downgrade')
        ;;
    'downgrade validate')
        kinds=('1=')
        ;;
    'downgrade enable')
        kinds=('1=')
        ;;
    'downgrade cancel')
        ;;
    check)
        next=('perf:Writes for a minute and reports whether throughput and latency are acceptable' 'datascale:Writes many keys and reports how much memory they use')
        ;;
    'check perf')
        flags=('--load:load: s (small), m (medium), l (large), xl (xLarge)' '--prefix:prefix of the test keys' '--auto-compact:compact the history afterwards' '--auto-defrag:defragment the endpoints afterwards, one at a time')
        kinds=('--load=:s m l xl' '--prefix=')
        ;;
    'check datascale')
        flags=('--load:load: s (small), m (medium), l (large), xl (xLarge)' '--prefix:prefix of the test keys' '--auto-compact:compact the history afterwards' '--auto-defrag:defragment the endpoints afterwards, one at a time')
        kinds=('--load=:s m l xl' '--prefix=')
        ;;
    make-mirror)
        flags=('--prefix:mirror only the keys with this prefix' '--dest-prefix:the prefix to use at the destination instead of --prefix' '--no-dest-prefix:remove the prefix from the keys at the destination' '--rev:continue from this revision, without copying older keys' '--max-txn-ops:maximum number of operations per transaction' '--dest-cert:client certificate for the destination' '--dest-key:key of the client certificate for the destination' '--dest-cacert:CA certificates to trust for the destination' '--dest-insecure-transport:connect to the destination without TLS, unless certificate files are specified' '--dest-user:user name for the destination; the password is requested unless you specify it' '--dest-password:password for the destination')
        kinds=('--prefix=live' '--dest-prefix=live' '--rev=' '--max-txn-ops=' '--dest-cert=file' '--dest-key=file' '--dest-cacert=file' '--dest-user=' '--dest-password=' '1=')
        ;;
    snapshot)
        next=('save:Saves a snapshot of a member'\''s data to a file' 'status:Shows the hash, revision, key count and size of a snapshot' 'verify:Checks that a snapshot is complete and undamaged' 'restore:Restores a snapshot into the data directory of a new member' 'follow:Saves a snapshot and then every change, until it is stopped' 'hashkv:Shows the hash of the key history in a snapshot' 'drill:Tests a snapshot by restoring it into a temporary cluster' 'inspect:Shows the cluster information stored in a snapshot' 'ls:Lists the keys in a snapshot' 'get:Gets a key, or all keys with a prefix, from a snapshot' 'diff:Compares the keys of a snapshot with another snapshot or the cluster' 'put-back:Puts keys from a snapshot back into the cluster' 'list:Lists saved snapshots, newest first' 'copy:Copies a snapshot to or from a host or S3, and verifies it' 'prune:Deletes old snapshots, keeping the newest' 'schedule:Installs a systemd timer that saves snapshots on the hosts')
        ;;
    'snapshot save')
        flags=('--compress:compress with gzip, and add .gz to the file name')
        kinds=('1=live')
        ;;
    'snapshot status')
        kinds=('1=live')
        ;;
    'snapshot verify')
        kinds=('1=live')
        ;;
    'snapshot restore')
        flags=('--data-dir:data directory to create (default: NAME.etcd)' '--wal-dir:directory of the write-ahead log (default: inside the data directory)' '--name:name of the member' '--initial-cluster:all members of the new cluster: NAME=URL,...' '--initial-cluster-token:cluster token; a new token prevents members of the old cluster from joining' '--initial-advertise-peer-urls:peer URLs of this member' '--skip-hash-check:accept a file without a SHA-256 checksum, such as a copy from a data directory' '--bump-revision:amount to add to the newest revision, so that revisions never go backwards' '--mark-compacted:mark old revisions as compacted after --bump-revision, so that clients reload their data' '--initial-memory-map-size:initial size of the database'\''s memory map, in bytes (0: etcd'\''s default)' '--at:time to restore from a continuous backup, such as 10:42 or '\''20m ago'\'' (default: the latest)' '--rev:revision to restore from a continuous backup')
        kinds=('--data-dir=directory' '--wal-dir=directory' '--name=' '--initial-cluster=' '--initial-cluster-token=' '--initial-advertise-peer-urls=' '--bump-revision=' '--initial-memory-map-size=' '--at=' '--rev=' '1=live')
        ;;
    'snapshot follow')
        flags=('--every:interval between snapshots' '--keep:number of snapshots to keep; any time within this number times --every can be restored' '--within:also keep snapshots newer than this, such as 7d' '--name:name of the cluster in the backup, if no context is in use' '--compress:compress the snapshots with gzip' '--forget:do not start a backup; make status, doctor and recover stop checking this destination')
        kinds=('--every=' '--keep=' '--within=' '--name=' '1=directory')
        ;;
    'snapshot hashkv')
        flags=('--rev:maximum revision to hash (0: the newest)')
        kinds=('--rev=' '1=live')
        ;;
    'snapshot drill')
        flags=('--at:time to restore from a continuous backup, such as 10:42 or '\''20m ago'\'' (default: the latest)' '--rev:revision to restore from a continuous backup')
        kinds=('--at=' '--rev=' '1=live')
        ;;
    'snapshot inspect')
        kinds=('1=live')
        ;;
    'snapshot ls')
        flags=('--at:a time to use instead of --rev: 10:42, '\''2026-03-01 10:42 UTC'\'' or '\''20m ago'\''' '--rev:the revision to read (default: the latest)')
        kinds=('--at=' '--rev=' '1=live' '2=')
        ;;
    'snapshot get')
        flags=('--prefix:select all keys that begin with the given key' '--print-value-only:print values without their keys, in the simple format' '--at:a time to use instead of --rev: 10:42, '\''2026-03-01 10:42 UTC'\'' or '\''20m ago'\''' '--rev:the revision to read (default: the latest)')
        kinds=('--at=' '--rev=' '1=live' '2=live')
        ;;
    'snapshot diff')
        flags=('--prefix:compare only keys with this prefix' '--uncertain:compare only the uncertain and missing keys of a salvaged snapshot' '--keys-only:list the keys that differ, without values')
        kinds=('--prefix=' '1=live' '2=live')
        ;;
    'snapshot put-back')
        flags=('--prefix:select all keys that begin with the given key' '--at:a time to use instead of --rev: 10:42, '\''2026-03-01 10:42 UTC'\'' or '\''20m ago'\''' '--rev:the revision to read (default: the latest)' '--permanent:also write the keys whose leases no longer exist, as keys that never expire')
        kinds=('--at=' '--rev=' '1=live' '2=live')
        ;;
    'snapshot list')
        flags=('--sudo-password-file:read the sudo password for the hosts from the first line of this file' '--sudo-password-env:read the sudo password for the hosts from this environment variable')
        kinds=('--sudo-password-file=file' '--sudo-password-env=' '1=directory')
        ;;
    'snapshot copy')
        flags=('--sudo-password-file:read the sudo password for the hosts from the first line of this file' '--sudo-password-env:read the sudo password for the hosts from this environment variable' '--at:time to restore from a continuous backup, such as 10:42 or '\''20m ago'\'' (default: the latest)' '--rev:revision to restore from a continuous backup' '--wal-dir:the WAL directory of a data directory, if it is separate, or an archive of it' '--salvage:accept a result with lost or uncertain keys from a damaged database' '--bump-revision:add this to the revision of the copy, and mark it as compacted, so that watchers reload' '--omit-uncertain:omit all uncertain keys from salvaged data' '--omit-uncertain-prefix:omit the uncertain keys with this prefix from salvaged data')
        kinds=('--sudo-password-file=file' '--sudo-password-env=' '--at=' '--rev=' '--wal-dir=directory' '--bump-revision=' '--omit-uncertain-prefix=' '1=live' '2=file' '*=file')
        ;;
    'snapshot prune')
        flags=('--sudo-password-file:read the sudo password for the hosts from the first line of this file' '--sudo-password-env:read the sudo password for the hosts from this environment variable' '--keep:number of snapshots to keep for each cluster' '--within:also keep snapshots newer than this, such as 7d')
        kinds=('--sudo-password-file=file' '--sudo-password-env=' '--keep=' '--within=' '1=directory')
        ;;
    'snapshot schedule')
        next=('status:Shows the age and the last result of scheduled snapshots' 'remove:Removes the snapshot timer from the hosts')
        flags=('--file:cluster file to use instead of the file saved under the cluster'\''s name' '--sudo-password-file:read the sudo password for the hosts from the first line of this file' '--sudo-password-env:read the sudo password for the hosts from this environment variable' '--every:interval between snapshots' '--keep:number of snapshots to keep on each host' '--within:also keep snapshots newer than this, such as 7d' '--directory:directory for the snapshots on the hosts (default: /var/backups/etcd/CLUSTER)' '--upload:also copy each snapshot to rclone:REMOTE:PATH, using rclone on the host' '--keep-uploaded:number of uploaded snapshots to keep for each member (default: all)' '--rclone-config:rclone configuration to copy to the hosts (default: root'\''s configuration on each host)' '--login-file:file with USER:PASSWORD of a user who has the root role, to copy to the hosts' '--copy-login:copy the user and password with which you are logged in to the hosts, instead of --login-file' '--compress:compress with gzip, and add .gz to the file name' '--continuous:install a backup agent (snapshot follow) on one host, which also saves every change' '--package:with --continuous: the Quorate .tar.gz package to install on the host (default: this installation)' '--member:use only the host of this member; can be repeated' '--approve:runs without confirmation, but only if the plan matches this hash from --dry-run')
        kinds=('--file=file' '--sudo-password-file=file' '--sudo-password-env=' '--every=' '--keep=' '--within=' '--directory=' '--upload=' '--keep-uploaded=' '--rclone-config=file' '--login-file=file' '--package=file' '--member=live' '--approve=' '1=live')
        ;;
    'snapshot schedule status')
        flags=('--file:cluster file to use instead of the file saved under the cluster'\''s name' '--sudo-password-file:read the sudo password for the hosts from the first line of this file' '--sudo-password-env:read the sudo password for the hosts from this environment variable')
        kinds=('--file=file' '--sudo-password-file=file' '--sudo-password-env=' '1=live')
        ;;
    'snapshot schedule remove')
        flags=('--file:cluster file to use instead of the file saved under the cluster'\''s name' '--sudo-password-file:read the sudo password for the hosts from the first line of this file' '--sudo-password-env:read the sudo password for the hosts from this environment variable' '--member:use only the host of this member; can be repeated' '--approve:runs without confirmation, but only if the plan matches this hash from --dry-run')
        kinds=('--file=file' '--sudo-password-file=file' '--sudo-password-env=' '--member=live' '--approve=' '1=live')
        ;;
    recover)
        next=('collect:Saves logs, configurations and status of a cluster in one file' 'timeline:Writes the timeline of an incident as Markdown' 'member:Rebuilds a corrupt member from the majority' 'restore:Rebuilds a cluster from a snapshot' 'force-new-cluster:Rebuilds a cluster from a surviving member' 'auth:Sets a new password for root if nobody can log in' 'fence:Stops the members that a recovery excluded, and saves their data' 'abort:Aborts an unfinished recovery' 'certificates:Replaces expired or wrong certificates, even if the cluster is down')
        flags=('--file:cluster file to use instead of the file saved under the cluster'\''s name' '--hosts:hosts of a cluster that has no cluster file; one is enough' '--ssh-user:with --hosts: the SSH user' '--unit:with --hosts: the systemd unit that starts etcd, if it is not found automatically' '--namespace:the Kubernetes namespace in which etcd runs as a StatefulSet' '--kube-context:with --namespace: the context of kubectl (default: its current context)' '--kubeconfig:with --namespace: the kubeconfig file (default: that of kubectl)' '--statefulset:with --namespace: the StatefulSet, if several run etcd' '--helper-image:for a StatefulSet: an image with busybox or similar tools, for temporary pods (default: busybox:1.37)' '--sudo-password-file:read the sudo password for the hosts from the first line of this file' '--sudo-password-env:read the sudo password for the hosts from this environment variable' '--snapshot:if only the endpoints are known: print the commands that restore each member from this snapshot' '--repair:also carry out the repair, step by step, and ask before each step')
        kinds=('--file=file' '--hosts=' '--ssh-user=' '--unit=' '--namespace=' '--kube-context=' '--kubeconfig=file' '--statefulset=' '--helper-image=' '--sudo-password-file=file' '--sudo-password-env=' '--snapshot=live' '1=live')
        ;;
    'recover collect')
        flags=('--file:cluster file to use instead of the file saved under the cluster'\''s name' '--hosts:hosts of a cluster that has no cluster file; one is enough' '--ssh-user:with --hosts: the SSH user' '--unit:with --hosts: the systemd unit that starts etcd, if it is not found automatically' '--namespace:the Kubernetes namespace in which etcd runs as a StatefulSet' '--kube-context:with --namespace: the context of kubectl (default: its current context)' '--kubeconfig:with --namespace: the kubeconfig file (default: that of kubectl)' '--statefulset:with --namespace: the StatefulSet, if several run etcd' '--helper-image:for a StatefulSet: an image with busybox or similar tools, for temporary pods (default: busybox:1.37)' '--sudo-password-file:read the sudo password for the hosts from the first line of this file' '--sudo-password-env:read the sudo password for the hosts from this environment variable' '--to:the archive to write (default: in the current directory, named after the cluster and the time)')
        kinds=('--file=file' '--hosts=' '--ssh-user=' '--unit=' '--namespace=' '--kube-context=' '--kubeconfig=file' '--statefulset=' '--helper-image=' '--sudo-password-file=file' '--sudo-password-env=' '--to=file' '1=live')
        ;;
    'recover timeline')
        flags=('--since:how far back to go, such as 2h or 7d' '--all:include read-only commands, every step, and every command that was run on a host' '--file:the audit log (default: audit.jsonl in Quorate'\''s state directory)')
        kinds=('--since=' '--file=file' '1=live')
        ;;
    'recover member')
        flags=('--discard-writes:rebuilds the member even if it has a higher revision than the majority, or its data cannot be read' '--file:cluster file to use instead of the file saved under the cluster'\''s name' '--passphrase-file:read the passphrase from the first line of this file' '--passphrase-env:read the passphrase from this environment variable' '--sudo-password-file:read the sudo password for the hosts from the first line of this file' '--sudo-password-env:read the sudo password for the hosts from this environment variable' '--approve:runs without confirmation, but only if the plan matches this hash from --dry-run')
        kinds=('--file=file' '--passphrase-file=file' '--passphrase-env=' '--sudo-password-file=file' '--sudo-password-env=' '--approve=' '1=live' '2=live')
        ;;
    'recover restore')
        flags=('--file:cluster file to use instead of the file saved under the cluster'\''s name' '--passphrase-file:read the passphrase from the first line of this file' '--passphrase-env:read the passphrase from this environment variable' '--without:exclude a member whose host is lost' '--host:move a member whose host is lost to a new host, and update the cluster file' '--bump-revision:amount to add to the highest known revision, so that clients notice that the data was replaced; 0 for none' '--keys-unchanged:do not pause Patroni in the restored data; it may then promote a former leader, and lose transactions' '--sudo-password-file:read the sudo password for the hosts from the first line of this file' '--sudo-password-env:read the sudo password for the hosts from this environment variable' '--approve:runs without confirmation, but only if the plan matches this hash from --dry-run' '--at:time to restore from a continuous backup, such as 10:42 or '\''20m ago'\'' (default: the latest)' '--rev:revision to restore from a continuous backup')
        kinds=('--file=file' '--passphrase-file=file' '--passphrase-env=' '--without=live' '--host=live' '--bump-revision=' '--sudo-password-file=file' '--sudo-password-env=' '--approve=' '--at=' '--rev=' '1=live' '2=live')
        ;;
    'recover force-new-cluster')
        flags=('--file:cluster file to use instead of the file saved under the cluster'\''s name' '--passphrase-file:read the passphrase from the first line of this file' '--passphrase-env:read the passphrase from this environment variable' '--without:exclude a member whose host is lost' '--host:move a member whose host is lost to a new host, and update the cluster file' '--bump-revision:amount to add to the highest known revision, so that clients notice that the data was replaced; 0 for none' '--keys-unchanged:do not pause Patroni in the restored data; it may then promote a former leader, and lose transactions' '--sudo-password-file:read the sudo password for the hosts from the first line of this file' '--sudo-password-env:read the sudo password for the hosts from this environment variable' '--approve:runs without confirmation, but only if the plan matches this hash from --dry-run' '--from:use the data of this member even if the others have a quorum, for example after they started empty' '--in-place:start this member once with etcd'\''s force-new-cluster on its original data, then add the others as learners; the cluster keeps its ID and revisions. Refused for etcd releases in which this is unsafe' '--salvage:accept a result with lost or uncertain keys from a damaged database' '--empty:start without keys; only for a cluster that has never had a leader' '--omit-uncertain:omit all uncertain keys from salvaged data' '--omit-uncertain-prefix:omit the uncertain keys with this prefix from salvaged data')
        kinds=('--file=file' '--passphrase-file=file' '--passphrase-env=' '--without=live' '--host=live' '--bump-revision=' '--sudo-password-file=file' '--sudo-password-env=' '--approve=' '--from=live' '--in-place=live' '--omit-uncertain-prefix=' '1=live')
        ;;
    'recover auth')
        flags=('--file:cluster file to use instead of the file saved under the cluster'\''s name' '--passphrase-file:read the passphrase from the first line of this file' '--passphrase-env:read the passphrase from this environment variable' '--new-password-file:read the new password from the first line of this file' '--new-password-env:read the new password from this environment variable' '--sudo-password-file:read the sudo password for the hosts from the first line of this file' '--sudo-password-env:read the sudo password for the hosts from this environment variable' '--approve:runs without confirmation, but only if the plan matches this hash from --dry-run')
        kinds=('--file=file' '--passphrase-file=file' '--passphrase-env=' '--new-password-file=file' '--new-password-env=' '--sudo-password-file=file' '--sudo-password-env=' '--approve=' '1=live')
        ;;
    'recover fence')
        flags=('--file:cluster file to use instead of the file saved under the cluster'\''s name' '--sudo-password-file:read the sudo password for the hosts from the first line of this file' '--sudo-password-env:read the sudo password for the hosts from this environment variable' '--approve:runs without confirmation, but only if the plan matches this hash from --dry-run')
        kinds=('--file=file' '--sudo-password-file=file' '--sudo-password-env=' '--approve=' '1=live')
        ;;
    'recover abort')
        flags=('--file:cluster file to use instead of the file saved under the cluster'\''s name' '--sudo-password-file:read the sudo password for the hosts from the first line of this file' '--sudo-password-env:read the sudo password for the hosts from this environment variable' '--approve:runs without confirmation, but only if the plan matches this hash from --dry-run')
        kinds=('--file=file' '--sudo-password-file=file' '--sudo-password-env=' '--approve=' '1=live')
        ;;
    'recover certificates')
        flags=('--file:cluster file to use instead of the file saved under the cluster'\''s name' '--new-ca:create a new CA, if the key of the old CA is lost; the members then trust both' '--without:exclude a member whose host is lost' '--passphrase-file:read the passphrase from the first line of this file' '--passphrase-env:read the passphrase from this environment variable' '--sudo-password-file:read the sudo password for the hosts from the first line of this file' '--sudo-password-env:read the sudo password for the hosts from this environment variable' '--approve:runs without confirmation, but only if the plan matches this hash from --dry-run')
        kinds=('--file=file' '--without=live' '--passphrase-file=file' '--passphrase-env=' '--sudo-password-file=file' '--sudo-password-env=' '--approve=' '1=live')
        ;;
    runbook)
        kinds=('1=live')
        ;;
    tree)
        flags=('--depth:maximum number of levels' '--lines:maximum number of lines' '--list:lists only one level, as ls does at a terminal (up to 1,000 lines by default)')
        kinds=('--depth=' '--lines=' '1=live')
        ;;
    defrag)
        flags=('--cluster:defragments all endpoints in the member list instead of the session'\''s endpoints' '--rolling:defragments the whole cluster with a plan, and waits for each member to catch up before the next' '--when:like --rolling, but only for members that match a rule such as '\''fragmented > 40% || free > 200MiB'\''' '--allow-outage:continues even if the cluster has no quorum during defragmentation' '--force:continues even if defragmentation can corrupt data in this version of etcd' '--data-dir:defragments this data directory of a stopped member on this machine, with etcdutl' '--approve:runs without confirmation, but only if the plan matches this hash from --dry-run')
        kinds=('--when=' '--data-dir=directory' '--approve=')
        ;;
    space)
        next=('recover:Makes a cluster with a full database writable again')
        kinds=('1=live')
        ;;
    'space recover')
        flags=('--snapshot:file to save the snapshot to (default: a file in the cluster'\''s state directory)' '--no-snapshot:does not save a snapshot before compacting' '--keep:number of recent revisions to keep' '--allow-outage:continues even if the cluster has no quorum during defragmentation' '--force:continues even if defragmentation can corrupt data in this version of etcd' '--approve:runs without confirmation, but only if the plan matches this hash from --dry-run')
        kinds=('--snapshot=live' '--keep=' '--approve=')
        ;;
    pki)
        next=('init:Creates a certificate authority (CA)' 'unlock:Keeps the CA key unlocked in this console for a limited time' 'lock:Locks the CA key again and forgets its passphrase' 'revoke:Revokes a certificate, and checks that the members refuse it' 'crl:Writes the revocation list again, and installs it on the hosts' 'issue:Issues one certificate by name, or all certificates of a cluster' 'request:Creates a key and a certificate request (CSR) for an external CA' 'renew:Renews certificates, keeping their names and usages' 'import:Imports a CA or a certificate created by another program' 'export:Exports a certificate with its key and CA for another program' 'list:Lists the certificates in the PKI, or the certificates that the members serve' 'expiring:Lists certificates that expire soon, including the CA certificate' 'show:Shows the contents of a certificate' 'verify:Checks a certificate against its key and its CA' 'lint:Checks names, usages, keys, dates and file modes, and shows how to fix problems' 'rotate-ca:Replaces the CA of a cluster while the cluster stays available')
        ;;
    'pki init')
        flags=('--directory:PKI directory (default: the PKI of the current cluster)' '--file:cluster file (default: the file of the current cluster)' '--subject:subject of the CA, such as /C=CA/O=etcd/CN=etcd CA (default: CN=etcd CA)' '--key-type:type of the key' '--days:validity period, such as 7305, 7305d or 43800h' '--path-length:maximum number of intermediate CAs below this CA, or any' '--san:alternative names for the CA certificate (not normally needed)' '--from:reads the subject and key type from a cfssl or openssl request file' '--crl-url:URL of the revocation list (CRL)' '--issuer-url:URL of the CA certificate' '--ocsp-url:URL of the OCSP responder' '--digest:hash algorithm for the signature (default: chosen to match the strength of the CA key)' '--encrypt:encrypts the key with a passphrase; prompts for it unless it is specified' '--passphrase-file:read the passphrase from the first line of this file' '--passphrase-env:read the passphrase from this environment variable' '--certificate-file:name of the certificate file' '--key-file:name of the key file' '--replace:replaces the existing CA; the old CA is moved aside')
        kinds=('--directory=directory' '--file=file' '--subject=' '--key-type=:rsa-2048 rsa-3072 rsa-4096 ec-p256 ec-p384 ec-p521 ed25519' '--days=' '--path-length=' '--san=' '--from=file' '--crl-url=' '--issuer-url=' '--ocsp-url=' '--digest=:sha256 sha384 sha512' '--passphrase-file=file' '--passphrase-env=' '--certificate-file=' '--key-file=')
        ;;
    'pki unlock')
        flags=('--directory:PKI directory (default: the PKI of the current cluster)' '--for:how long this console keeps the key unlocked' '--passphrase-file:read the passphrase from the first line of this file' '--passphrase-env:read the passphrase from this environment variable')
        kinds=('--directory=directory' '--for=' '--passphrase-file=file' '--passphrase-env=')
        ;;
    'pki lock')
        flags=('--directory:PKI directory (default: the PKI of the current cluster)')
        kinds=('--directory=directory')
        ;;
    'pki revoke')
        flags=('--directory:PKI directory (default: the PKI of the current cluster)' '--earlier:keeps the current certificate, and revokes only those that it has replaced' '--reason:reason for the revocation' '--list-days:validity period of the revocation list' '--passphrase-file:read the passphrase from the first line of this file' '--passphrase-env:read the passphrase from this environment variable' '--sudo-password-file:read the sudo password for the hosts from the first line of this file' '--sudo-password-env:read the sudo password for the hosts from this environment variable')
        kinds=('--directory=directory' '--reason=:unspecified key-compromise affiliation-changed superseded cessation-of-operation' '--list-days=' '--passphrase-file=file' '--passphrase-env=' '--sudo-password-file=file' '--sudo-password-env=' '1=live')
        ;;
    'pki crl')
        flags=('--directory:PKI directory (default: the PKI of the current cluster)' '--list-days:validity period of the revocation list' '--passphrase-file:read the passphrase from the first line of this file' '--passphrase-env:read the passphrase from this environment variable' '--sudo-password-file:read the sudo password for the hosts from the first line of this file' '--sudo-password-env:read the sudo password for the hosts from this environment variable')
        kinds=('--directory=directory' '--list-days=' '--passphrase-file=file' '--passphrase-env=' '--sudo-password-file=file' '--sudo-password-env=')
        ;;
    'pki issue')
        flags=('--directory:PKI directory (default: the PKI of the current cluster)' '--file:cluster file (default: the file of the current cluster)' '--profile:server, peer, client, combined, or a profile of the signing policy' '--gateway:a client certificate without a common name, for clients of the JSON gateway such as Patroni and APISIX' '--policy:cfssl ca-config.json that defines the profiles (default: the imported policy)' '--from:a CSR to sign, or a cfssl or openssl request file to read settings from' '--section:section of the openssl file to read extensions from' '--san:DNS names and IP addresses to include in the certificate' '--subject:subject, such as /O=etcd/CN={member}; {name}, {member} and {role} are replaced' '--key-type:type of the key (default: ec-p256)' '--key-encoding:encoding of the key (default: pkcs8)' '--days:validity period (default: 365d)' '--certificate-file:name of the certificate file, such as {name}.crt or {member}.pem' '--key-file:name of the key file, such as {name}.key or {member}-key.pem' '--key-usage:key usages to use instead of the profile'\''s usages' '--extended-key-usage:extended key usages to use instead of the profile'\''s usages' '--crl-url:URL of the revocation list (CRL)' '--issuer-url:URL of the CA certificate' '--ocsp-url:URL of the OCSP responder' '--digest:hash algorithm for the signature (default: chosen to match the strength of the CA key)' '--passphrase-file:read the passphrase from the first line of this file' '--passphrase-env:read the passphrase from this environment variable' '--mode:which certificates each member gets' '--member:a member with its names and addresses; put public: before names that only clients use' '--loopback:names that a host uses to connect to itself (default: localhost,127.0.0.1,::1)' '--extra-san:names to add to every certificate that clients see, such as the name of a load balancer' '--client:a client certificate to issue; the name can be an etcd user name')
        kinds=('--directory=directory' '--file=file' '--profile=:server peer client combined' '--policy=file' '--from=file' '--section=' '--san=' '--subject=' '--key-type=:rsa-2048 rsa-3072 rsa-4096 ec-p256 ec-p384 ec-p521 ed25519' '--key-encoding=:pkcs8 pkcs1 sec1' '--days=' '--certificate-file=' '--key-file=' '--key-usage=:digitalSignature nonRepudiation keyEncipherment dataEncipherment keyAgreement keyCertSign cRLSign encipherOnly decipherOnly' '--extended-key-usage=:serverAuth clientAuth codeSigning emailProtection timeStamping OCSPSigning anyExtendedKeyUsage' '--crl-url=' '--issuer-url=' '--ocsp-url=' '--digest=:sha256 sha384 sha512' '--passphrase-file=file' '--passphrase-env=' '--mode=:per-member one-for-all shared-names combined cluster-server shared-pair' '--member=' '--loopback=' '--extra-san=' '--client=' '1=live')
        ;;
    'pki request')
        flags=('--directory:PKI directory (default: the PKI of the current cluster)' '--file:cluster file (default: the file of the current cluster)' '--profile:server, peer, client, combined, or a profile of the signing policy' '--gateway:a client certificate without a common name, for clients of the JSON gateway such as Patroni and APISIX' '--policy:cfssl ca-config.json that defines the profiles (default: the imported policy)' '--from:a CSR to sign, or a cfssl or openssl request file to read settings from' '--section:section of the openssl file to read extensions from' '--san:DNS names and IP addresses to include in the certificate' '--subject:subject, such as /O=etcd/CN={member}; {name}, {member} and {role} are replaced' '--key-type:type of the key (default: ec-p256)' '--key-encoding:encoding of the key (default: pkcs8)' '--days:validity period (default: 365d)' '--certificate-file:name of the certificate file, such as {name}.crt or {member}.pem' '--key-file:name of the key file, such as {name}.key or {member}-key.pem' '--key-usage:key usages to use instead of the profile'\''s usages' '--extended-key-usage:extended key usages to use instead of the profile'\''s usages' '--crl-url:URL of the revocation list (CRL)' '--issuer-url:URL of the CA certificate' '--ocsp-url:URL of the OCSP responder' '--digest:hash algorithm for the signature (default: chosen to match the strength of the CA key)' '--passphrase-file:read the passphrase from the first line of this file' '--passphrase-env:read the passphrase from this environment variable')
        kinds=('--directory=directory' '--file=file' '--profile=:server peer client combined' '--policy=file' '--from=file' '--section=' '--san=' '--subject=' '--key-type=:rsa-2048 rsa-3072 rsa-4096 ec-p256 ec-p384 ec-p521 ed25519' '--key-encoding=:pkcs8 pkcs1 sec1' '--days=' '--certificate-file=' '--key-file=' '--key-usage=:digitalSignature nonRepudiation keyEncipherment dataEncipherment keyAgreement keyCertSign cRLSign encipherOnly decipherOnly' '--extended-key-usage=:serverAuth clientAuth codeSigning emailProtection timeStamping OCSPSigning anyExtendedKeyUsage' '--crl-url=' '--issuer-url=' '--ocsp-url=' '--digest=:sha256 sha384 sha512' '--passphrase-file=file' '--passphrase-env=' '1=live')
        ;;
    'pki renew')
        flags=('--directory:PKI directory (default: the PKI of the current cluster)' '--all:renews every certificate' '--within:selects certificates that expire within this time' '--new-key:also creates a new key' '--ca:renews the CA certificate with the same key, so the certificates that it signed stay valid' '--install:copies the certificates to the hosts of the current cluster and checks that the members serve them; without a selection, copies the existing certificates' '--passphrase-file:read the passphrase from the first line of this file' '--passphrase-env:read the passphrase from this environment variable' '--sudo-password-file:read the sudo password for the hosts from the first line of this file' '--sudo-password-env:read the sudo password for the hosts from this environment variable' '--approve:runs without confirmation, but only if the plan matches this hash from --dry-run')
        kinds=('--directory=directory' '--within=' '--passphrase-file=file' '--passphrase-env=' '--sudo-password-file=file' '--sudo-password-env=' '--approve=' '*=live')
        ;;
    'pki import')
        flags=('--directory:PKI directory (default: the PKI of the current cluster)' '--name:name of the certificate in the PKI (default: the name of the file)' '--profile:profile of the certificate (default: detected from its usages)' '--policy:cfssl ca-config.json that defines the profiles (default: the imported policy)' '--replace:replaces the existing CA; the old CA is moved aside' '--peer:imports into the peer PKI, if the cluster has a separate CA for peers' '--passphrase-file:read the passphrase from the first line of this file' '--passphrase-env:read the passphrase from this environment variable')
        kinds=('--directory=directory' '--name=' '--profile=:server peer client combined' '--policy=file' '--passphrase-file=file' '--passphrase-env=' '1=file' '2=file')
        ;;
    'pki export')
        flags=('--directory:PKI directory (default: the PKI of the current cluster)' '--format:output format: one PEM file, one PKCS#12 file, the files for kubeadm, or separate files for the CA, the certificate and the key' '--to:file to write, or directory for the formats files and kubeadm (default: NAME.pem, NAME.p12, NAME-tls or kubernetes-pki)' '--passphrase-file:read the passphrase from the first line of this file' '--passphrase-env:read the passphrase from this environment variable')
        kinds=('--directory=directory' '--format=:pem pkcs12 kubeadm files' '--to=file' '--passphrase-file=file' '--passphrase-env=' '1=live')
        ;;
    'pki list')
        flags=('--directory:PKI directory (default: the PKI of the current cluster)' '--served:connects to each member'\''s client and peer port and shows the certificate it serves')
        kinds=('--directory=directory')
        ;;
    'pki expiring')
        flags=('--directory:PKI directory (default: the PKI of the current cluster)' '--within:selects certificates that expire within this time' '--served:connects to each member'\''s client and peer port and shows the certificate it serves' '--fail-on-warning:exit with status 1 if there is a warning')
        kinds=('--directory=directory' '--within=')
        ;;
    'pki show')
        flags=('--directory:PKI directory (default: the PKI of the current cluster)')
        kinds=('--directory=directory' '1=live')
        ;;
    'pki verify')
        flags=('--directory:PKI directory (default: the PKI of the current cluster)' '--profile:intended use of the certificate' '--passphrase-file:read the passphrase from the first line of this file' '--passphrase-env:read the passphrase from this environment variable' '--fail-on-warning:exit with status 1 if there is a warning')
        kinds=('--directory=directory' '--profile=:server peer client combined' '--passphrase-file=file' '--passphrase-env=' '1=file' '2=file' '3=file')
        ;;
    'pki lint')
        flags=('--directory:PKI directory (default: the PKI of the current cluster)' '--file:cluster file (default: the file of the current cluster)' '--fail-on-warning:exit with status 1 if there is a warning' '--member:a member with its names and addresses (default: all known members)' '--config:a member'\''s configuration: a YAML file, an environment file or a systemd unit' '--etcd-version:etcd version that reads the configurations (default: the version in the cluster file, or any version)' '--offline:does not query the members or their hosts')
        kinds=('--directory=directory' '--file=file' '--member=' '--config=file' '--etcd-version=')
        ;;
    'pki rotate-ca')
        flags=('--file:cluster file to use instead of the file saved under the cluster'\''s name' '--until-step:stops after step 1, 2 or 3' '--new-keys:replaces the keys even if they have a passphrase; the new keys have none' '--allow-outage:allows a restart even if the cluster has no quorum until the member is back' '--soak:how long the leader must stay the same before the next member is restarted' '--passphrase-file:read the passphrase from the first line of this file' '--passphrase-env:read the passphrase from this environment variable' '--sudo-password-file:read the sudo password for the hosts from the first line of this file' '--sudo-password-env:read the sudo password for the hosts from this environment variable' '--approve:runs without confirmation, but only if the plan matches this hash from --dry-run')
        kinds=('--file=file' '--until-step=' '--soak=' '--passphrase-file=file' '--passphrase-env=' '--sudo-password-file=file' '--sudo-password-env=' '--approve=' '1=live')
        ;;
    host)
        next=('facts:Shows the operating system, memory, disk, clock and etcd of each host' 'exec:Runs a command on several hosts at once' 'logs:Shows the journals of several hosts, merged by time' 'trust:Shows SSH host keys and adds unknown ones to known_hosts' 'copy-key:Copies your SSH public key to hosts, asking for the password once')
        ;;
    'host facts')
        flags=('--hosts:members from the cluster file, user@host:port, or hosts from ~/.ssh/config (default: all members)' '--file:cluster file to use instead of the file of the current cluster' '--ssh-user:user to log in as' '--identity:a private key to log in with' '--jump:jump host to connect through' '--known-hosts:known hosts file to use instead of ~/.ssh/known_hosts' '--accept-new:accepts and saves unknown host keys; changed host keys are never accepted' '--width:number of hosts to work on at the same time')
        kinds=('--hosts=live' '--file=file' '--ssh-user=' '--identity=file' '--jump=' '--known-hosts=file' '--width=')
        ;;
    'host exec')
        flags=('--diff:shows only how hosts differ from the most common output' '--rolling:runs on one host at a time, or on --width hosts at a time; stops at the first failure' '--sudo:runs as root, with sudo if needed' '--sudo-password-file:read the sudo password for the hosts from the first line of this file' '--sudo-password-env:read the sudo password for the hosts from this environment variable' '--hosts:members from the cluster file, user@host:port, or hosts from ~/.ssh/config (default: all members)' '--file:cluster file to use instead of the file of the current cluster' '--ssh-user:user to log in as' '--identity:a private key to log in with' '--jump:jump host to connect through' '--known-hosts:known hosts file to use instead of ~/.ssh/known_hosts' '--accept-new:accepts and saves unknown host keys; changed host keys are never accepted' '--width:number of hosts to work on at the same time')
        kinds=('--sudo-password-file=file' '--sudo-password-env=' '--hosts=live' '--file=file' '--ssh-user=' '--identity=file' '--jump=' '--known-hosts=file' '--width=' '*=')
        ;;
    'host logs')
        flags=('--unit:the systemd unit' '--lines:number of entries from each host' '--since:show entries since this time: 10m, 2h, today or "2026-01-31 14:00" (UTC)' '--follow:keep showing new entries until interrupted' '--explain:quote each error once, and explain known etcd log messages' '--sudo:runs as root, with sudo if needed' '--sudo-password-file:read the sudo password for the hosts from the first line of this file' '--sudo-password-env:read the sudo password for the hosts from this environment variable' '--hosts:members from the cluster file, user@host:port, or hosts from ~/.ssh/config (default: all members)' '--file:cluster file to use instead of the file of the current cluster' '--ssh-user:user to log in as' '--identity:a private key to log in with' '--jump:jump host to connect through' '--known-hosts:known hosts file to use instead of ~/.ssh/known_hosts' '--accept-new:accepts and saves unknown host keys; changed host keys are never accepted' '--width:number of hosts to work on at the same time')
        kinds=('--unit=' '--lines=' '-n=' '--since=' '--sudo-password-file=file' '--sudo-password-env=' '--hosts=live' '--file=file' '--ssh-user=' '--identity=file' '--jump=' '--known-hosts=file' '--width=' '*=live')
        ;;
    'host trust')
        flags=('--hosts:members from the cluster file, user@host:port, or hosts from ~/.ssh/config (default: all members)' '--file:cluster file to use instead of the file of the current cluster' '--ssh-user:user to log in as' '--identity:a private key to log in with' '--jump:jump host to connect through' '--known-hosts:known hosts file to use instead of ~/.ssh/known_hosts' '--accept-new:accepts and saves unknown host keys; changed host keys are never accepted' '--width:number of hosts to work on at the same time')
        kinds=('--hosts=live' '--file=file' '--ssh-user=' '--identity=file' '--jump=' '--known-hosts=file' '--width=')
        ;;
    'host copy-key')
        flags=('--public-key:the public key to copy (default: the first of ~/.ssh/id_ed25519.pub, id_ecdsa.pub, id_rsa.pub)' '--hosts:members from the cluster file, user@host:port, or hosts from ~/.ssh/config (default: all members)' '--file:cluster file to use instead of the file of the current cluster' '--ssh-user:user to log in as' '--identity:a private key to log in with' '--jump:jump host to connect through' '--known-hosts:known hosts file to use instead of ~/.ssh/known_hosts' '--accept-new:accepts and saves unknown host keys; changed host keys are never accepted' '--width:number of hosts to work on at the same time')
        kinds=('--public-key=file' '--hosts=live' '--file=file' '--ssh-user=' '--identity=file' '--jump=' '--known-hosts=file' '--width=')
        ;;
    on)
        flags=('--diff:shows only how hosts differ from the most common output' '--rolling:runs on one host at a time, or on --width hosts at a time; stops at the first failure' '--sudo:runs as root, with sudo if needed' '--sudo-password-file:read the sudo password for the hosts from the first line of this file' '--sudo-password-env:read the sudo password for the hosts from this environment variable' '--file:cluster file to use instead of the file of the current cluster' '--ssh-user:user to log in as' '--identity:a private key to log in with' '--jump:jump host to connect through' '--known-hosts:known hosts file to use instead of ~/.ssh/known_hosts' '--accept-new:accepts and saves unknown host keys; changed host keys are never accepted' '--width:number of hosts to work on at the same time')
        kinds=('--sudo-password-file=file' '--sudo-password-env=' '--file=file' '--ssh-user=' '--identity=file' '--jump=' '--known-hosts=file' '--width=' '1=live' '*=')
        ;;
    audit)
        next=('show:Shows who changed what, according to the audit log' 'verify:Checks that no entry of the audit log was changed or removed')
        ;;
    'audit show')
        flags=('--since:show only entries from this period before now, such as 2h or 7d' '--limit:maximum number of entries; the newest are shown' '--all:include read-only commands, every step, and every command that was run on a host' '--file:the audit log (default: audit.jsonl in Quorate'\''s state directory)')
        kinds=('--since=' '--limit=' '-n=' '--file=file' '1=live')
        ;;
    'audit verify')
        flags=('--hash:the last hash from an earlier check, which the log must still contain' '--file:the audit log (default: audit.jsonl in Quorate'\''s state directory)')
        kinds=('--hash=' '--file=file')
        ;;
    sandbox)
        next=('up:Creates or repairs the sandbox, a cluster for practice on this machine' 'down:Stops the sandbox' 'status:Shows the processes of the sandbox members' 'start:Starts a member' 'stop:Stops a member cleanly (SIGTERM)' 'kill:Kills a member (SIGKILL) to simulate a crash' 'pause:Pauses a member (SIGSTOP) so that it does not respond' 'resume:Resumes a paused member')
        ;;
    'sandbox up')
        flags=('--members:number of members of a new sandbox (default 3)' '--etcd-version:the etcd version of a new sandbox (default: the newest on this machine)')
        kinds=('--members=' '--etcd-version=')
        ;;
    'sandbox down')
        flags=('--purge:also delete the data, certificates and settings; snapshots are kept' '--approve:runs without confirmation, but only if the plan matches this hash from --dry-run')
        kinds=('--approve=')
        ;;
    'sandbox status')
        ;;
    'sandbox start')
        kinds=('1=live')
        ;;
    'sandbox stop')
        kinds=('1=live')
        ;;
    'sandbox kill')
        kinds=('1=live')
        ;;
    'sandbox pause')
        kinds=('1=live')
        ;;
    'sandbox resume')
        kinds=('1=live')
        ;;
    drill)
        next=('list:Lists the disasters that you can practise' 'start:Breaks a cluster on purpose so that you can practise the repair' 'check:Checks the repair, and shows how long it took' 'end:Ends a drill and undoes any remaining damage')
        ;;
    'drill list')
        ;;
    'drill start')
        flags=('--file:cluster file to use instead of the file saved under the cluster'\''s name' '--passphrase-file:read the passphrase from the first line of this file' '--passphrase-env:read the passphrase from this environment variable' '--sudo-password-file:read the sudo password for the hosts from the first line of this file' '--sudo-password-env:read the sudo password for the hosts from this environment variable' '--approve:runs without confirmation, but only if the plan matches this hash from --dry-run')
        kinds=('--file=file' '--passphrase-file=file' '--passphrase-env=' '--sudo-password-file=file' '--sudo-password-env=' '--approve=' '1=:disk-lost host-lost quorum-lost all-lost no-space certificates-expired ca-rotated keys-deleted corrupt-member network-split snapshot-damaged upgrade-stopped two-clusters locked-out failing-disk all-damaged random' '2=live')
        ;;
    'drill check')
        flags=('--file:cluster file to use instead of the file saved under the cluster'\''s name' '--passphrase-file:read the passphrase from the first line of this file' '--passphrase-env:read the passphrase from this environment variable' '--wait:keep checking until the drill is passed, for at most this time')
        kinds=('--file=file' '--passphrase-file=file' '--passphrase-env=' '--wait=' '1=live')
        ;;
    'drill end')
        flags=('--file:cluster file to use instead of the file saved under the cluster'\''s name' '--passphrase-file:read the passphrase from the first line of this file' '--passphrase-env:read the passphrase from this environment variable' '--sudo-password-file:read the sudo password for the hosts from the first line of this file' '--sudo-password-env:read the sudo password for the hosts from this environment variable' '--approve:runs without confirmation, but only if the plan matches this hash from --dry-run')
        kinds=('--file=file' '--passphrase-file=file' '--passphrase-env=' '--sudo-password-file=file' '--sudo-password-env=' '--approve=' '1=live')
        ;;
    history)
        kinds=('1=')
        ;;
    help)
        flags=('--man:prints all help as a manual page: quorate help --man | man -l -' '--markdown:prints all help as a Markdown reference')
        kinds=('*=live')
        ;;
    options)
        ;;
    version)
        flags=('--cluster:shows the etcd version of each member and its known problems')
        ;;
    clear)
        ;;
    jobs)
        flags=('--persist:applies to the background processes of QUORATE_PERSIST instead of the jobs')
        ;;
    fg)
        kinds=('1=')
        ;;
    stop)
        flags=('--persist:applies to the background processes of QUORATE_PERSIST instead of the jobs')
        kinds=('1=')
        ;;
    completion)
        kinds=('1=:bash zsh fish')
        ;;
    wait)
        kinds=('*=live')
        ;;
    assert)
        kinds=('*=live')
        ;;
    record)
        next=('start:Starts recording the commands that you type to a script' 'stop:Stops recording commands')
        ;;
    'record start')
        kinds=('1=file')
        ;;
    'record stop')
        ;;
    every)
        flags=('--count:number of runs; the results are printed one after another')
        kinds=('--count=' '-n=' '1=' '*=live')
        ;;
    explain)
        kinds=('*=live')
        ;;
    export-as)
        kinds=('1=:etcdctl bash ansible' '*=live')
        ;;
    run)
        flags=('--set:sets the variable $name; can be repeated' '--keep-going:continues after a command fails' '--echo:prints each command before running it' '--step:asks before running each command' '--from:starts at this line number; earlier lines are skipped, except let, on-error, use, set and similar commands')
        kinds=('--set=' '--from=' '1=file')
        ;;
    exit)
        kinds=('1=')
        ;;
    compact)
        flags=('--keep:the number of newest revisions to keep' '--older:remove the history that is older than this, such as 1h' '--physical:wait until the old revisions have been removed from the database')
        kinds=('--keep=' '--older=' '1=live')
        ;;
    *) return 1 ;;
    esac
}

_quorate_options() { # what may stand in every line
    flags+=('--endpoints:comma-separated list of cluster endpoints, with or without a scheme' '--cacert:CA bundle for verifying server certificates' '--cert:client certificate file' '--key:private key file for the client certificate' '--discovery-srv:domain whose DNS SRV records list the endpoints' '--discovery-srv-name:service name to look up in the SRV records' '--insecure-discovery:accepts endpoints without TLS from the SRV records; set to false to ignore them' '--insecure-transport:allows connections without TLS; set to false to use TLS even without certificate files or https://' '--insecure-skip-tls-verify:accepts any server certificate; use only for testing' '--user:user name; prompts for the password if none is specified' '--password:password of the user' '--password-file:file whose first line is the password' '--auth-jwt-token:authentication token to use instead of a user name and password' '--dial-timeout:timeout for connecting to an endpoint' '--command-timeout:timeout for one request, excluding the time to connect' '--keepalive-time:idle time before a keepalive probe is sent' '--keepalive-timeout:timeout for the response to a keepalive probe' '--max-request-bytes:maximum size of a request in bytes (0: no limit)' '--max-recv-bytes:maximum size of a response in bytes (0: no limit)' '--write-out:output format' '--compat:etcdctl version whose output format to use; auto matches the server version' '--hex:prints keys, values and IDs in hexadecimal' '--expand:prints tables with all columns, one field per line' '--debug:adds stack traces to error messages' '--full:shows what is otherwise omitted to fit the screen, and all steps of a plan' '--yes:answers yes to all confirmation prompts' '--dry-run:shows what would change, without changing anything' '--context:saved context to use; an empty name uses no context' '--cluster:same as --context' '--at:queries only the named members (cluster means all members); same as @NAME before the command. Commands that read or restore past data take a time here instead' '--help:shows help for the command')
    kinds+=('--endpoints=live' '--cacert=file' '--cert=file' '--key=file' '--discovery-srv=' '-d=' '--discovery-srv-name=' '--user=' '--password=' '--password-file=file' '--auth-jwt-token=' '--dial-timeout=' '--command-timeout=' '--keepalive-time=' '--keepalive-timeout=' '--max-request-bytes=' '--max-recv-bytes=' '--write-out=:auto table simple json yaml fields protobuf csv md jsonl prometheus' '-w=:auto table simple json yaml fields protobuf csv md jsonl prometheus' '--compat=:auto 3.5 3.6 3.7' '--context=live' '--cluster=live' '--at=live')
}

_quorate_kind() { # what the value of a flag, or the argument at a position, is
    local row
    for row in "${kinds[@]}"; do
        if [[ ${row%%=*} == "$1" ]]; then
            kind=${row#*=}
            return 0
        fi
    done
    return 1
}

_quorate_live() { # $1 is what stands before the value in the same word
    local program=quorate value shown
    local -a whole parts said
    if [[ ${words[1]} == */quorate ]]; then program=${words[1]}; fi
    while IFS= read -r -d '' value && IFS= read -r -d '' shown; do
        value=${value#"$1"}
        if [[ -z $value ]]; then continue; fi
        if [[ $value == */ ]]; then parts+=("$value"); else whole+=("$value"); said+=("$shown"); fi
    done < <("$program" __complete --shell=zsh -- "${(@Q)words[2,CURRENT-1]}" "${(Q)1}${(Q)PREFIX}" 2>/dev/null)
    if ((${#parts})); then compadd -S '' -a parts; fi
    if ((${#whole})); then compadd -l -d said -a whole; fi
}

_quorate_value() { # proposes values of a kind; $2 is what stands before the value in the same word
    local -a choices
    case $1 in
    :*)
        choices=(${=1#:})
        compadd -a choices
        ;;
    file) _files ;;
    directory) _files -/ ;;
    live) _quorate_live "$2" ;;
    esac
}

_quorate() {
    local kind='' place='' awaiting='' dashes='' lost='' word name
    local -i position=0
    local -a next also flags kinds
    _quorate_at '' && _quorate_options
    for word in "${(@Q)words[2,CURRENT-1]}"; do
        if [[ -n $awaiting ]]; then
            awaiting=''
        elif [[ -z $dashes && $word == -- ]]; then
            dashes=1
        elif [[ -z $dashes && $word == -?* ]]; then
            if [[ $word != *=* ]] && _quorate_kind "$word"; then awaiting=$word; fi
        elif [[ $position -eq 0 && -z $dashes$place && $word == @?* ]]; then
            : # members to ask
        elif ((position == 0)) && [[ -n ${next[(r)$word:*]} || -n ${also[(r)$word]} ]]; then
            place=${place:+$place }$word
            _quorate_at "$place" && _quorate_options
        elif ((position == 0 && ${#next} > 0)) && ! _quorate_kind 1 && ! _quorate_kind '*'; then
            lost=1
        else
            position+=1
        fi
    done
    if [[ -n $lost || $position -eq 0 && -z $dashes$place$awaiting && $PREFIX == @* ]]; then
        _quorate_live ''
    elif [[ -n $awaiting ]]; then
        _quorate_kind "$awaiting" && _quorate_value "$kind" ''
    elif [[ -z $dashes && $PREFIX == --*=* ]]; then
        name=${PREFIX%%=*}
        compset -P '*='
        _quorate_kind "$name" && _quorate_value "$kind" "$name="
    elif [[ -z $dashes && $PREFIX == -* ]]; then
        _describe -o flag flags
    else
        if ((position == 0 && ${#next})); then _describe command next; fi
        if _quorate_kind $((position + 1)) || _quorate_kind '*'; then _quorate_value "$kind" ''; fi
    fi
}

if [[ ${funcstack[1]} == _quorate ]]; then
    _quorate "$@"
else
    compdef _quorate quorate
fi
