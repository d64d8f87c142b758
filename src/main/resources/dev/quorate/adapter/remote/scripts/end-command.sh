#!/bin/sh
# $1 is the process group. The kill of dash does not know --.
kill -TERM "-$1"
for _ in 1 2 3 4 5 6 7 8 9 10; do
    kill -0 "-$1" || exit 0
    sleep 0.1
done
kill -KILL "-$1"
