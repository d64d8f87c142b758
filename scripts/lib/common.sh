# Messages, and programs that a script needs. To be sourced by bash.
# shellcheck shell=bash

say() { printf '%s: %s\n' "${0##*/}" "$*" >&2; }

die() {
    say "$@"
    exit 1
}

# Prints the SHA-$1 of standard input. macOS may have only shasum.
checksum() {
    if command -v "sha$1sum" >/dev/null; then "sha$1sum"; else shasum -a "$1"; fi | cut -d' ' -f1
}

# Installs the packages that hold the given programs (as PROGRAM:PACKAGE), where one is missing; fails where that is not possible.
need() {
    local each missing=()
    for each in "$@"; do
        command -v "${each%%:*}" >/dev/null || missing+=("${each##*:}")
    done
    [[ ${#missing[@]} -gt 0 ]] || return 0
    if [[ $(id -u) -ne 0 ]] || ! command -v apt-get >/dev/null; then
        say "missing: install ${missing[*]}"
        return 1
    fi
    say "Installing ${missing[*]}"
    {
        apt-get install -qq -y --no-install-recommends "${missing[@]}" ||
            { apt-get update -qq && apt-get install -qq -y --no-install-recommends "${missing[@]}"; }
    } >/dev/null 2>&1 || {
        say "could not install ${missing[*]}"
        return 1
    }
}
