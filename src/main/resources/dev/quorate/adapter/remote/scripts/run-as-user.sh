#!/bin/sh
# run-as-user USER PROGRAM: prints the error if the caller can run PROGRAM, but USER cannot.
export LC_ALL=C
as_user() { chroot --skip-chdir --userspec="$user" / env "$@"; }
user=$1
as_user true 2>/dev/null || exit 0
error=$(as_user "$2" --version 2>&1) && exit 0
if "$2" --version >/dev/null 2>&1; then printf '%s\n' "${error:-it was killed}" | sed 's/.*: //; q'; fi
