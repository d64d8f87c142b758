# Sums up what surefire and failsafe reported. To be sourced by bash scripts that have set $root.
# shellcheck shell=bash disable=SC2154

# "SECONDS TESTS FAILED SKIPPED CLASS" for each class whose name ends in $1.
test_suites() {
    { find "$root"/target/*-reports -name "TEST-*$1.xml" -exec cat {} + 2>/dev/null || true; } | awk '
        function value(name) {
            return match(tag, " " name "=\"[^\"]*") ? substr(tag, RSTART + length(name) + 3, RLENGTH - length(name) - 3) : 0
        }
        /<testsuite / || tag != "" {
            tag = tag " " $0
            if (!/>/) next
            seconds = value("time"); gsub(/,/, "", seconds)
            if (value("tests") > 0) print seconds, value("tests"), value("failures") + value("errors"), value("skipped"), value("name")
            tag = ""
        }'
}

slowest_classes() {
    test_suites '' | LC_ALL=C sort -rn | awk -v most="$1" '
        NR == 1 { print "== Slowest classes:" }
        NR <= most { sub(/^dev\.quorate\./, "", $5); printf "%7.1f s  %s\n", $1, $5 }'
}

# One line titled $1 for the classes whose names end in $2, and the names of those that failed; fails if one did.
totals() {
    test_suites "$2" | awk -v kind="$1" '
        { tests += $2; failed += $3; skipped += $4; if ($3 > 0) names = names "   failed: " $5 "\n" }
        END { printf "== %-12s %4d run, %d failed, %d skipped\n%s", kind ":", tests - skipped, failed, skipped, names; exit failed > 0 }'
}
