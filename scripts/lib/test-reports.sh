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

# The $1 slowest classes. CpuTime has recorded the milliseconds of each.
slowest_classes() {
    test_suites '' | LC_ALL=C sort -rn | awk -v most="$1" -v times="$root/target/surefire-reports/cpu-times" '
        BEGIN { while ((getline <times) > 0) cpu[$2] = $1 / 1000 }
        NR == 1 { print "== Slowest classes, with the CPU time of their processes and hosts:" }
        NR <= most { used = cpu[$5]; sub(/^dev\.quorate\./, "", $5); printf "%7d s %6d s CPU  %s\n", $1, used, $5 }'
}

# One line titled $1 for the classes whose names end in $2; fails if a test did.
totals() {
    test_suites "$2" | awk -v kind="$1" '
        { tests += $2; failed += $3; skipped += $4 }
        END { printf "== %-12s %4d run, %d failed, %d skipped\n", kind ":", tests - skipped, failed, skipped; exit failed > 0 }'
}

# Lists each failed test with the beginning of its message.
report_failed() {
    { find "$root"/target/*-reports -name 'TEST-*.xml' -exec cat {} + 2>/dev/null || true; } | awk '
        function value(name) {
            return match($0, " " name "=\"[^\"]*") ? substr($0, RSTART + length(name) + 3, RLENGTH - length(name) - 3) : ""
        }
        /^<testsuite / { class = value("name"); sub(/.*\./, "", class) }
        /^ *<testcase / { test = value("name") }
        /^ *<(failure|error)[ \/>]/ {
            message = value("message")
            if (message == "") message = value("type")
            gsub(/(&#10;| )+/, " ", message); sub(/^ /, "", message)
            line = class (test == "" ? "" : "#" test) ": " message
            gsub(/&quot;/, "\"", line); gsub(/&apos;/, "\047", line); gsub(/&lt;/, "<", line); gsub(/&gt;/, ">", line)
            if (!failed++) print "== Failed tests:"
            print "   " substr(line, 1, 240)
        }'
}

# Prints "CLASS<tab>REASON" for each skipped test.
skipped_tests() {
    cat "$root"/target/*-reports/not-run 2>/dev/null || true
    { find "$root"/target/*-reports -name 'TEST-*.xml' -exec cat {} + 2>/dev/null || true; } | awk '
        function value(name) {
            return match($0, " " name "=\"[^\"]*") ? substr($0, RSTART + length(name) + 3, RLENGTH - length(name) - 3) : ""
        }
        /^<testsuite / { class = value("name"); sub(/.*\./, "", class) }
        /^ *<skipped[ \/>]/ {
            reason = value("message")
            if (reason == "" && match($0, /CDATA\[/)) reason = substr($0, RSTART + RLENGTH)
            sub(/^.*TestAbortedException: /, "", reason); sub(/^Assumption failed: /, "", reason); sub(/(&#10;|]]>).*/, "", reason)
            gsub(/&quot;/, "\"", reason); gsub(/&apos;/, "\047", reason)
            print class "\t" (reason == "" ? "no reason given" : reason)
        }'
}

# Lists the reasons for which tests were skipped, each with its classes; fails if there is one.
report_skipped() {
    skipped_tests | LC_ALL=C sort | uniq -c | awk -F'\t' '
        {
            count = $1 + 0; class = $1; sub(/^ *[0-9]+ /, "", class)
            if (!($2 in classes)) reasons[++kinds] = $2
            classes[$2] = classes[$2] (classes[$2] == "" ? "" : ", ") class (count > 1 ? " (" count ")" : "")
        }
        END {
            for (i = 1; i <= kinds; i++) printf "== Skipped: %s\n   %s\n", reasons[i], classes[reasons[i]]
            exit kinds > 0
        }'
}
