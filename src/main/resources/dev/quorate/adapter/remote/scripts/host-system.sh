#!/bin/sh
uname -s
uname -m
id -un
# shellcheck disable=SC1091 # it is the host's
if [ -r /etc/os-release ]; then . /etc/os-release && echo "$ID ${VERSION_ID:-}"; fi
