#!/bin/sh
# Defines the function with which a long-lived shell runs one command: $1 the mark, $2 the input as a format of printf, and
# then the words. Both output streams end with the mark, and on standard error the exit status follows it.
# The command gets pipes of its own, so that what it leaves running cannot write into the reply to a later command. No file
# is used, not even a here-document. The shell's own messages, such as "Killed", are discarded.
exec 4>&1 5>&2 2>/dev/null
run() {
    # shellcheck disable=SC2059 # the input is a format
    printf "$2" | (shift 2 && exec setsid "$@" 2>&3 3>&- 4>&- 5>&- 6>&-)
    echo $? >&6
}
serve() {
    set -- "$1" "$({ { run "$@" | cat >&4 || echo lost >&6; } 3>&1 | cat >&5 || echo lost; } 6>&1)"
    # Without a status, or if output was lost, the shell exits. That is a lost connection to the reader.
    case $2 in '' | *[!0-9]*) exit 1 ;; esac
    printf %s "$1"
    printf %s%03d "$1" "$2" >&5
}
