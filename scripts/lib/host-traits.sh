# Makes the ordinary test hosts differ, as production hosts do. To be sourced by testhosts, whose functions it uses.
#
#   etcd2  has uutils and sudo-rs, as Ubuntu 26.04
#   etcd3  is hardened: sshd forbids forwarding, and all users but root have tcsh, which prints a greeting
# shellcheck shell=bash

# Raised when what is made here changes, so that older layers are not used.
readonly traits_edition=1
readonly traits_cache=${cache:?}/traits-$traits_edition-${debian_edition:?}

# Prints the layer that host $1 has above the base, followed by a colon, if it has one.
traits_layer() {
    [[ -z ${QUORATE_TESTHOSTS_ALIKE:-} ]] || return 0
    case $1 in
        etcd2) echo "$traits_cache/uutils:" ;;
        etcd3) echo "$traits_cache/hardened:" ;;
    esac
}

need_traits() {
    local log=$cache/traits.log
    [[ ! -e $traits_cache && -z ${QUORATE_TESTHOSTS_ALIKE:-} ]] || return 0
    need patchelf:patchelf || exit 1
    say "Getting uutils, sudo-rs and tcsh, once"
    make_traits "$traits_cache.making" >"$log" 2>&1 &
    if ! wait $!; then
        tail -n 5 "$log" >&2
        die "could not get uutils, sudo-rs and tcsh: see $log"
    fi
}

make_traits() {
    local work=$1 base
    base=$(debian_base "$cache")
    # shellcheck source=scripts/lib/packages.sh
    . "${root:?}/scripts/lib/packages.sh"
    rm -rf "$work"
    umask 022
    make_uutils_layer "$base" "$work/layers/uutils"
    make_hardened_layer "$base" "$work/layers/hardened"
    mv "$work/layers" "$traits_cache"
    rm -rf "$work"
}

# The base's release has no sudo-rs, and a uutils that is years older than Ubuntu's. Those of Debian unstable need its libraries.
make_uutils_layer() {
    local base=$1 layer=$2 unpacked=$work/unpacked libraries=/usr/lib/unstable lists program loader
    lists=$(package_lists sid rust-coreutils)
    unpack_packages "$lists" "$unpacked" rust-coreutils sudo-rs libc6 libsystemd0 libselinux1 libpcre2-8-0
    mkdir -p "$layer$libraries" "$layer"/usr/{bin,sbin}
    cp -a "$unpacked"/usr/lib/*-linux-gnu*/*.so* "$layer$libraries"
    cp "$unpacked"/usr/{bin/coreutils,lib/cargo/bin/sudo} "$layer/usr/bin"
    for program in "$layer"/usr/bin/*; do
        loader=$(patchelf --print-interpreter "$program")
        patchelf --set-interpreter "$libraries/${loader##*/}" --force-rpath --set-rpath "$libraries" "$program"
    done
    chmod 4755 "$layer/usr/bin/sudo"
    # Ubuntu keeps GNU's cp, mv and rm.
    sed -nE 's,^(/usr)?(/s?bin/.+),\2,p' "$base/var/lib/dpkg/info/coreutils.list" | grep -vE '/(cp|mv|rm)$' | while read -r program; do
        if [[ -e $unpacked/usr/lib/cargo/bin/coreutils/${program##*/} ]]; then ln "$layer/usr/bin/coreutils" "$layer/usr$program"; fi
    done
}

make_hardened_layer() {
    local base=$1 layer=$2 lists
    lists=$(package_lists "${debian_release:?}" tcsh)
    unpack_packages "$lists" "$work/tcsh" tcsh
    mkdir -p "$layer"/{usr/bin,etc/ssh/sshd_config.d}
    cp "$(find "$work/tcsh" -type f -path '*/bin/tcsh')" "$layer/usr/bin"
    # Tests build clusters by hand as root, with scp and with lines for sh.
    sed '/^root:/!s,:/bin/bash$,:/usr/bin/tcsh,' "$base/etc/passwd" >"$layer/etc/passwd"
    { cat "$base/etc/shells" && echo /usr/bin/tcsh; } >"$layer/etc/shells"
    echo 'echo "Authorized use only."' >"$layer/etc/csh.cshrc"
    echo 'DisableForwarding yes' >"$layer/etc/ssh/sshd_config.d/hardened.conf"
}
