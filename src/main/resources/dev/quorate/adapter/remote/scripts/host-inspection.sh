#!/bin/sh
# Names and ports are tried all at once. A port that refuses is reached as well as one that answers: nobody listens
# there yet. timeout ends with 124 where nothing comes back. That it refuses is read from bash's message, in English.
export LC_ALL=C
echo "uid . $(id -u)"
if [ -d /run/systemd/system ]; then
    echo 'init . systemd'
    echo "systemd . $(systemctl --version | awk 'NR == 1 { print $2 }')"
fi
if findmnt -no OPTIONS -T /tmp | grep -qw noexec; then echo 'mount /tmp noexec'; fi
for query; do
    what=${query#*=}
    case $query in
    room=*)
        present=$what
        while [ ! -d "$present" ]; do present=$(dirname "$present"); done
        echo "space $what $(df -Pm "$present" | awk 'NR == 2 { print $4 }')"
        echo "mount $what $(findmnt -no OPTIONS -T "$present")" ;;
    user=*) echo "user $what $(getent passwd "$what" | cut -d: -f1)" ;;
    account=*) echo "account $what $(getent passwd "$what" | cut -d: -f6,7)" ;;
    name=*) {
        found=$(timeout 5 getent ahosts "$what" | awk '{ print $1 }' | sort -u)
        # shellcheck disable=SC2086 # words for one line
        echo "name $what" $found
    } & ;;
    reach=*) {
        said=$(timeout 3 bash -c ": <>/dev/tcp/$what" 2>&1) && said=open
        [ $? -ne 124 ] || said=silence
        # shellcheck disable=SC2086 # words for one line
        echo "reach $what" $said
    } & ;;
    esac
done
wait
