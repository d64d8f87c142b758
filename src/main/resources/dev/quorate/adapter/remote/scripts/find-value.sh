#!/bin/sh
# Lists the files below $1 whose names match $2 and that contain the text $3.
[ -d "$1" ] || exit 0
LC_ALL=C find "$1/" -type f -name "$2" -exec grep -laF -e "$3" {} ';'
