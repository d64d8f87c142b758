#!/bin/sh
# Gives the file $1 the content of the file $2, which is then deleted. The result is stored as $3, or in place of $1 if $3 is empty.
# It has the owner, mode, ACL and SELinux label of $1. A symbolic link is followed. Prints the path of the copy that is kept of $1.
set -e
umask 077
content=$2 new=
trap 'rm -f -- "$content" "$new"' EXIT
file=$(readlink -f -- "$1")
target=${3:-$file}
new=${target%/*}/.${target##*/}.quorate-new
rm -f -- "$new"
(set -C && cat -- "$content" >"$new")
cp --attributes-only --preserve=all -- "$file" "$new"
attributes() { stat -c '%a %u %g %C' -- "$1" 2>/dev/null || true; }
[ "$(attributes "$new")" = "$(attributes "$file")" ] || { echo "cannot keep the owner, mode and label of $file" >&2; exit 1; }
touch -- "$new"
base=${file##*/}
# The manifest of a stopped pod has a suffix for that time.
name=${target%/*}/${base%.stopped}.before-quorate-$(date -u +%Y%m%dT%H%M%SZ)
copy=$name number=1
while [ -e "$copy" ]; do
    number=$((number + 1))
    copy=$name-$number
done
cp -a -- "$file" "$copy"
sync -d -- "$new" "$copy"
mv -fT -- "$new" "$target"
sync -d -- "${target%/*}/"
echo "$copy"
