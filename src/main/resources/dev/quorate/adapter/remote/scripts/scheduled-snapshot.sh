#!/bin/sh
# Saves a snapshot of the member on this host, verifies it, deletes old ones and uploads the new one. $1 is the directory with
# the settings. $2 is the file that gets "ok", or else why the run failed.
# shellcheck disable=SC2154,SC1091 # the variables are in the settings
set -eu
umask 077
export LC_ALL=C ETCDCTL_API=3
result=$2
compress=false
. "$1/settings"
[ ! -e "$1/login" ] || { ETCDCTL_USER=$(cat "$1/login") && export ETCDCTL_USER; }
[ ! -e "$1/rclone.conf" ] || export RCLONE_CONFIG="$1/rclone.conf"
draft=$directory/.$cluster-$member.new

finish() {
    status=$?
    set +e
    rm -f "$draft" "$draft.part" "$draft.gz"
    if [ "$status" = 0 ]; then echo ok; else echo "cannot $step: $(tail -n 1 "$result.log")"; fi >"$result.new"
    mv "$result.new" "$result"
    cat "$result.log" "$result"
}
fail() { echo "$1" >&2 && exit 1; }
ask() { connected "$programs/etcdctl" --dial-timeout 20s "$@"; }
send() { env "$@" rclone copy --max-depth 1 --size-only --include "$cluster-$member-????????T??????Z.db*" -- . "$upload"; }
field() { printf '%s\n' "$2" | sed -n "s/^\"$1\" : //p" | tr -d '"'; }

# Of the file names on standard input, prints the snapshots of this member, the oldest first.
own() {
    while read -r file; do
        case $file in "$cluster-$member"-????????T??????Z.db | "$cluster-$member"-????????T??????Z.db.gz) echo "$file" ;; esac
    done | sort
}

# Prints the field $1 of the manifest $2; nothing if that cannot be read.
recorded() { sed -n "s/.*\"$1\":\"\{0,1\}\([0-9TZ:-]*\).*/\1/p" "$2" 2>/dev/null || true; }

# Of the snapshots on standard input, with manifests in $1, prints those that count towards the number to keep. If the revision
# went down between two, the cluster has lost data. Then all before that stay, and so does the first one after it, which
# shows the loss even when the revision has risen again. This ends with a restore, which raises the revision a lot.
# A snapshot with a file NAME.before-loss is never deleted.
counted() {
    listed=$(cat)
    printf '%s\n' "$listed" | own | while read -r file; do
        case $listed in *"$file.before-loss"*) marked=marked ;; *) marked= ;; esac
        echo "$file $(recorded revision "$1/$file.json") $marked"
    done | awk '
        { names[NR] = $1; marked[NR] = $NF == "marked" }
        $2 !~ /^[0-9]/ { next }
        known && $2 < last { lost = NR }
        known && $2 - last >= 100000000 { lost = 0 }
        { last = $2 + 0; known = 1 }
        END {
            if (lost) print "keeping " names[lost] " and all older snapshots: the cluster had lost data by then" >"/dev/stderr"
            for (n = lost + 1; n <= NR; n++) if (!marked[n]) print names[n]
        }' 2>&3
}

# Of the snapshots on standard input, prints all except the newest $1. Never prints $name, even if the clock was set back.
older() { grep -vxF -e "$name" | sort -r | tail -n "+$(($1 + 1))"; }

# Whether the snapshot $1 with the manifest $2 may be deleted. One with a higher revision than the member has now stays: the
# cluster has lost data since, and it may be the last copy.
expired() {
    revision=$(recorded revision "$2")
    [ -n "$revision" ] || return 1
    if [ "$revision" -gt "$(field Revision "$state")" ]; then
        echo "keeping $1: its revision is higher than that of the cluster"
        return 1
    fi
    since=$(date -d "$(recorded saved "$2")" +%s) || return 1
    [ $(($(date +%s) - since)) -ge "$within" ]
}

# Whether the listings of the first keys $1 and $2 are from different histories. etcd says when each key was created and changed, so a
# key that is older than the first listing must be in it. This shows a loss even if the revision has passed its old value.
# It is also a loss if all keys without a lease are gone.
diverged() {
    awk '
        $1 == "\"Revision\"" { if (NR == FNR) then = $3 + 0; else now = $3 + 0 }
        $1 == "\"Key\"" { key = substr($0, 10, length($0) - 10); plain = !index(key, "\\") }
        $1 == "\"CreateRevision\"" { made = $3 + 0 }
        $1 == "\"Lease\"" && $3 == 0 { if (NR == FNR) permanent = 1; else if (made <= then) survives = 1 }
        $1 == "\"More\"" { if (NR == FNR) whole = $3 == "false"; else emptied = permanent && !survives && $3 == "false" }
        $1 != "\"ModRevision\"" { next }
        NR == FNR { created[key] = made; changed[key] = $3 + 0; if (plain) last = key; next }
        made <= then && (whole || (plain && key <= last)) {
            if (created[key] != made || ($3 <= then && changed[key] != $3)) differs = 1
        }
        END { exit !(differs || emptied || now < then) }' "$1" "$2"
}

mark_loss() {
    step="look for a loss of data"
    ask get "" --from-key --keys-only --limit 500 --command-timeout 60s -w fields >"$result.keys.new"
    previous=$(printf '%s\n' *.db* | own | tail -n 1)
    if [ -n "$previous" ] && [ -e "$result.keys" ] && diverged "$result.keys" "$result.keys.new"; then
        echo "keeping $previous: the cluster has lost data since"
        : >"./$previous.before-loss"
    fi
    mv "$result.keys.new" "$result.keys"
}

prune() {
    step="delete old snapshots"
    printf '%s\n' *.db* | counted . | older "$1" | while read -r old; do
        if expired "$old" "./$old.json"; then rm -- "$old" "$old.json"; fi
    done
}

# Keeps what the host still has, which the next run would upload again.
prune_uploaded() {
    step="delete old snapshots in $upload"
    case $upload in *[:/]) prefix=$upload ;; *) prefix=$upload/ ;; esac
    uploaded=$(rclone lsf --files-only -- "$upload")
    # The copies stay, so that each is downloaded only once. A snapshot whose manifest cannot be read is kept.
    manifests=${result%/*}/uploaded
    rclone sync --max-depth 1 --use-server-modtime --include "$cluster-$member-????????T??????Z.db*.json" -- "$upload" "$manifests" || true
    printf '%s\n' "$uploaded" | counted "$manifests" | older $((keep_uploaded - 1)) | while read -r old; do
        if [ ! -e "./$old" ] && expired "$old" "$manifests/$old.json"; then
            rclone deletefile -- "$prefix$old"
            rclone deletefile -- "$prefix$old.json"
        fi
    done
}

step="prepare $directory"
mkdir -p "${result%/*}"
exec 2>"$result.log" 3>&1
trap finish EXIT
trap 'fail "the service was stopped, or took too long"' TERM
mkdir -p "$directory"
cd "$directory"

# The read needs a quorum. A member that is cut off would replace good snapshots with copies of outdated data.
step="read from $member"
ask get health --command-timeout 20s >/dev/null
state=$(ask endpoint status --command-timeout 20s -w fields)
if raised=$(ask alarm list --command-timeout 20s); then
    alarms=$(printf '%s\n' "$raised" | sed -n 's/.*alarm:\([A-Z]*\).*/"\1"/p' | sort -u | paste -sd, -)
else
    alarms='"alarms unknown"'
fi
# etcd 3.4 has no auth status.
auth=$(ask auth status 2>/dev/null | sed -n 's/^Authentication Status: //p')
[ -n "$auth" ] || auth=${ETCDCTL_USER:+true}

saved=$(date -u +%Y-%m-%dT%H:%M:%SZ)
name=$cluster-$member-$(echo "$saved" | tr -d :-).db
[ "$compress" = false ] || name=$name.gz
mark_loss
# Makes room if the number to keep was lowered.
prune "$keep"

# The member may use the same disk. It needs room to defragment, and for its write-ahead log.
step="save the snapshot"
needed=$(($(field DBSize "$state") / 512 + 262144))
[ "$(df -Pk . | awk 'NR == 2 { print $4 }')" -ge "$needed" ] || fail "less than $((needed / 1024)) MiB are free in $directory"
ask snapshot save "$draft" >&2

step="verify the snapshot"
tool=$programs/etcdutl
[ -x "$tool" ] || tool=$programs/etcdctl
contents=$("$tool" snapshot status "$draft" -w fields)
sha256=$(head -c -32 "$draft" | sha256sum | cut -d' ' -f1)
[ "$sha256" = "$(tail -c 32 "$draft" | od -An -vtx1 | tr -d ' \n')" ] || fail "its SHA-256 is wrong"

if [ "$compress" = true ]; then
    step="compress the snapshot"
    gzip -c <"$draft" >"$draft.gz"
    mv "$draft.gz" "$draft"
fi

step="write the manifest"
# A compaction can remove the newest change, which would look like a loss of data.
newest=$(printf '%s\n' "$(field Revision "$contents")" "$(field Revision "$state")" | sort -n | tail -n 1)
cat >"./$name.json" <<END
{"saved":"$saved","cluster":"$cluster","endpoint":"$endpoint","member":"$member",
"clusterId":"$(printf %x "$(field ClusterID "$state")")","etcdVersion":"$(field Version "$state")","storageVersion":"$(field Version "$contents")",
"revision":$newest,"size":$(stat -c %s "$draft"),"sha256":"$sha256",
"auth":${auth:-false},"alarms":[$alarms]}
END
mv "$draft" "./$name"
sync "./$name" "./$name.json" .

prune $((keep - 1))

# Also uploads those that an earlier run could not.
step="upload to $upload"
if [ -n "$upload" ]; then
    command -v rclone >/dev/null || fail "rclone is not installed on the host"
    # Many keys may not create buckets, so rclone gets to try that only if the bucket is missing.
    if ! send RCLONE_S3_NO_CHECK_BUCKET=true; then
        grep -q NoSuchBucket "$result.log"
        send
    fi
    [ "$keep_uploaded" = all ] || prune_uploaded
fi
