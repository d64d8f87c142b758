#!/bin/sh
# Runs on the operator's machine. Creates a private directory for one ssh, with two pipes and the program $1, and prints its path.
# At the end of its input, and so also if Quorate is killed, it ends the process whose ID is on the last line, and cleans up.
trap '' HUP INT PIPE
umask 077
for parent in "${XDG_RUNTIME_DIR:-}" "${TMPDIR:-}" /tmp "$HOME"; do
    # The path of a socket must be short, and ssh reads special characters in paths.
    case $parent in '' | [!/]* | *[!A-Za-z0-9/._-]*) continue ;; esac
    [ ${#parent} -le 55 ] || continue
    directory=$(mktemp -d "$parent/quorate-ssh.XXXXXX") || continue
    printf '#!/bin/sh\n%s' "$1" >"$directory/ask" && chmod 700 "$directory/ask"
    if [ -x "$directory/ask" ] && mkfifo "$directory/up" "$directory/down"; then
        echo "$directory"
        process=
        while read -r line; do process=$line; done
        [ -z "$process" ] || kill "$process"
        # Releases a reader or writer that still waits for its counterpart.
        true 3<>"$directory/up" 4<>"$directory/down"
        exec rm -rf "$directory"
    fi
    rm -rf "$directory"
done
exit 1
