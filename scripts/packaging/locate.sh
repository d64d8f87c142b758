# Finds what the launcher of a package starts: sets java, jar, classes and natives. Sourced by it, with $program set.
# shellcheck shell=sh disable=SC2034,SC2154,SC3067 # the launcher sets and reads them; dash, bash and busybox know -O

refuse() {
    printf 'Error: %s\nHint: %s\n' "$1" "$2" >&2
    exit 1
}

# Whether folder $1 has Java 25 or newer; sets java and java_version. Reads a file: starting a JVM takes longer.
is_java() {
    java=$1 java_version=
    [ -x "$java/bin/java" ] && [ -r "$java/release" ] || return 1
    while IFS='="' read -r java_name _ java_value _; do
        if [ "$java_name" = JAVA_VERSION ]; then java_version=$java_value; fi
    done <"$java/release"
    [ "${java_version%%[!0-9]*}" -ge 25 ] 2>/dev/null
}

find_java() {
    if is_java "$program/runtime" || is_java "${JAVA_HOME:-/nowhere}"; then return; fi
    if [ -e "$program/runtime/release" ]; then
        refuse "$program/runtime/bin/java cannot be executed" "move Quorate to a file system that is not mounted noexec"
    fi
    on_path=$(command -v java) && on_path=$(readlink -f "$on_path") && is_java "${on_path%/bin/java}" && return
    for each in /usr/lib/jvm/* /Library/Java/JavaVirtualMachines/*/Contents/Home "${HOME:-}"/Library/Java/JavaVirtualMachines/*/Contents/Home \
        /opt/homebrew/opt/openjdk*/libexec/openjdk.jdk/Contents/Home "$user_cache"/jdk/* "$user_cache"/jdk/*/usr/lib/jvm/*; do
        if is_java "$each"; then return; fi
    done
    refuse "no Java 25 found in JAVA_HOME (${JAVA_HOME:-not set}), on PATH or in /usr/lib/jvm" \
        "install Java 25 or newer, or use the Quorate package for Linux, which includes Java"
}

# The class cache is bound to the time of the jar, which cp -r changes. A copy with the right time is kept for the user.
use_packaged_cache() {
    if [ "$jar_time" = "$packaged_time" ]; then return; fi
    own=$user_cache/classes/$build
    if [ ! -e "$own/quorate.jar" ]; then
        { mkdir -p "$own" && cp "$jar" "$own/$$" && touch -d "@$packaged_time" "$own/$$" && mv -f "$own/$$" "$own/quorate.jar"; } \
            2>/dev/null || rm -f "$own/$$" 2>/dev/null
    fi
    if [ -O "$own/quorate.jar" ]; then jar=$own/quorate.jar; fi
}

# Uses a class cache of this user, and fails if there is none yet: use_own_cache [frequent]. The first start has it made in the
# background. Its folder keeps later starts from making another.
use_own_cache() {
    own=$user_cache/classes/$build-$jar_time-java-$java_version${1:+-$1}
    if [ -O "$own/quorate.aot" ]; then
        classes=$own/quorate.aot
        return
    fi
    if [ ! -e "$own" ] && mkdir -p "${own%/*}" 2>/dev/null && mkdir "$own" 2>/dev/null; then
        (nohup nice "$program/make-cache" "$own" "$@" </dev/null >/dev/null 2>&1 3>&- 4>&- 5>&- 6>&- 7>&- 8>&- 9>&- &)
    fi
    return 1
}

case $program in
*:*) refuse "Java cannot start from $scripts, which has a colon in its path" "move Quorate to another directory" ;;
esac
user_cache=${QUORATE_CACHE:-${HOME:-/dev/null}/.cache/quorate}
jar=$program/quorate.jar classes=$program/quorate.aot natives=$program/native
find_java
if [ -z "${QUORATE_CLASSES:-}" ]; then
    read -r build packaged_time <"$program/build"
    jar_time=$(date -r "$jar" +%s)
    if [ ! -e "$classes" ]; then
        use_own_cache
    elif [ -z "$small_cache" ] || [ ! -e "$program/frequent.classes" ] || ! use_own_cache frequent; then
        use_packaged_cache
    fi
fi
