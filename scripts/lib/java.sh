# Finds a JDK of at least release 25 and Maven, or gets them into the cache. To be sourced by POSIX shells that have set $root.
# shellcheck shell=sh

# The release of the JDK in folder $1 as a number, 0 where there is none. Reads a file: starting a JVM takes longer.
jdk_release() {
    jdk_version=
    if [ -x "$1/bin/javac" ] && [ -r "$1/release" ]; then
        while IFS='="' read -r jdk_name _ jdk_value _; do
            if [ "$jdk_name" = JAVA_VERSION ]; then jdk_version=${jdk_value%%[.+-]*}; fi
        done <"$1/release"
    fi
    echo "${jdk_version:-0}"
}

# Prints the folder of the first JDK that will do; fails where there is none.
find_jdk() {
    jdk_on_path=$(command -v javac || true)
    if [ -n "$jdk_on_path" ]; then jdk_on_path=$(dirname "$(dirname "$(readlink -f "$jdk_on_path")")"); fi
    for jdk in "${JAVA_HOME:-/nowhere}" "${jdk_on_path:-/nowhere}" /usr/lib/jvm/* /Library/Java/JavaVirtualMachines/*/Contents/Home \
        "$HOME"/.sdkman/candidates/java/* "$HOME"/.jdks/* /opt/* /usr/java/* /usr/local/java/* \
        "$HOME"/Library/Java/JavaVirtualMachines/*/Contents/Home /opt/homebrew/opt/openjdk*/libexec/openjdk.jdk/Contents/Home \
        "${QUORATE_CACHE:-$HOME/.cache/quorate}"/jdk/*; do
        if [ "$(jdk_release "$jdk")" -ge 25 ] 2>/dev/null; then
            echo "$jdk"
            return
        fi
    done
    return 1
}

# Prints the folder of a JDK; one that is not here is unpacked into the cache. Says what to install where it cannot be had.
# shellcheck disable=SC2154 # $root is set by the script that sources this
need_jdk() {
    find_jdk || "$root/scripts/lib/fetch-jdk" || {
        cat >&2 <<END
No JDK 25 found: JAVA_HOME is ${JAVA_HOME:-not set}, and none is on PATH, in /usr/lib/jvm, /Library/Java, ~/.sdkman, ~/.jdks or /opt.
None could be downloaded either. Check https_proxy, or set QUORATE_JDK_RELEASES to a mirror.
Or install one (for example Eclipse Temurin 25), and set JAVA_HOME to its directory.
END
        return 1
    }
}

# Makes the Java in directory $1 run on a copy of the C library in directory $2. Its programs become scripts that start that
# library's loader. They contain no absolute path, so this Java can be moved. The process is named after the loader.
use_c_library() {
    mkdir "$1/libexec" && cp -R "$2" "$1/lib/c-library" && cp "$2"/ld*.so.* "$1/lib/c-library/java" || return
    for jdk_program in "$1"/bin/* "$1/lib/jspawnhelper"; do
        mv "$jdk_program" "$1/libexec" || return
        cat >"$jdk_program" <<'END'
#!/bin/sh
exec "${0%/*}/../lib/c-library/java" --library-path "${0%/*}/../lib/c-library" "${0%/*}/../libexec/${0##*/}" "$@"
END
        chmod 755 "$jdk_program" || return
    done
}

# Puts a Maven that runs on the JDK $1 on PATH. If there is none, or it is too old for pom.xml, one is unpacked into the cache.
need_maven() {
    case $(JAVA_HOME=$1 mvn -B --version 2>/dev/null) in
    *"Apache Maven 3."[0-9].*) ;;
    *"Apache Maven "*) return 0 ;;
    esac
    maven=$("$root/scripts/lib/fetch-maven") || {
        echo "Maven could not be downloaded: check https_proxy, or install Maven 3.10 or newer" >&2
        return 1
    }
    PATH=$maven:$PATH
}
