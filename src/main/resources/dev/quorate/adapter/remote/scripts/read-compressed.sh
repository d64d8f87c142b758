#!/bin/sh
# Runs dd with the given operands, and prints its output compressed. Fails if dd or gzip fails.
exec 3>&1
status=$({ { dd "$@" 2>/dev/null; echo $? >&4; } | gzip -1 >&3; } 4>&1) && exit "$status"
