#!/bin/sh
# The key comes by standard input; one that is there with options or another comment is there. A last line without an
# end gets one first.
umask 077; read -r type key comment || exit 1
file=~/.ssh/authorized_keys
mkdir -p ~/.ssh && chmod 700 ~/.ssh && touch $file && chmod 600 $file || exit
if grep -v '^ *#' $file | grep -qF -e "$type $key"; then echo there; exit; fi
[ -z "$(tail -c 1 $file)" ] || echo >>$file || exit
printf '%s\n' "$type $key${comment:+ $comment}" >>$file && echo added
