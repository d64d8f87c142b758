#!/bin/sh
# Runs the given command, and prints its output compressed. Fails if the command or gzip fails.
exec 3>&1
status=$({ { "$@" 2>/dev/null; echo $? >&4; } | gzip -1 >&3; } 4>&1) && exit "$status"
