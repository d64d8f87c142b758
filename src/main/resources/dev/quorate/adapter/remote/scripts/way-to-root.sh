#!/bin/sh
# How this user becomes root: root, free (sudo without a password), asks (sudo with one) or none.
if [ "$(id -u)" = 0 ]; then
    echo root
elif ! command -v sudo >/dev/null; then
    echo none
elif sudo -n true 2>/dev/null; then
    echo free
else
    echo asks
fi
