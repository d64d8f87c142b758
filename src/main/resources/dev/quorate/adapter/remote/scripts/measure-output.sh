#!/bin/sh
# Follows begin-session.sh. Runs the words, and ends both output streams with the mark. On standard output, a line with the exit
# status and the number of bytes follows it. The shell's own messages, such as "Killed", are discarded.
exec 4>&1 5>&2 2>/dev/null
run() {
    (exec "$@" 2>&5 4>&- 5>&- 6>&-)
    echo $? >&6
}
# tee writes to a pipe of ours, because it may not open the streams of sshd again. A container image may lack either program.
if command -v tee >/dev/null && command -v wc >/dev/null && [ -d /proc/self/fd ]; then
    pass() { { tee /proc/self/fd/7 7>&1 >&4 || echo lost >&6; } | wc -c; }
else
    pass() { cat >&4 && echo uncounted; }
fi
# shellcheck disable=SC2046 # two words
set -- $({ run "$@" | pass; } 6>&1)
[ $# = 2 ] || exit 1
printf '%s\n' "${quorate_mark:?}" >&5
printf '%s%s %s\n' "$quorate_mark" "$1" "$2"
