#!/bin/sh
# Carries TCP connections over its standard streams. The first line of input is a mark. Each further line is a request:
#   open ID ADDRESS PORT | send ID LENGTH, followed by that many bytes | allow ID, for one more piece | close ID
# A piece of output is a line with the ID, any bytes, and the mark. The first piece of a connection is "open" or the error of bash.
# An empty piece is its end. $1 limits the size of a piece. QUORATE_RELAY tells list-clients that a connection is Quorate's own.
command -v bash >/dev/null && command -v dd >/dev/null || exit
export LC_ALL=C QUORATE_RELAY=1
# Without --norc, bash can take itself for a shell that sshd has started, and read .bashrc. TMOUT would end a read.
# shellcheck disable=SC2016 # bash expands it
exec env -u BASH_ENV -u TMOUT -u POSIXLY_CORRECT bash --norc -c '
size=$1 inputs=() permits=()
trap "" PIPE
read -r mark || exit
# Pipe 8 holds one line. Only the process that has taken it may write a piece.
exec 8<> <(:)
echo >&8
piece() { read -r -u 8; echo "$id"; "$@"; printf %s "$mark"; echo >&8; }

# bash cannot wait for input without reading a byte of it.
arrived() {
    if [[ $first ]]; then printf %s "$first"; else printf "\0"; fi
    if read -t 0; then dd bs=$((size - 1)) count=1; fi
}
receive() {
    while read -r -u "$permit" && IFS= read -r -d "" -n 1 first; do piece arrived; done
    piece true
}
connect() {
    for other in "${inputs[@]}" "${permits[@]}"; do exec {other}>&-; done
    exec 7<> <(:)
    if ! { exec 3<>"/dev/tcp/$1/$2"; } 2>&7; then
        read -r -t 1 -u 7 error
        piece printf %s "${error##*: }"
        return
    fi
    piece printf open
    receive <&3 &
    # What the other side has sent before it closed the connection is still delivered.
    cat >&3 || cat >/dev/null
    read -r -u 8; kill -9 $(builtin jobs -pr); wait $!; echo >&8
}

while read -r request id one two; do
    input=${inputs[id]} permit=${permits[id]}
    case $request in
    open)
        exec {permit}<> <(:)
        exec {input}> >(connect "$one" "$two")
        inputs[id]=$input permits[id]=$permit ;;
    send) dd bs="$one" count=1 iflag=fullblock >&"$input" ;;
    allow) echo >&"$permit" ;;
    close) exec {input}>&- {permit}>&-; unset "inputs[id]" "permits[id]" ;;
    *) exit 1 ;;
    esac
done
' bash "$1" 2>/dev/null
