#!/bin/sh
# check-v2-data ETCDUTL DATA WAL: says whether the data of a running member has content of the v2 API.
# etcdutl wants a directory that is not in use, so it gets a copy without the database, which it does not read.
if ! "$1" check v2store --help >/dev/null 2>&1; then
    echo "unchecked: $1 cannot check it"
    exit
fi
copy=$(mktemp -d "$2.check-XXXXXX") || exit
trap 'rm -rf "$copy"' EXIT
# dash does not run the line above when a signal ends it
trap 'exit 1' HUP INT TERM
mkdir -p "$copy/member/snap"
find "$2/member/snap" -name '*.snap' -exec cp -p -t "$copy/member/snap" {} + || exit
cp -a "$3" "$copy/member/wal" || exit
said=$("$1" check v2store --data-dir "$copy" 2>&1) && echo none && exit
case $said in
*"detected custom"*) echo found ;;
*) printf 'unchecked: %s\n' "$said" | head -n 1 ;;
esac
