#!/bin/sh
# relay-port ADDRESS PORT: prints "open", and then copies between its standard streams and that port until either side closes.
# Otherwise it prints "refused", or the reason. QUORATE_RELAY tells list-clients that the connection is Quorate's own.
command -v bash >/dev/null || { echo 'sshd does not forward the port, and bash is not installed'; exit 1; }
unset BASH_ENV
export LC_ALL=C QUORATE_RELAY=1
exec 4>&1
# Without --norc, bash can take itself for a shell that sshd has started, and read .bashrc.
said=$(bash --norc -c '
    exec 3<>"/dev/tcp/$1/$2" || exit
    exec >&4 4>&- 2>/dev/null
    echo open
    cat <&0 >&3 &
    cat <&3 &
    if [ "$(jobs -pr | wc -l)" -eq 2 ]; then wait -n; fi
    kill $(jobs -p)
    exit 0
' bash "$1" "$2" 2>&1) && exit
case $said in
    *'Connection refused'*) echo refused ;;
    *) printf '%s\n' "$said" | sed -n '1s/.*: //p' ;;
esac
