# Reads the packages of distributions without installing anything, and without root. To be sourced by bash.
# Lists and packages are kept in the folder $work, which whoever sources this makes and removes.
# shellcheck shell=bash

: "${work:=}" "${architecture:=}"

readonly debian_archive=http://deb.debian.org/debian
readonly debian_keyring=/usr/share/keyrings/debian-archive-keyring.gpg

# "URI KEYRING" for each Debian archive in this machine's sources, Debian's own first; KEYRING is - where none is named.
archives() {
    local codename file
    # shellcheck source=/dev/null
    codename=$(. /etc/os-release 2>/dev/null && echo "${VERSION_CODENAME:-sid}") || return 0
    {
        cat /etc/apt/sources.list /etc/apt/sources.list.d/*.list 2>/dev/null | one_line_sources
        for file in /etc/apt/sources.list.d/*.sources; do
            [[ -r $file ]] && stanza_sources <"$file"
        done
    } | awk -v codename="$codename" '
        {
            for (i = 3; i <= NF; i++)
                if ($i == codename || $i ~ /^(stable|testing|unstable|sid)$/) {
                    print ($1 ~ /\/debian\/?$/ ? 0 : 1), $1, $2
                    next
                }
        }' | sort -u | cut -d' ' -f2-
    if [[ -r $debian_keyring ]]; then echo "$debian_archive $debian_keyring"; fi
}

# Both answer "URI KEYRING SUITE...".
one_line_sources() {
    awk '$1 == "deb" {
        keyring = "-"; at = 2
        if ($2 ~ /^\[/) {
            while (at < NF && $at !~ /\]$/) at++
            at++
            if (match($0, /signed-by=[^] ]+/)) keyring = substr($0, RSTART + 10, RLENGTH - 10)
        }
        print $at, keyring, $(at + 1)
    }'
}

stanza_sources() {
    awk 'function flush(   i, n, uri) {
            n = split(uris, uri, " ")
            if (types ~ /(^| )deb( |$)/ && enabled != "no")
                for (i = 1; i <= n; i++) print uri[i], keyring, suites
            uris = suites = types = enabled = ""; keyring = "-"
        }
        BEGIN { keyring = "-" }
        /^#/ { next }
        /^[ \t]*$/ { flush(); next }
        {
            name = tolower($1); $1 = ""; sub(/^ /, "")
            if (name == "types:") types = $0
            if (name == "uris:") uris = $0
            if (name == "suites:") suites = $0
            if (name == "enabled:") enabled = $0
            if (name == "signed-by:" && $0 ~ /^\//) keyring = $0
        }
        END { flush() }'
}

# apt-get or apt-cache with lists and cache of our own: apt LISTS COMMAND ARGUMENT...
# Reads the sources of LISTS where it has its own, else this machine's; $architecture, where set, is that of the packages.
apt() {
    local lists=$1 command=$2 sources=()
    shift 2
    if [[ -e $lists/sources.list ]]; then
        sources=(-o Dir::Etc::sourcelist="$lists/sources.list" -o Dir::Etc::sourceparts=/dev/null -o Dir::Etc::preferencesparts=/dev/null)
    fi
    "$command" -qq "${sources[@]}" -o Dir::State="$lists/state" -o Dir::State::lists="$lists/state/lists" \
        -o Dir::State::status=/dev/null -o Dir::Cache="$lists/cache" -o APT::Sandbox::User="$(id -un)" \
        ${architecture:+-o APT::Architecture="$(debian_architecture)" -o APT::Architectures="$(debian_architecture)"} \
        -o Acquire::Languages=none -o Acquire::http::Timeout=20 -o Acquire::Retries=1 "$@"
}

debian_architecture() { if [[ $architecture = ppc64le ]]; then echo ppc64el; else echo "$architecture"; fi; }

# The versions that the lists in folder $1 have of package $2, one a line.
package_versions() { apt "$1" apt-cache madison "$2" | awk -F' *[|] *' '{ print $2 }'; }

# Reads the package lists of Debian's suite $1, which must have package $2, once; prints their folder.
package_lists() {
    local suite=$1 package=$2 lists=$work/$1 uri keyring options
    if [[ -e $lists/none ]]; then return 1; fi
    if [[ ! -e $lists/complete ]]; then
        make_lists "$lists"
        while read -r uri keyring; do
            options=
            [[ $keyring != - ]] && options="[signed-by=$keyring] "
            echo "deb $options$uri $suite main" >"$lists/sources.list"
            if apt "$lists" apt-get update >"$lists/log" 2>&1 && [[ -n $(package_versions "$lists" "$package") ]]; then
                touch "$lists/complete"
                echo "$lists"
                return
            fi
        done < <(archives)
        rm -f "$lists/sources.list"
        touch "$lists/none"
        return 1
    fi
    echo "$lists"
}

# Reads the package lists of this machine's own sources, which must have package $1; prints their folder.
own_package_lists() {
    local lists=$work/own
    make_lists "$lists"
    apt "$lists" apt-get update >"$lists/log" 2>&1 || return 1
    [[ -n $(package_versions "$lists" "$1") ]] || return 1
    echo "$lists"
}

# Prints the first of the packages $2 that the lists in directory $1 have, and those of its dependencies that are not installed.
with_dependencies() {
    local lists=$1 package
    for package in ${2//,/ }; do
        if [[ -z $(package_versions "$lists" "$package") ]]; then continue; fi
        echo "$package"
        # A version in square brackets marks an upgrade. The installed version is good enough, and libc must not be replaced.
        apt "$lists" apt-get -o Dir::State::status=/var/lib/dpkg/status --simulate --no-install-recommends install "$package" |
            awk '$1 == "Inst" && $3 !~ /^\[/ { print $2 }'
        return
    done
}

# Prints the size of packages of the lists in folder $1, as of now in their newest versions.
packages_size() {
    local lists=$1
    shift
    apt "$lists" apt-cache --no-all-versions show "$@" | awk '$1 == "Size:" { sum += $2 } END { printf "%d MB", sum / 1000000 }'
}

make_lists() { mkdir -p "$1"/state/lists/partial "$1"/cache/archives/partial; }

# Fetches packages of the lists in folder $1 and unpacks them into folder $2; apt checks their signatures and hashes.
unpack_packages() {
    local lists=$1 folder=$2 package
    shift 2
    (cd "$lists/cache" && apt "$lists" apt-get download "$@") >&2 || return 1
    for package in "$lists"/cache/*.deb; do
        dpkg-deb -x "$package" "$folder" || return 1
        rm "$package"
    done
}
