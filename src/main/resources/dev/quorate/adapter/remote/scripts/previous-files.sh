#!/bin/sh
# previous-files INDEX keep PROCESS PATH... | INDEX put-back | INDEX discard
# Keeps files that are about to be replaced, as hard links next to them. A link needs no space, and has the owner, label and time of
# its file. INDEX names the process that was started with the files, and then has one line for each file.
set -e
umask 077
index=$1 verb=$2
shift 2

copy_of() { printf '%s\n' "${1%/*}/.${1##*/}.quorate-previous"; }
exists() { [ -e "$1" ] || [ -L "$1" ]; }
is_directory() { [ -d "$1" ] && [ ! -L "$1" ]; }
entries() { [ ! -f "$index" ] || tail -n +2 "$index"; }

discard() {
    entries | while read -r _ _ _ file; do rm -f -- "$(copy_of "$file")"; done
    rm -f -- "$index"
}

keep() {
    ! entries | cut -d ' ' -f 4- | grep -q -x -F -e "$1" || return 0
    if ! exists "$1"; then
        printf '%s\n' "- - - $1" >>"$index"
        return
    fi
    if ! is_directory "$1"; then
        # What is in a read-only directory cannot be replaced either.
        [ -w "${1%/*}/" ] || return 0
        copy=$(copy_of "$1")
        rm -f -- "$copy"
        ln -P -T -- "$1" "$copy" 2>/dev/null || cp -a -T -- "$1" "$copy"
    fi
    printf '%s\n' "$(stat -c '%i:%Y %a %u:%g' -- "$1") $1" >>"$index"
}

# Prints "removed PATH" or "restored PATH" if the file $4 has changed since it had the identity $1, the mode $2 and the owner $3.
put_back() {
    if [ "$1" = - ]; then
        if exists "$4" && ! is_directory "$4"; then
            rm -f -- "$4"
            printf '%s\n' "removed $4"
        fi
        return
    fi
    copy=$(copy_of "$4") restored=
    if ! is_directory "$4" && [ "$(stat -c %i:%Y -- "$4" 2>/dev/null)" != "$1" ] &&
        [ "$(stat -c %i -- "$4" 2>/dev/null)" != "$(stat -c %i -- "$copy")" ]; then
        mv -f -T -- "$copy" "$4"
        sync -d -- "${4%/*}/"
        restored=yes
    fi
    if [ ! -L "$4" ] && [ "$(stat -c '%a %u:%g' -- "$4")" != "$2 $3" ]; then
        chown -- "$3" "$4"
        chmod -- "$2" "$4"
        restored=yes
    fi
    [ -z "$restored" ] || printf '%s\n' "restored $4"
}

case $verb in
keep)
    # What an interrupted run has kept stays valid for as long as the same process runs.
    if [ "$(head -n 1 "$index" 2>/dev/null)" != "$1" ]; then
        discard
        mkdir -p -- "${index%/*}"
        echo "$1" >"$index"
    fi
    shift
    for path; do
        keep "$path"
        [ ! -L "$path" ] || keep "$(readlink -m -- "$path")"
    done
    ;;
put-back)
    entries | while read -r identity mode owner file; do put_back "$identity" "$mode" "$owner" "$file"; done
    discard
    ;;
discard) discard ;;
esac
