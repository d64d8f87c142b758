#!/bin/sh
# Reads the session's mark, and prints it on both output streams. Lines before it are skipped: a password that sudo did not read.
while IFS= read -r quorate_line || exit; do
    case $quorate_line in quorate-input-begins@*) break ;; esac
done
quorate_mark=${quorate_line#quorate-input-begins}
printf %s "$quorate_mark"
printf %s "$quorate_mark" >&2
