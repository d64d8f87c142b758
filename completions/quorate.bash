# shellcheck shell=bash
# Completion of quorate for bash, made by "quorate completion bash". Commands, flags and choices are in here; names of the
# cluster's keys, members and the like are asked of the program, which answers within a second or not at all.

_quorate_at() { # what may stand at a place among the command words
    words=() also=() flags=() kinds=()
    case $1 in
    '')
        words=(connect use context whoami protect unprotect unlock set unset get put del txn compaction edit kv watch lease lock elect kube member move-leader auth user role access cluster quorum status doctor top clients endpoint alarm downgrade check make-mirror snapshot recover runbook tree defrag space pki host on audit sandbox drill history help options version clear jobs fg stop completion wait assert record every explain export-as run exit)
        also=(compact)
        flags=(--command --set --keep-going --echo --version)
        kinds=('--command=' '-c=' '--set=')
        ;;
    connect)
        flags=(--save --force --namespace --kube-context --kubeconfig --statefulset)
        kinds=('--save=' '--namespace=' '--kube-context=' '--kubeconfig=file' '--statefulset=' '*=live')
        ;;
    use)
        flags=(--none)
        kinds=('1=live')
        ;;
    context)
        words=(list current show explain save delete)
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
        flags=(--force)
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
        flags=(--prefix --from-key --search --keys-only --count-only --print-value-only --limit --rev --sort-by --order --consistency --fail-missing --min-create-rev --max-create-rev --min-mod-rev --max-mod-rev --stream)
        kinds=('--search=' '--limit=' '--rev=' '--sort-by=:KEY VERSION CREATE MODIFY VALUE' '--order=:ASCEND DESCEND' '--consistency=:l s' '--min-create-rev=' '--max-create-rev=' '--min-mod-rev=' '--max-mod-rev=' '1=live' '2=live')
        ;;
    put)
        flags=(--from-file --lease --ttl --prev-kv --ignore-value --ignore-lease)
        kinds=('--from-file=file' '--lease=live' '--ttl=' '1=live' '2=')
        ;;
    del)
        flags=(--prefix --from-key --range --prev-kv --undo-file)
        kinds=('1=live' '2=live')
        ;;
    txn)
        flags=(--interactive --compare --then --else)
        kinds=('--compare=' '--then=' '--else=')
        ;;
    compaction)
        flags=(--keep --older --physical)
        kinds=('--keep=' '--older=' '1=live')
        ;;
    edit)
        kinds=('1=live')
        ;;
    kv)
        words=(history diff revert export import)
        ;;
    'kv history')
        flags=(--prefix --limit)
        kinds=('--limit=' '1=live')
        ;;
    'kv diff')
        flags=(--rev --at)
        kinds=('--rev=live' '--at=' '*=live')
        ;;
    'kv revert')
        flags=(--prefix --rev --at --last --undo-file --permanent)
        kinds=('--rev=live' '--at=' '--undo-file=file' '1=live')
        ;;
    'kv export')
        kinds=('1=live' '2=file')
        ;;
    'kv import')
        flags=(--prefix --delete --permanent)
        kinds=('--prefix=live' '1=file')
        ;;
    watch)
        flags=(--interactive --prefix --rev --prev-kv --progress-notify --background)
        kinds=('--rev=' '*=live')
        ;;
    lease)
        words=(grant revoke timetolive list keep-alive)
        ;;
    'lease grant')
        kinds=('1=')
        ;;
    'lease revoke')
        kinds=('1=live')
        ;;
    'lease timetolive')
        flags=(--keys)
        kinds=('1=live')
        ;;
    'lease list')
        ;;
    'lease keep-alive')
        flags=(--once)
        kinds=('1=live')
        ;;
    lock)
        flags=(--ttl)
        kinds=('--ttl=' '1=live' '*=')
        ;;
    elect)
        flags=(--listen)
        kinds=('1=live' '2=')
        ;;
    kube)
        words=(ls get masterleases restore restart)
        ;;
    'kube ls')
        flags=(--namespace --rev --snapshot --etcd-prefix)
        kinds=('--namespace=live' '-n=live' '--rev=live' '--snapshot=live' '--etcd-prefix=live' '1=live')
        ;;
    'kube get')
        flags=(--namespace --output --show-secrets --show-managed-fields --rev --snapshot --etcd-prefix)
        kinds=('--namespace=live' '-n=live' '--output=:yaml json' '-o=:yaml json' '--rev=live' '--snapshot=live' '--etcd-prefix=live' '1=live' '2=live')
        ;;
    'kube masterleases')
        flags=(--etcd-prefix)
        kinds=('--etcd-prefix=live')
        ;;
    'kube restore')
        flags=(--namespace --rev --at --snapshot --overwrite --controllers-restarted --etcd-prefix --sudo-password-file --sudo-password-env)
        kinds=('--namespace=live' '-n=live' '--rev=live' '--at=' '--snapshot=live' '--etcd-prefix=live' '--sudo-password-file=file' '--sudo-password-env=' '1=live' '2=live')
        ;;
    'kube restart')
        flags=(--file --sudo-password-file --sudo-password-env --approve)
        kinds=('--file=file' '--sudo-password-file=file' '--sudo-password-env=' '--approve=' '1=live')
        ;;
    member)
        words=(list add remove update promote replace)
        ;;
    'member list')
        flags=(--consistency)
        kinds=('--consistency=:l s')
        ;;
    'member add')
        flags=(--peer-urls --learner)
        kinds=('--peer-urls=' '1=')
        ;;
    'member remove')
        kinds=('1=live')
        ;;
    'member update')
        flags=(--peer-urls)
        kinds=('--peer-urls=' '1=live')
        ;;
    'member promote')
        kinds=('1=live')
        ;;
    'member replace')
        flags=(--file --sudo-password-file --sudo-password-env --approve --host --park --passphrase-file --passphrase-env)
        kinds=('--file=file' '--sudo-password-file=file' '--sudo-password-env=' '--approve=' '--host=' '--passphrase-file=file' '--passphrase-env=' '1=live' '2=live')
        ;;
    move-leader)
        kinds=('1=live')
        ;;
    auth)
        words=(enable disable status)
        ;;
    'auth enable')
        flags=(--confirm-within --verify-login)
        kinds=('--confirm-within=')
        ;;
    'auth disable')
        ;;
    'auth status')
        ;;
    user)
        words=(add delete get list passwd grant-role revoke-role)
        ;;
    'user add')
        flags=(--interactive --new-user-password --no-password)
        kinds=('--new-user-password=' '1=')
        ;;
    'user delete')
        kinds=('1=live')
        ;;
    'user get')
        flags=(--detail)
        kinds=('1=live')
        ;;
    'user list')
        ;;
    'user passwd')
        flags=(--interactive --new-user-password)
        kinds=('--new-user-password=' '1=live')
        ;;
    'user grant-role')
        kinds=('1=live' '2=live')
        ;;
    'user revoke-role')
        kinds=('1=live' '2=live')
        ;;
    role)
        words=(add delete get list grant-permission revoke-permission)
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
        flags=(--prefix --from-key)
        kinds=('1=live' '2=:read write readwrite' '3=live' '4=live')
        ;;
    'role revoke-permission')
        flags=(--prefix --from-key)
        kinds=('1=live' '2=live' '3=live')
        ;;
    access)
        words=(can)
        ;;
    'access can')
        flags=(--prefix --from-key)
        kinds=('1=live' '2=:read write' '3=live' '4=live')
        ;;
    cluster)
        words=(init list show lint import export adopt plan up drift restart guard down pause resume abort old-data grow shrink migrate upgrade downgrade)
        ;;
    'cluster init')
        flags=(--member --like --etcd-version --ssh-user --identity --file --force --print)
        kinds=('--member=' '--like=:distro-package shared-certs yaml-config six-members unit-flags 000 001 002 003 004' '--etcd-version=' '--ssh-user=' '--identity=file' '--file=file' '1=')
        ;;
    'cluster list')
        ;;
    'cluster show')
        flags=(--file --member)
        kinds=('--file=file' '--member=' '1=live')
        ;;
    'cluster lint')
        flags=(--file --no-resolve --fail-on-warning)
        kinds=('--file=file' '1=live')
        ;;
    'cluster import')
        flags=(--as --group --hcloud --selector --like --etcd-version --ssh-user --identity --file --force --print)
        kinds=('--as=:hcloud ansible table' '--group=' '--selector=' '--like=:distro-package shared-certs yaml-config six-members unit-flags 000 001 002 003 004' '--etcd-version=' '--ssh-user=' '--identity=file' '--file=file' '1=' '2=file')
        ;;
    'cluster export')
        flags=(--file --certificate)
        kinds=('--file=file' '--certificate=live' '1=:kubeadm environment aliases ansible ssh-config patroni vault' '2=live')
        ;;
    'cluster adopt')
        flags=(--host --hosts --copy-certificate --unit --ssh-user --identity --accept-new --file --force --print --namespace --kube-context --kubeconfig --statefulset --helper-image --sudo-password-file --sudo-password-env --update --from --keep-file)
        kinds=('--host=live' '--hosts=' '--unit=' '--ssh-user=' '--identity=file' '--file=file' '--namespace=' '--kube-context=' '--kubeconfig=file' '--statefulset=' '--helper-image=' '--sudo-password-file=file' '--sudo-password-env=' '--from=live' '1=')
        ;;
    'cluster plan')
        flags=(--file --sudo-password-file --sudo-password-env --park --allow-outage --full --offline)
        kinds=('--file=file' '--sudo-password-file=file' '--sudo-password-env=' '1=live')
        ;;
    'cluster up')
        flags=(--file --sudo-password-file --sudo-password-env --park --allow-outage --passphrase-file --passphrase-env --option --start-only --member --update-file --approve)
        kinds=('--file=file' '--sudo-password-file=file' '--sudo-password-env=' '--passphrase-file=file' '--passphrase-env=' '--option=' '--member=live' '--approve=' '1=live')
        ;;
    'cluster drift')
        flags=(--file --sudo-password-file --sudo-password-env --full)
        kinds=('--file=file' '--sudo-password-file=file' '--sudo-password-env=' '1=live')
        ;;
    'cluster restart')
        flags=(--file --sudo-password-file --sudo-password-env --member --allow-outage --soak --approve)
        kinds=('--file=file' '--sudo-password-file=file' '--sudo-password-env=' '--member=live' '--soak=' '--approve=' '1=live')
        ;;
    'cluster guard')
        flags=(--file --sudo-password-file --sudo-password-env --allow-outage --soak --approve)
        kinds=('--file=file' '--sudo-password-file=file' '--sudo-password-env=' '--soak=' '--approve=' '1=live')
        ;;
    'cluster down')
        flags=(--file --sudo-password-file --sudo-password-env --member --purge --last --approve)
        kinds=('--file=file' '--sudo-password-file=file' '--sudo-password-env=' '--member=live' '--approve=' '1=live')
        ;;
    'cluster pause')
        flags=(--file --sudo-password-file --sudo-password-env)
        kinds=('--file=file' '--sudo-password-file=file' '--sudo-password-env=' '1=live')
        ;;
    'cluster resume')
        flags=(--file --sudo-password-file --sudo-password-env --park --allow-outage --passphrase-file --passphrase-env --approve)
        kinds=('--file=file' '--sudo-password-file=file' '--sudo-password-env=' '--passphrase-file=file' '--passphrase-env=' '--approve=' '1=live')
        ;;
    'cluster abort')
        flags=(--file --sudo-password-file --sudo-password-env)
        kinds=('--file=file' '--sudo-password-file=file' '--sudo-password-env=' '1=live')
        ;;
    'cluster old-data')
        flags=(--file --sudo-password-file --sudo-password-env --delete --approve)
        kinds=('--file=file' '--sudo-password-file=file' '--sudo-password-env=' '--approve=' '1=live')
        ;;
    'cluster grow')
        flags=(--file --sudo-password-file --sudo-password-env --approve --park --passphrase-file --passphrase-env)
        kinds=('--file=file' '--sudo-password-file=file' '--sudo-password-env=' '--approve=' '--passphrase-file=file' '--passphrase-env=' '*=')
        ;;
    'cluster shrink')
        flags=(--file --sudo-password-file --sudo-password-env --approve --passphrase-file --passphrase-env)
        kinds=('--file=file' '--sudo-password-file=file' '--sudo-password-env=' '--approve=' '--passphrase-file=file' '--passphrase-env=' '1=live' '2=live')
        ;;
    'cluster migrate')
        flags=(--file --park --passphrase-file --passphrase-env --sudo-password-file --sudo-password-env --approve)
        kinds=('--file=file' '--passphrase-file=file' '--passphrase-env=' '--sudo-password-file=file' '--sudo-password-env=' '--approve=' '*=live')
        ;;
    'cluster upgrade')
        flags=(--file --allow-outage --soak --sudo-password-file --sudo-password-env --approve)
        kinds=('--file=file' '--soak=' '--sudo-password-file=file' '--sudo-password-env=' '--approve=' '1=:3.5 3.6 3.7' '2=live')
        ;;
    'cluster downgrade')
        flags=(--file --allow-outage --soak --sudo-password-file --sudo-password-env --approve)
        kinds=('--file=file' '--soak=' '--sudo-password-file=file' '--sudo-password-env=' '--approve=' '1=:3.5 3.6 3.7' '2=live')
        ;;
    quorum)
        words=(table)
        ;;
    'quorum table')
        flags=(--up-to)
        kinds=('--up-to=')
        ;;
    status)
        flags=(--all --fail-on-warning --live)
        kinds=('1=live')
        ;;
    doctor)
        flags=(--period --no-hosts --measure-disk --mute --fail-on-warning --sudo-password-file --sudo-password-env)
        kinds=('--period=' '--mute=:degraded damaged-member partly-hidden member-tls-failed serves-on-full-disk writes-hang writes-slow no-space disk-full corrupt locked-out certificates-expired certificates-rejected network-split mixed-versions slow-disk overloaded misconfigured cannot-start moved leaderless stopped rolled-back no-quorum login-needs-quorum quorum-lost all-damaged data-lost older-data replaced-data disk-missing split recovering not-created never-formed not-adopted removed new-cluster unreadable not-permitted unanswered tls-failed unknown almost-full clock-wrong force-new-cluster-flag votes-differ joining at-risk peer-unreachable client-port-closed unverified load client-paths quorum-margin cluster-id member-list unstarted-member wildcard-client-url learner even-voters not-ready raft-lag unfinished-operation settings quota database-growth fragmentation history no-backup backup-age continuous-backup v2-keys snapshot-schedule unused-leases certificate-expiry refused-clients patroni-paused patroni-version client-no-tls peer-no-tls client-as-peer known-bug downgrade metrics-unreadable slow-fsync slow-commit slow-peer slow-requests failed-proposals failed-requests peer-send-failures leader-changes auth-revision open-files host-unreachable disk-space host-clock stray-files temporary-storage container-volume no-corruption-check no-revocation-list empty-start repair drift measured-disk' '--sudo-password-file=file' '--sudo-password-env=' '1=live')
        ;;
    top)
        flags=(--batch --count --interval)
        kinds=('--count=' '-n=' '--interval=' '1=live')
        ;;
    clients)
        flags=(--no-hosts --sudo-password-file --sudo-password-env)
        kinds=('--sudo-password-file=file' '--sudo-password-env=' '1=live')
        ;;
    endpoint)
        words=(status health hashkv)
        ;;
    'endpoint status')
        flags=(--cluster)
        ;;
    'endpoint health')
        flags=(--cluster)
        ;;
    'endpoint hashkv')
        flags=(--cluster --rev)
        kinds=('--rev=')
        ;;
    alarm)
        words=(list disarm)
        ;;
    'alarm list')
        ;;
    'alarm disarm')
        ;;
    downgrade)
        words=(validate enable cancel)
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
        words=(perf datascale)
        ;;
    'check perf')
        flags=(--load --prefix --auto-compact --auto-defrag)
        kinds=('--load=:s m l xl' '--prefix=')
        ;;
    'check datascale')
        flags=(--load --prefix --auto-compact --auto-defrag)
        kinds=('--load=:s m l xl' '--prefix=')
        ;;
    make-mirror)
        flags=(--prefix --dest-prefix --no-dest-prefix --rev --max-txn-ops --dest-cert --dest-key --dest-cacert --dest-insecure-transport --dest-user --dest-password)
        kinds=('--prefix=live' '--dest-prefix=live' '--rev=' '--max-txn-ops=' '--dest-cert=file' '--dest-key=file' '--dest-cacert=file' '--dest-user=' '--dest-password=' '1=')
        ;;
    snapshot)
        words=(save status verify restore follow hashkv drill inspect ls get diff put-back list copy prune schedule)
        ;;
    'snapshot save')
        flags=(--compress)
        kinds=('1=live')
        ;;
    'snapshot status')
        kinds=('1=live')
        ;;
    'snapshot verify')
        kinds=('1=live')
        ;;
    'snapshot restore')
        flags=(--data-dir --wal-dir --name --initial-cluster --initial-cluster-token --initial-advertise-peer-urls --skip-hash-check --bump-revision --mark-compacted --initial-memory-map-size --at --rev)
        kinds=('--data-dir=directory' '--wal-dir=directory' '--name=' '--initial-cluster=' '--initial-cluster-token=' '--initial-advertise-peer-urls=' '--bump-revision=' '--initial-memory-map-size=' '--at=' '--rev=' '1=live')
        ;;
    'snapshot follow')
        flags=(--every --keep --within --name --compress --forget)
        kinds=('--every=' '--keep=' '--within=' '--name=' '1=directory')
        ;;
    'snapshot hashkv')
        flags=(--rev)
        kinds=('--rev=' '1=live')
        ;;
    'snapshot drill')
        flags=(--at --rev)
        kinds=('--at=' '--rev=' '1=live')
        ;;
    'snapshot inspect')
        kinds=('1=live')
        ;;
    'snapshot ls')
        flags=(--at --rev)
        kinds=('--at=' '--rev=' '1=live' '2=')
        ;;
    'snapshot get')
        flags=(--prefix --print-value-only --at --rev)
        kinds=('--at=' '--rev=' '1=live' '2=live')
        ;;
    'snapshot diff')
        flags=(--prefix --uncertain --keys-only)
        kinds=('--prefix=' '1=live' '2=live')
        ;;
    'snapshot put-back')
        flags=(--prefix --at --rev --permanent)
        kinds=('--at=' '--rev=' '1=live' '2=live')
        ;;
    'snapshot list')
        flags=(--sudo-password-file --sudo-password-env)
        kinds=('--sudo-password-file=file' '--sudo-password-env=' '1=directory')
        ;;
    'snapshot copy')
        flags=(--sudo-password-file --sudo-password-env --at --rev --wal-dir --salvage --bump-revision --omit-uncertain --omit-uncertain-prefix)
        kinds=('--sudo-password-file=file' '--sudo-password-env=' '--at=' '--rev=' '--wal-dir=directory' '--bump-revision=' '--omit-uncertain-prefix=' '1=live' '2=file' '*=file')
        ;;
    'snapshot prune')
        flags=(--sudo-password-file --sudo-password-env --keep --within)
        kinds=('--sudo-password-file=file' '--sudo-password-env=' '--keep=' '--within=' '1=directory')
        ;;
    'snapshot schedule')
        words=(status remove)
        flags=(--file --sudo-password-file --sudo-password-env --every --keep --within --directory --upload --keep-uploaded --rclone-config --login-file --copy-login --compress --continuous --package --member --approve)
        kinds=('--file=file' '--sudo-password-file=file' '--sudo-password-env=' '--every=' '--keep=' '--within=' '--directory=' '--upload=' '--keep-uploaded=' '--rclone-config=file' '--login-file=file' '--package=file' '--member=live' '--approve=' '1=live')
        ;;
    'snapshot schedule status')
        flags=(--file --sudo-password-file --sudo-password-env)
        kinds=('--file=file' '--sudo-password-file=file' '--sudo-password-env=' '1=live')
        ;;
    'snapshot schedule remove')
        flags=(--file --sudo-password-file --sudo-password-env --member --approve)
        kinds=('--file=file' '--sudo-password-file=file' '--sudo-password-env=' '--member=live' '--approve=' '1=live')
        ;;
    recover)
        words=(collect timeline member restore force-new-cluster auth fence abort certificates)
        flags=(--file --hosts --ssh-user --unit --namespace --kube-context --kubeconfig --statefulset --helper-image --sudo-password-file --sudo-password-env --snapshot --repair)
        kinds=('--file=file' '--hosts=' '--ssh-user=' '--unit=' '--namespace=' '--kube-context=' '--kubeconfig=file' '--statefulset=' '--helper-image=' '--sudo-password-file=file' '--sudo-password-env=' '--snapshot=live' '1=live')
        ;;
    'recover collect')
        flags=(--file --hosts --ssh-user --unit --namespace --kube-context --kubeconfig --statefulset --helper-image --sudo-password-file --sudo-password-env --to)
        kinds=('--file=file' '--hosts=' '--ssh-user=' '--unit=' '--namespace=' '--kube-context=' '--kubeconfig=file' '--statefulset=' '--helper-image=' '--sudo-password-file=file' '--sudo-password-env=' '--to=file' '1=live')
        ;;
    'recover timeline')
        flags=(--since --all --file)
        kinds=('--since=' '--file=file' '1=live')
        ;;
    'recover member')
        flags=(--discard-writes --file --passphrase-file --passphrase-env --sudo-password-file --sudo-password-env --approve)
        kinds=('--file=file' '--passphrase-file=file' '--passphrase-env=' '--sudo-password-file=file' '--sudo-password-env=' '--approve=' '1=live' '2=live')
        ;;
    'recover restore')
        flags=(--file --passphrase-file --passphrase-env --without --host --bump-revision --keys-unchanged --sudo-password-file --sudo-password-env --approve --at --rev)
        kinds=('--file=file' '--passphrase-file=file' '--passphrase-env=' '--without=live' '--host=live' '--bump-revision=' '--sudo-password-file=file' '--sudo-password-env=' '--approve=' '--at=' '--rev=' '1=live' '2=live')
        ;;
    'recover force-new-cluster')
        flags=(--file --passphrase-file --passphrase-env --without --host --bump-revision --keys-unchanged --sudo-password-file --sudo-password-env --approve --from --in-place --salvage --empty --omit-uncertain --omit-uncertain-prefix)
        kinds=('--file=file' '--passphrase-file=file' '--passphrase-env=' '--without=live' '--host=live' '--bump-revision=' '--sudo-password-file=file' '--sudo-password-env=' '--approve=' '--from=live' '--in-place=live' '--omit-uncertain-prefix=' '1=live')
        ;;
    'recover auth')
        flags=(--file --passphrase-file --passphrase-env --new-password-file --new-password-env --sudo-password-file --sudo-password-env --approve)
        kinds=('--file=file' '--passphrase-file=file' '--passphrase-env=' '--new-password-file=file' '--new-password-env=' '--sudo-password-file=file' '--sudo-password-env=' '--approve=' '1=live')
        ;;
    'recover fence')
        flags=(--file --sudo-password-file --sudo-password-env --approve)
        kinds=('--file=file' '--sudo-password-file=file' '--sudo-password-env=' '--approve=' '1=live')
        ;;
    'recover abort')
        flags=(--file --sudo-password-file --sudo-password-env --approve)
        kinds=('--file=file' '--sudo-password-file=file' '--sudo-password-env=' '--approve=' '1=live')
        ;;
    'recover certificates')
        flags=(--file --new-ca --without --passphrase-file --passphrase-env --sudo-password-file --sudo-password-env --approve)
        kinds=('--file=file' '--without=live' '--passphrase-file=file' '--passphrase-env=' '--sudo-password-file=file' '--sudo-password-env=' '--approve=' '1=live')
        ;;
    runbook)
        kinds=('1=live')
        ;;
    tree)
        flags=(--depth --lines --list)
        kinds=('--depth=' '--lines=' '1=live')
        ;;
    defrag)
        flags=(--cluster --rolling --when --allow-outage --force --data-dir --approve)
        kinds=('--when=' '--data-dir=directory' '--approve=')
        ;;
    space)
        words=(recover)
        kinds=('1=live')
        ;;
    'space recover')
        flags=(--snapshot --no-snapshot --keep --allow-outage --force --approve)
        kinds=('--snapshot=live' '--keep=' '--approve=')
        ;;
    pki)
        words=(init unlock lock revoke crl issue request renew import export list expiring show verify lint rotate-ca)
        ;;
    'pki init')
        flags=(--directory --file --subject --key-type --days --path-length --san --from --crl-url --issuer-url --ocsp-url --digest --encrypt --passphrase-file --passphrase-env --certificate-file --key-file --replace)
        kinds=('--directory=directory' '--file=file' '--subject=' '--key-type=:rsa-2048 rsa-3072 rsa-4096 ec-p256 ec-p384 ec-p521 ed25519' '--days=' '--path-length=' '--san=' '--from=file' '--crl-url=' '--issuer-url=' '--ocsp-url=' '--digest=:sha256 sha384 sha512' '--passphrase-file=file' '--passphrase-env=' '--certificate-file=' '--key-file=')
        ;;
    'pki unlock')
        flags=(--directory --for --passphrase-file --passphrase-env)
        kinds=('--directory=directory' '--for=' '--passphrase-file=file' '--passphrase-env=')
        ;;
    'pki lock')
        flags=(--directory)
        kinds=('--directory=directory')
        ;;
    'pki revoke')
        flags=(--directory --earlier --reason --list-days --passphrase-file --passphrase-env --sudo-password-file --sudo-password-env)
        kinds=('--directory=directory' '--reason=:unspecified key-compromise affiliation-changed superseded cessation-of-operation' '--list-days=' '--passphrase-file=file' '--passphrase-env=' '--sudo-password-file=file' '--sudo-password-env=' '1=live')
        ;;
    'pki crl')
        flags=(--directory --list-days --passphrase-file --passphrase-env --sudo-password-file --sudo-password-env)
        kinds=('--directory=directory' '--list-days=' '--passphrase-file=file' '--passphrase-env=' '--sudo-password-file=file' '--sudo-password-env=')
        ;;
    'pki issue')
        flags=(--directory --file --profile --gateway --policy --from --section --san --subject --key-type --key-encoding --days --certificate-file --key-file --key-usage --extended-key-usage --crl-url --issuer-url --ocsp-url --digest --passphrase-file --passphrase-env --mode --member --loopback --extra-san --client)
        kinds=('--directory=directory' '--file=file' '--profile=:server peer client combined' '--policy=file' '--from=file' '--section=' '--san=' '--subject=' '--key-type=:rsa-2048 rsa-3072 rsa-4096 ec-p256 ec-p384 ec-p521 ed25519' '--key-encoding=:pkcs8 pkcs1 sec1' '--days=' '--certificate-file=' '--key-file=' '--key-usage=:digitalSignature nonRepudiation keyEncipherment dataEncipherment keyAgreement keyCertSign cRLSign encipherOnly decipherOnly' '--extended-key-usage=:serverAuth clientAuth codeSigning emailProtection timeStamping OCSPSigning anyExtendedKeyUsage' '--crl-url=' '--issuer-url=' '--ocsp-url=' '--digest=:sha256 sha384 sha512' '--passphrase-file=file' '--passphrase-env=' '--mode=:per-member one-for-all shared-names combined cluster-server shared-pair' '--member=' '--loopback=' '--extra-san=' '--client=' '1=live')
        ;;
    'pki request')
        flags=(--directory --file --profile --gateway --policy --from --section --san --subject --key-type --key-encoding --days --certificate-file --key-file --key-usage --extended-key-usage --crl-url --issuer-url --ocsp-url --digest --passphrase-file --passphrase-env)
        kinds=('--directory=directory' '--file=file' '--profile=:server peer client combined' '--policy=file' '--from=file' '--section=' '--san=' '--subject=' '--key-type=:rsa-2048 rsa-3072 rsa-4096 ec-p256 ec-p384 ec-p521 ed25519' '--key-encoding=:pkcs8 pkcs1 sec1' '--days=' '--certificate-file=' '--key-file=' '--key-usage=:digitalSignature nonRepudiation keyEncipherment dataEncipherment keyAgreement keyCertSign cRLSign encipherOnly decipherOnly' '--extended-key-usage=:serverAuth clientAuth codeSigning emailProtection timeStamping OCSPSigning anyExtendedKeyUsage' '--crl-url=' '--issuer-url=' '--ocsp-url=' '--digest=:sha256 sha384 sha512' '--passphrase-file=file' '--passphrase-env=' '1=live')
        ;;
    'pki renew')
        flags=(--directory --all --within --new-key --ca --install --passphrase-file --passphrase-env --sudo-password-file --sudo-password-env --approve)
        kinds=('--directory=directory' '--within=' '--passphrase-file=file' '--passphrase-env=' '--sudo-password-file=file' '--sudo-password-env=' '--approve=' '*=live')
        ;;
    'pki import')
        flags=(--directory --name --profile --policy --replace --peer --passphrase-file --passphrase-env)
        kinds=('--directory=directory' '--name=' '--profile=:server peer client combined' '--policy=file' '--passphrase-file=file' '--passphrase-env=' '1=file' '2=file')
        ;;
    'pki export')
        flags=(--directory --format --to --passphrase-file --passphrase-env)
        kinds=('--directory=directory' '--format=:pem pkcs12 kubeadm files' '--to=file' '--passphrase-file=file' '--passphrase-env=' '1=live')
        ;;
    'pki list')
        flags=(--directory --served)
        kinds=('--directory=directory')
        ;;
    'pki expiring')
        flags=(--directory --within --served --fail-on-warning)
        kinds=('--directory=directory' '--within=')
        ;;
    'pki show')
        flags=(--directory)
        kinds=('--directory=directory' '1=live')
        ;;
    'pki verify')
        flags=(--directory --profile --passphrase-file --passphrase-env --fail-on-warning)
        kinds=('--directory=directory' '--profile=:server peer client combined' '--passphrase-file=file' '--passphrase-env=' '1=file' '2=file' '3=file')
        ;;
    'pki lint')
        flags=(--directory --file --fail-on-warning --member --config --etcd-version --offline)
        kinds=('--directory=directory' '--file=file' '--member=' '--config=file' '--etcd-version=')
        ;;
    'pki rotate-ca')
        flags=(--file --until-step --new-keys --allow-outage --soak --passphrase-file --passphrase-env --sudo-password-file --sudo-password-env --approve)
        kinds=('--file=file' '--until-step=' '--soak=' '--passphrase-file=file' '--passphrase-env=' '--sudo-password-file=file' '--sudo-password-env=' '--approve=' '1=live')
        ;;
    host)
        words=(facts exec logs trust copy-key)
        ;;
    'host facts')
        flags=(--hosts --file --ssh-user --identity --jump --known-hosts --accept-new --width)
        kinds=('--hosts=live' '--file=file' '--ssh-user=' '--identity=file' '--jump=' '--known-hosts=file' '--width=')
        ;;
    'host exec')
        flags=(--diff --rolling --sudo --sudo-password-file --sudo-password-env --hosts --file --ssh-user --identity --jump --known-hosts --accept-new --width)
        kinds=('--sudo-password-file=file' '--sudo-password-env=' '--hosts=live' '--file=file' '--ssh-user=' '--identity=file' '--jump=' '--known-hosts=file' '--width=' '*=')
        ;;
    'host logs')
        flags=(--unit --lines --since --follow --explain --sudo --sudo-password-file --sudo-password-env --hosts --file --ssh-user --identity --jump --known-hosts --accept-new --width)
        kinds=('--unit=' '--lines=' '-n=' '--since=' '--sudo-password-file=file' '--sudo-password-env=' '--hosts=live' '--file=file' '--ssh-user=' '--identity=file' '--jump=' '--known-hosts=file' '--width=' '*=live')
        ;;
    'host trust')
        flags=(--hosts --file --ssh-user --identity --jump --known-hosts --accept-new --width)
        kinds=('--hosts=live' '--file=file' '--ssh-user=' '--identity=file' '--jump=' '--known-hosts=file' '--width=')
        ;;
    'host copy-key')
        flags=(--public-key --hosts --file --ssh-user --identity --jump --known-hosts --accept-new --width)
        kinds=('--public-key=file' '--hosts=live' '--file=file' '--ssh-user=' '--identity=file' '--jump=' '--known-hosts=file' '--width=')
        ;;
    on)
        flags=(--diff --rolling --sudo --sudo-password-file --sudo-password-env --file --ssh-user --identity --jump --known-hosts --accept-new --width)
        kinds=('--sudo-password-file=file' '--sudo-password-env=' '--file=file' '--ssh-user=' '--identity=file' '--jump=' '--known-hosts=file' '--width=' '1=live' '*=')
        ;;
    audit)
        words=(show verify)
        ;;
    'audit show')
        flags=(--since --limit --all --file)
        kinds=('--since=' '--limit=' '-n=' '--file=file' '1=live')
        ;;
    'audit verify')
        flags=(--hash --file)
        kinds=('--hash=' '--file=file')
        ;;
    sandbox)
        words=(up down status start stop kill pause resume)
        ;;
    'sandbox up')
        flags=(--members --etcd-version)
        kinds=('--members=' '--etcd-version=')
        ;;
    'sandbox down')
        flags=(--purge --approve)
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
        words=(list start check end)
        ;;
    'drill list')
        ;;
    'drill start')
        flags=(--file --passphrase-file --passphrase-env --sudo-password-file --sudo-password-env --approve)
        kinds=('--file=file' '--passphrase-file=file' '--passphrase-env=' '--sudo-password-file=file' '--sudo-password-env=' '--approve=' '1=:disk-lost host-lost quorum-lost all-lost no-space certificates-expired ca-rotated keys-deleted corrupt-member network-split snapshot-damaged upgrade-stopped two-clusters locked-out failing-disk all-damaged random' '2=live')
        ;;
    'drill check')
        flags=(--file --passphrase-file --passphrase-env --wait)
        kinds=('--file=file' '--passphrase-file=file' '--passphrase-env=' '--wait=' '1=live')
        ;;
    'drill end')
        flags=(--file --passphrase-file --passphrase-env --sudo-password-file --sudo-password-env --approve)
        kinds=('--file=file' '--passphrase-file=file' '--passphrase-env=' '--sudo-password-file=file' '--sudo-password-env=' '--approve=' '1=live')
        ;;
    history)
        kinds=('1=')
        ;;
    help)
        flags=(--man --markdown)
        kinds=('*=live')
        ;;
    options)
        ;;
    version)
        flags=(--cluster)
        ;;
    clear)
        ;;
    jobs)
        flags=(--persist)
        ;;
    fg)
        kinds=('1=')
        ;;
    stop)
        flags=(--persist)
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
        words=(start stop)
        ;;
    'record start')
        kinds=('1=file')
        ;;
    'record stop')
        ;;
    every)
        flags=(--count)
        kinds=('--count=' '-n=' '1=' '*=live')
        ;;
    explain)
        kinds=('*=live')
        ;;
    export-as)
        kinds=('1=:etcdctl bash ansible' '*=live')
        ;;
    run)
        flags=(--set --keep-going --echo --step --from)
        kinds=('--set=' '--from=' '1=file')
        ;;
    exit)
        kinds=('1=')
        ;;
    compact)
        flags=(--keep --older --physical)
        kinds=('--keep=' '--older=' '1=live')
        ;;
    *) return 1 ;;
    esac
}

_quorate_options() { # what may stand in every line
    flags+=(--endpoints --cacert --cert --key --discovery-srv --discovery-srv-name --insecure-discovery --insecure-transport --insecure-skip-tls-verify --user --password --password-file --auth-jwt-token --dial-timeout --command-timeout --keepalive-time --keepalive-timeout --max-request-bytes --max-recv-bytes --write-out --compat --hex --expand --debug --full --yes --dry-run --context --cluster --at --help)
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

_quorate_typed() { # the words up to the cursor; bash has cut them at = and :
    local line=$COMP_LINE word=0 begin
    for ((word = 0; word <= COMP_CWORD; word++)); do
        begin=${line#"${line%%[![:blank:]]*}"}
        if ((word > 0)) && [[ $begin == "$line" && -n ${COMP_WORDS[word]} ]]; then
            typed[${#typed[@]} - 1]+=${COMP_WORDS[word]}
        else
            typed+=("${COMP_WORDS[word]}")
        fi
        line=${begin#"${COMP_WORDS[word]}"}
    done
}

_quorate_add() { # proposes the lines of standard input; bash 3.2, which macOS has, lacks mapfile
    local proposal
    while IFS= read -r proposal; do COMPREPLY+=("$proposal"); done
}

_quorate_live() { # the program reads the words as bash does, and quotes what it answers for the quote that is open
    local program=quorate
    if [[ ${typed[0]} == */quorate ]]; then program=${typed[0]}; fi
    _quorate_add < <("$program" __complete --shell=bash "--breaks=$COMP_WORDBREAKS" -- "${typed[@]:1}" 2>/dev/null)
    if [[ ${#COMPREPLY[@]} -eq 1 && ${COMPREPLY[0]} == */ ]]; then compopt -o nospace 2>/dev/null; fi
    uncut=1
}

_quorate_value() { # proposes values of a kind; $2 is what stands before the value in the same word
    local value=${current#"$2"}
    case $1 in
    :*) _quorate_add < <(compgen -P "$2" -W "${1#:}" -- "$value") ;;
    file)
        compopt -o filenames 2>/dev/null
        _quorate_add < <(compgen -P "$2" -f -- "$value")
        ;;
    directory)
        compopt -o filenames 2>/dev/null
        _quorate_add < <(compgen -P "$2" -d -- "$value")
        ;;
    live) _quorate_live ;;
    esac
}

_quorate_uncut() { # readline replaces only what is behind the last = or :, or from the last @ on
    local cut='' i
    if [[ -n $uncut ]]; then return; fi
    for ((i = 0; i < ${#current}; i++)); do
        case ${current:i:1} in
        [=:]) if [[ $COMP_WORDBREAKS == *"${current:i:1}"* ]]; then cut=${current:0:i+1}; fi ;;
        @) if [[ $COMP_WORDBREAKS == *@* ]]; then cut=${current:0:i}; fi ;;
        esac
    done
    COMPREPLY=("${COMPREPLY[@]#"$cut"}")
}

_quorate() {
    local typed=() words also flags kinds uncut='' kind='' place='' position=0 awaiting='' dashes='' lost='' current word i
    COMPREPLY=()
    _quorate_typed
    current=${typed[${#typed[@]} - 1]}
    _quorate_at '' && _quorate_options
    for ((i = 1; i < ${#typed[@]} - 1; i++)); do
        word=${typed[i]}
        if [[ -n $awaiting ]]; then
            awaiting=''
        elif [[ -z $dashes && $word == -- ]]; then
            dashes=1
        elif [[ -z $dashes && $word == -?* ]]; then
            if [[ $word != *=* ]] && _quorate_kind "$word"; then awaiting=$word; fi
        elif [[ $position -eq 0 && -z $dashes$place && $word == @?* ]]; then
            : # members to ask
        elif [[ $position -eq 0 && " ${words[*]} ${also[*]} " == *" $word "* ]]; then
            place=${place:+$place }$word
            _quorate_at "$place" && _quorate_options
        elif [[ $position -eq 0 && ${#words[@]} -gt 0 ]] && ! _quorate_kind 1 && ! _quorate_kind '*'; then
            lost=1
        else
            position=$((position + 1))
        fi
    done
    if [[ -n $lost || $position -eq 0 && -z $dashes$place$awaiting && $current == @* ]]; then
        _quorate_live
    elif [[ -n $awaiting ]]; then
        _quorate_kind "$awaiting" && _quorate_value "$kind" ''
    elif [[ -z $dashes && $current == --*=* ]]; then
        _quorate_kind "${current%%=*}" && _quorate_value "$kind" "${current%%=*}="
    elif [[ -z $dashes && $current == -* ]]; then
        _quorate_add < <(compgen -W "${flags[*]}" -- "$current")
    else
        if _quorate_kind $((position + 1)) || _quorate_kind '*'; then _quorate_value "$kind" ''; fi
        if [[ $position -eq 0 ]]; then
            _quorate_add < <(compgen -W "${words[*]}" -- "$current")
        fi
    fi
    _quorate_uncut
}

complete -F _quorate quorate
if [[ $(alias etcdctl 2>/dev/null) == *quorate* ]]; then complete -F _quorate etcdctl; fi
