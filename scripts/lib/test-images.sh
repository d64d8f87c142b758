# Makes the images that only some tests need, and gives them to a host. To be sourced by testhosts, whose functions it uses.
# shellcheck shell=bash

readonly images_cache=${cache:?}/images bitnami_scripts=${root:?}/scripts/dev/charts/bitnami/image

# load_image HOST IMAGE
load_image() {
    local archive
    [[ $2 =~ ^(busybox|bitnami-10|bitnami-12)$ ]] || die "the image is busybox, bitnami-10 or bitnami-12"
    archive=$images_cache/$2-$(cat "${BASH_SOURCE[0]}" "$bitnami_scripts"/*.sh | sha256sum | cut -c1-12).tar
    mkdir -p "$images_cache"
    (
        flock 8
        [[ -e $archive ]] || make_test_image "$2" "$archive"
    ) 8>"$images_cache/lock"
    if is_node "$1"; then
        run_on "$1" ctr -n k8s.io images import -
    elif run_on "$1" systemctl -q is-enabled docker.service; then
        run_on "$1" docker load -q
    else
        run_on "$1" podman load -q
    fi <"$archive" >/dev/null
}

make_test_image() {
    local parts=$images_cache/parts
    rm -rf "$parts"
    add_busybox "$parts/files"
    case $1 in
    busybox) pack_image "$parts" "$2.new" busybox:1 '{"Env":["PATH=/bin"],"Cmd":["sh"]}' ;;
    bitnami-10) imitate_bitnami "$parts" "$2.new" 10 3.5.16 ;;
    bitnami-12) imitate_bitnami "$parts" "$2.new" 12 3.6.16 ;;
    esac
    mv "$2.new" "$2"
}

# imitate_bitnami PARTS ARCHIVE CHART ETCD_VERSION
imitate_bitnami() {
    local files=$1/files base etcd scripts=/opt/bitnami/scripts/etcd
    base=$(debian_base "$cache")
    etcd=$("$root/scripts/fetch-etcd" "$4")
    mkdir -p "$files"/{"$scripts",opt/bitnami/etcd/{bin,conf},bitnami/etcd/data}
    chmod g+rwx "$files/bitnami/etcd/data"
    cp "$base/usr/bin/bash" "$files/bin/"
    cp -L "$base"/usr/lib/*-linux-gnu/libtinfo.so.6 "$files/lib/"
    cp -L "$etcd"/{etcd,etcdctl,etcdutl} "$files/opt/bitnami/etcd/bin/"
    install -m 755 "$bitnami_scripts"/*.sh "$files/$scripts/"
    pack_image "$1" "$2" "bitnami/etcd:$4" "$(
        cat <<END
{"User": "1001", "WorkingDir": "/opt/bitnami/etcd", "Entrypoint": ["$scripts/entrypoint.sh"], "Cmd": ["$scripts/run.sh"],
 "Env": ["PATH=/opt/bitnami/etcd/bin:/bin", "BITNAMI_APP_NAME=etcd", "APP_VERSION=$4", "IMITATED_CHART=$3"]}
END
    )"
}

add_busybox() {
    local unpacked=$images_cache/busybox work=$images_cache/packages lists program
    if [[ ! -e $unpacked/bin/busybox ]]; then
        # shellcheck source=scripts/lib/packages.sh
        . "$root/scripts/lib/packages.sh"
        lists=$(package_lists "${debian_release:?}" busybox)
        unpack_packages "$lists" "$unpacked" busybox
        rm -rf "$work"
    fi
    mkdir -p "$1"/{bin,etc}
    mkdir -m 1777 "$1/tmp"
    add_c_library "$1"
    # The published image of busybox has flock, but Debian's build lacks it.
    cp "$unpacked/bin/busybox" "$(debian_base "$cache")/usr/bin/flock" "$1/bin/"
    for program in $(chroot "$1" /bin/busybox --list); do [[ -e $1/bin/$program ]] || ln -s busybox "$1/bin/$program"; done
}
