# Measures the phases of a run of scripts/test. To be sourced by bash scripts that have set $root.
# shellcheck shell=bash disable=SC2154

# Each line has the time at which a phase began, the CPU time of this machine until then, and the name of the phase.
readonly phases=$root/target/phases

# Ends the current phase, and begins the one named $1.
phase() {
    local user nice system interrupts soft
    read -r _ user nice system _ _ interrupts soft _ </proc/stat
    printf '%(%s)T %s %s\n' -1 "$(((user + nice + system + interrupts + soft) / 100))" "$1" >>"$phases"
}

first_phase() {
    mkdir -p "${phases%/*}"
    rm -f "$phases"
    phase "$1"
}

# Copies the output of Maven, and begins a phase where a goal does.
phases_of_maven() {
    local line
    while IFS= read -r line || [[ -n $line ]]; do
        printf '%s\n' "$line"
        case $line in
            '[INFO] --- '*'compiler'*':compile '*) phase "compile the source" ;;
            '[INFO] --- '*'compiler'*':testCompile '*) phase "compile the tests" ;;
            '[INFO] --- '*'surefire'*':test '*) phase "unit tests" ;;
            '[INFO] --- '*'(default-jar)'* | '[INFO] --- '*'(program-for-end-to-end-tests)'*) phase "package the program" ;;
            '[INFO] --- '*'failsafe'*':integration-test '*) phase "tests with real etcd" ;;
        esac
    done
}

# Ends the last phase, and prints the duration of each one that took any time.
report_phases() {
    phase end
    awk '
        NR > 1 { seconds[name] += $1 - began; cpu[name] += $2 - used }
        { began = $1; used = $2; sub(/^[0-9]+ [0-9]+ /, ""); name = $0; if (!seen[name]++) names[++count] = name }
        END {
            print "== Phases, with the CPU time of the whole machine:"
            for (i = 1; i < count; i++) if (seconds[names[i]] > 0) printf "%7d s %6d s CPU  %s\n", seconds[names[i]], cpu[names[i]], names[i]
        }' "$phases"
}
