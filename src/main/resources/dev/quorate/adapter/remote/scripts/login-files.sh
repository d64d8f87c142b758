#!/bin/sh
# The user, then mode, owner and name of what sshd's StrictModes looks at.
id -un
for each in ~ ~/.ssh ~/.ssh/authorized_keys; do stat -L -c '%a %U %n' "$each"; done
