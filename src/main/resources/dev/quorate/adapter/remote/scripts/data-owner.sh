#!/bin/sh
# data-owner UNIT DIRECTORY: prints "fixed USER:GROUP" for the owner that the data of the unit's etcd must have, or "dynamic USER:GROUP"
# if systemd allocates that user at each start. Prints nothing if there is no such unit.
shown=$(systemctl show -p LoadState -p User -p Group -p DynamicUser -- "$1") || exit
value() { printf '%s\n' "$shown" | sed -n "s/^$1=//p"; }
[ "$(value LoadState)" = loaded ] || exit 0
user=$(value User) group=$(value Group) kind=fixed
[ "$(value DynamicUser)" != yes ] || kind=dynamic
case $kind,$user in
dynamic,* | *, | *,root | *,0)
    # Root can use any files, but the unit may run a script that changes the user. The existing directory is right in both cases.
    directory=$2
    until [ -e "$directory" ]; do directory=$(dirname -- "$directory"); done
    owner=$(stat -L -c %u:%g -- "$directory") || exit
    [ "$owner" != 0:0 ] || owner=root:root
    ;;
*) owner=$user:${group:-$(id -gn -- "$user" 2>/dev/null || echo "$user")} ;;
esac
echo "$kind $owner"
