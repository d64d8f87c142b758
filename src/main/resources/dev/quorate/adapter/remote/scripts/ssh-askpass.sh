#!/bin/sh
# ssh runs this for each prompt $1, with its own standard input and standard error, which lead to Quorate.
if [ "${SSH_ASKPASS_PROMPT:-}" = none ]; then
    printf '%s\n%s%s' "$1" "${QUORATE_MARK:?}" "$QUORATE_MARK" >&2
    exit
fi
printf '%s%s %s' "${QUORATE_MARK:?}" "$1" "$QUORATE_MARK" >&2
IFS= read -r answer && printf '%s\n' "$answer"
