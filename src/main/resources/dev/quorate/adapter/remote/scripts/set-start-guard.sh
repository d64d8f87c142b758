#!/bin/sh
# $1 unit or nothing, $2 drop-in, $3 its text or nothing to delete it, $4 pattern of "new", then files to change to "existing".
# Times of change stay: they decide whether a member needs a restart, and a member with data ignores all of this.
set -e
unit=$1 dropin=$2 text=$3 pattern=$4
shift 4
for file; do
    file=$(readlink -f -- "$file")
    cp -a -- "$file" "$file.quorate-new"
    sed -E "s/$pattern/\1existing/" -- "$file" >"$file.quorate-new"
    touch -r "$file" -- "$file.quorate-new"
    sync -d -- "$file.quorate-new"
    mv -f -- "$file.quorate-new" "$file"
    sync -d -- "${file%/*}"
done
[ -n "$unit" ] || exit 0
directory=${dropin%/*}
changed=$(stat -c %Y -- "$directory" 2>/dev/null) || changed=1
if [ -n "$text" ]; then
    umask 022
    mkdir -p -- "$directory"
    printf '%s\n' "$text" >"$dropin.new"
    touch -d @1 -- "$dropin.new"
    sync -d -- "$dropin.new"
    mv -f -- "$dropin.new" "$dropin"
    touch -d "@$changed" -- "$directory"
    sync -d -- "$directory" "${directory%/*}"
elif [ -e "$dropin" ]; then
    rm -- "$dropin"
    touch -d "@$changed" -- "$directory"
    rmdir --ignore-fail-on-non-empty -- "$directory"
fi
reload_units "$unit"
