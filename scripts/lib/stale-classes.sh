# Deletes the classes that a change has made stale, so that Maven compiles only those again. By itself, Maven compiles either
# everything, or only the changed files without the code that uses them. To be sourced by bash scripts that have set $root.
# shellcheck shell=bash disable=SC2154
#
# A stamp is a file that lists the sources of a build that succeeded. Its time is the beginning of that build.

java_sources() { (cd "$root" && find src/{main,test}/java -name '*.java' | LC_ALL=C sort); }

# The sources that were edited, added or removed since the stamp $1. The annotations of a package apply to all its classes.
changed_sources() {
    {
        find src/{main,test}/java -name '*.java' -newer "$1"
        java_sources | LC_ALL=C comm -3 "$1" - | tr -d '\t'
    } | while read -r source; do
        echo "$source"
        if [[ $source == */package-info.java ]]; then java_sources | grep "^${source%/*}/[^/]*$" || true; fi
    done
}

# Reads sources, and prints them with the sources that use them. A class file names every type that its code uses, even where the
# source does not. Only the source shows an import for a comment.
with_users() {
    local sources names
    sources=$(cat)
    names=$(sed -E 's|^src/[a-z]+/java/||; s|\.java$||' <<<"$sources")
    {
        echo "$sources"
        grep -rlwF --include='*.java' -f <(tr / . <<<"$names") src/{main,test}/java || true
        { LC_ALL=C grep -rlF --include='*.class' -f <(echo "$names") target/{classes,test-classes} 2>/dev/null || true; } |
            sed -E 's|^target/classes|src/main/java|; s|^target/test-classes|src/test/java|; s|(\$.*)?\.class$|.java|'
    } | LC_ALL=C sort -u
}

# Reads sources, and prints them with those of their direct and indirect subtypes, through which other code uses inherited members.
with_subtypes() {
    local found known='' names
    found=$(LC_ALL=C sort -u)
    while [[ $found != "$known" ]]; do
        known=$found
        names=$({ xargs grep -shoP '\b(class|interface) \K[A-Z]\w*' <<<"$known" || true; } | sort -u | paste -sd'|')
        found=$({
            echo "$known"
            with_users <<<"$known" | xargs grep -slzP "\b(extends|implements)\s[^{;=(]*\b(${names:-$^})\b" || true
        } | LC_ALL=C sort -u)
    done
    echo "$found"
}

# Reads sources, and deletes their classes.
delete_classes() {
    local class
    sed -E 's|^src/main/java|target/classes|; s|^src/test/java|target/test-classes|; s|\.java$||' | while read -r class; do
        rm -f "$class.class" "$class"\$*.class
    done
}

# Deletes the classes that are stale since the stamp $1. Without that stamp, or after a change to the build itself, that is all of them.
delete_stale_classes() (
    local changed
    cd "$root" || return
    if [[ ! -e $1 || -n $(find pom.xml .mvn src/main/protobuf -newer "$1" -print -quit) ]]; then
        rm -rf target/{classes,test-classes}
        return
    fi
    changed=$(changed_sources "$1")
    if [[ -n $changed ]]; then with_subtypes <<<"$changed" | with_users | delete_classes; fi
)
