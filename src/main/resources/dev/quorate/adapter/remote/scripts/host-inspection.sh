#!/bin/sh
# Names and ports are tried all at once. A port that refuses is reached as well as one that answers: nobody listens
# there yet. timeout ends with 124 where nothing comes back. That it refuses is read from bash's message, in English.
export LC_ALL=C

# Prints the other end of each open connection on port $1 whose data was sent again three times or more without an answer.
# Also prints those that had to send at least 3 % of their packets again, with that share.
stalled() {
    sockets=$(ss -tnoi state established "( sport = :$1 or dport = :$1 )" 2>/dev/null) || echo 'unchecked sockets ss is missing or has failed'
    printf '%s\n' "$sockets" | awk '/^[0-9]/ {
        peer = $4
        sub(/:[0-9]+$/, "", peer); gsub(/[][]/, "", peer); sub(/^::ffff:/, "", peer)
        if ($5 ~ /^timer:.on,/ && split($5, timer, ",") && timer[3] + 0 >= 3) print "stalled", peer, timer[3] + 0
    } / data_segs_out:.* retrans:/ {
        sent = again = $0
        sub(/.* data_segs_out:/, "", sent); sub(/.* retrans:[0-9]+./, "", again)
        if (again + 0 >= 20 && again * 100 >= sent * 3) print "lossy", peer, int(again * 100 / sent)
    }'
}

# getent has the status 2 for a key that it does not find, and timeout has 124.
entry() { timeout 5 getent "$@" || case $?,$1 in 2,* | 124,ahosts) ;; *) exit 1 ;; esac; }

echo "uid . $(id -u)"
missing=
for program in awk bash find findmnt flock getent grep gzip sed sha256sum timeout; do
    command -v "$program" >/dev/null || missing="$missing $program"
done
[ -z "$missing" ] || echo "missing .$missing"
# The queries below cannot be answered without these.
case "$missing " in *" awk "* | *" getent "* | *" timeout "*) exit 0 ;; esac
if [ -d /run/systemd/system ]; then
    echo 'init . systemd'
    echo "systemd . $(systemctl --version | awk 'NR == 1 { print $2 }')"
fi
echo "addresses . $(ip -o address 2>/dev/null | awk '{ sub("/.*", "", $4); printf "%s ", $4 }')"
if findmnt -no OPTIONS -T /tmp | grep -qw noexec; then echo 'mount /tmp noexec'; fi
for query; do
    what=${query#*=}
    case $query in
    room=*)
        present=$what
        while [ ! -d "$present" ]; do present=$(dirname "$present"); done
        free=$(df -Pk "$present") || exit
        echo "space $what $(echo "$free" | awk 'NR == 2 { printf "%d", $4 / 1024 }')"
        echo "mount $what $(findmnt -no OPTIONS -T "$present")" ;;
    account=*) found=$(entry passwd "$what") || exit; echo "account $what $(echo "$found" | cut -d: -f6,7)" ;;
    name=*) {
        found=$(entry ahosts "$what") || exit
        # shellcheck disable=SC2046 # words for one line
        echo "name $what" $(echo "$found" | awk '{ print $1 }' | sort -u)
    } & lookups="${lookups:-} $!" ;;
    reach=*) {
        said=$(timeout 3 bash -c ": <>/dev/tcp/$what" 2>&1) && said=open
        [ $? -ne 124 ] || said=silence
        # shellcheck disable=SC2086 # words for one line
        echo "reach $what" $said
        # firewalld rejects with the same error as a missing route, but lets ping through.
        case $said in *"No route to host"* | *"Permission denied"*)
            if ping -c 1 -W 1 "${what%/*}" >/dev/null 2>&1; then echo "rejected $what firewall"; fi ;;
        esac
        stalled "${what##*/}"
    } & ;;
    esac
done
for lookup in ${lookups:-}; do wait "$lookup" || exit; done
wait
