#!/bin/sh
# Runs the command lines that are its arguments, in order, and prints the output of the last.
# The first that fails ends it with its own status, and the output is then the index of that one.
index=0
for line; do
    output=$(eval "$line") || { status=$?; echo "$index"; exit "$status"; }
    index=$((index + 1))
done
printf '%s\n' "$output"
