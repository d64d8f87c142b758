# Downloads archives whose checksums are in this repository. To be sourced by bash, after common.sh.
# shellcheck shell=bash

# Whether another attempt may succeed, after curl's exit status $1 and the HTTP status $2. A server that cannot be reached gets only
# one attempt, so that a machine without access to it soon goes on to another source.
may_pass() {
    case $1,$2 in
        22,408 | 22,429 | 22,5??) ;;
        18,* | 28,200 | 52,* | 55,* | 56,000 | 56,200 | 92,*) ;;
        *) return 1 ;;
    esac
}

download() {
    local url=$1 file=$2 pause http status
    command -v curl >/dev/null || { say "curl is not installed" && return 1; }
    for pause in 1 2 4 none; do
        status=0
        http=$(curl -fsSL --connect-timeout 10 --speed-limit 1000 --speed-time 30 -w '%{http_code}' -o "$file" "$url") || status=$?
        if [[ $status -eq 0 ]]; then return; fi
        if [[ $pause == none ]] || ! may_pass "$status" "$http"; then break; fi
        say "Trying again in $pause s"
        sleep "$pause"
    done
    say "cannot download ${url##*/}"
    return 1
}

# Unpacks the top directory of the .tar.gz at URL $1 as the new directory $3, if the archive has the SHA-256 or SHA-512 $2.
unpack_download() {
    local url=$1 expected=$2 directory=$3 archive=$3.tar.gz
    download "$url" "$archive" || return
    if [[ $(checksum $((${#expected} * 4)) <"$archive") != "$expected" ]]; then
        say "${url##*/} does not have the expected checksum, so it was not unpacked"
        return 1
    fi
    mkdir "$directory" && tar -xzf "$archive" -C "$directory" --strip-components=1 --no-same-owner
}
