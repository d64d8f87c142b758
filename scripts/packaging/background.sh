# Hands a command to a background process, and starts one if none takes it. Sourced by the launcher, with $program, $scripts and $self set.
# kept_hand_over exits if the command ran or may have run, and returns if it needs a new process. Package dev.quorate.console.background
# describes the files and the messages. A usual command forks nothing here.
# shellcheck shell=sh disable=SC2154,SC3013,SC3067 # the launcher sets them; dash, bash and busybox know -ef and -O

kept_is_stopped() {
    read -r _ _ kept_state _ <"/proc/$kept_pid/stat"
    [ "$kept_state" = T ] || [ "$kept_state" = t ]
}

# Ends the programs that copy input and output.
kept_end_copies() {
    for kept_copy in $kept_reader $kept_writer; do kill -s KILL "$kept_copy"; done
}

kept_clean_up() {
    kept_end_copies
    wait
    if [ "$kept_echo" = -echo ]; then stty echo </dev/tty; fi
}

kept_pass_signal() {
    kept_signal=$1 kept_woken=yes
    echo "signal $1" >&7
    kept_end_copies
    if kept_is_stopped; then kept_clean_up; exit $((128 + $1)); fi
}

kept_trap() {
    trap 'kept_pass_signal 1' HUP
    trap 'kept_pass_signal 2' INT
    trap 'kept_pass_signal 15' TERM
}

# No trap runs while printf waits for a full pipe, so a signal ends the launcher itself meanwhile.
kept_print() {
    kept_again=
    [ -t 1 ] || trap - HUP INT TERM
    # shellcheck disable=SC2059 # the background process escapes the text as a format
    printf "$1"
    kept_answer=$?
    kept_trap
}

# A named pipe is first opened for both directions, which never waits for the other side. The copies do not inherit the pipes
# of the messages, whose end shows that the launcher has gone.
kept_copy_input() {
    kept_again=
    # shellcheck disable=SC2094
    { "$@" <&4 4<&- 7>&- 8<&- 9>&- & } 4<&0 5<>"$kept_slot.in" >|"$kept_slot.in" 5<&-
    kept_reader=$! kept_answer=$!
}

kept_copy_output() {
    kept_again=
    # shellcheck disable=SC2094
    { LC_ALL=C cat <&4 2>>"$kept_slot.taken" 4<&- 7>&- 8<&- 9>&- & } 5<>"$kept_slot.out" 4<"$kept_slot.out" 5<&-
    kept_writer=$! kept_answer=$!
}

kept_await() {
    wait "$1"
    kept_answer=$?
    if [ "$1" = "$kept_reader" ]; then kept_reader=; else kept_writer=; fi
}

kept_next_message() {
    kept_message=
    while kept_woken='' kept_part='' && ! IFS= read -r kept_part <&8; do
        [ "$kept_woken" ] || return
        kept_message=$kept_message$kept_part
    done
    kept_message=$kept_message$kept_part
}

# Does what the background process asks for, until it refuses the command, reports its status or ends.
kept_talk() {
    [ -p /proc/self/fd/8 ] && [ -O /proc/self/fd/8 ] || return
    echo "$$ $kept_words $kept_streams" >&7
    while kept_next_message; do
        kept_answer='' kept_text=${kept_message#* }
        case ${kept_message%% *} in
        other | never) kept_verdict=$kept_message && echo bye >&7 && return ;;
        reads) kept_trap && trap '' PIPE ;;
        changes) kept_again='' && kept_trap && trap '' PIPE ;;
        print) kept_print "$kept_text" ;;
        note) kept_print "$kept_text" >&9 ;;
        output) kept_copy_output ;;
        input) kept_copy_input cat ;;
        line) kept_copy_input dd bs=4096 count=1 ;;
        wait) kept_await "$kept_text" ;;
        size) kept_answer=$(stty size </dev/tty) ;;
        stty) kept_echo=$kept_text && stty "$kept_echo" </dev/tty ;;
        exit) kept_clean_up; echo bye >&7; exit "$kept_text" ;;
        esac
        echo "answer $kept_answer" >&7
    done
    kept_lost
}

# A command runs again only if nothing can have happened: it changes nothing, and has neither read nor written.
kept_lost() {
    kept_clean_up
    if [ "$kept_signal" ]; then exit $((128 + kept_signal)); fi
    if [ "$kept_again" ]; then
        trap - HUP INT TERM PIPE
        return
    fi
    echo "Error: the background process exited during this command; a change may or may not have been made" >&9
    echo "Hint: check the result before you run the command again" >&9
    exit 2
}

# Sets kept_verdict to other if the next background process should be asked, and to wait if all slots are in use. The search
# begins at a different slot for each launcher, so that parallel ones rarely try the same.
kept_offer() {
    kept_verdict='wait' kept_number=$$
    while [ "$kept_number" -lt $(($$ + 64)) ]; do
        kept_slot=$kept_place.$kept_id/$((kept_number % 64 + 1)) kept_number=$((kept_number + 1))
        true >"$kept_slot.taken" || continue
        kept_verdict=never
        # shellcheck disable=SC2094
        kept_talk 7<>"$kept_slot.down" 8<"$kept_slot.down" 7<>"$kept_slot.up"
        return
    done
}

# Whether the process of $kept_place runs. It has that file as its standard input, which no later owner of its id has.
kept_is_running() {
    kept_starter='' kept_pid='' kept_id=
    [ -f "$kept_place" ] && [ -O "$kept_place" ] || return
    { read -r kept_starter && read -r kept_pid kept_id; } <"$kept_place"
    case $kept_pid$kept_id in *[!0-9]*) kept_pid='' kept_id='' ;; esac
    [ "$kept_id" ] && [ "/proc/$kept_pid/fd/0" -ef "$kept_place" ]
}

# The file is empty for a moment after a launcher has created it.
kept_is_starting() {
    [ -z "$kept_id" ] && [ -f "$kept_place" ] || return
    if [ "$kept_starter" ]; then [ -d "/proc/$kept_starter" ]; else [ "$kept_waits" -lt 10 ]; fi
}

kept_is_private() {
    [ -d "$kept_folder" ] && [ ! -L "$kept_folder" ] && [ -O "$kept_folder" ]
}

# The background process closes its standard output when it is ready.
kept_start() {
    [ -e "$kept_folder" ] || mkdir -m 700 "$kept_folder"
    if ! kept_is_private || [ "$(stat -c %a "$kept_folder")" != 700 ]; then
        echo "Warning: QUORATE_PERSIST is ignored: $kept_folder is not a directory of yours with mode 700" >&9
        return
    fi
    kept_verdict='wait'
    if kept_is_running || kept_is_starting; then return; fi
    if [ -e "$kept_place" ]; then rm -rf "$kept_place" "$kept_place.$kept_id"; fi
    if ! echo $$ >"$kept_place"; then
        [ -s "$kept_place" ] || [ "$kept_waits" -lt 10 ] || kept_verdict=never
        return
    fi
    kept_verdict=never
    : "$(
        case $kept_place in /*) cd / || exit ;; esac
        unset ETCDCTL_USER ETCDCTL_PASSWORD ETCDCTL_AUTH_JWT_TOKEN
        # shellcheck disable=SC2094
        QUORATE_MAIN=dev.quorate.BackgroundProcessMain \
            QUORATE_JAVA_OPTIONS="-XX:TieredStopAtLevel=1 -Dsun.net.inetaddr.ttl=0 ${QUORATE_JAVA_OPTIONS:-}" \
            setsid "$scripts/${self##*/}" "$kept_place" $$ <"$kept_place" 3>&- 4>&- 5>&- 6>&- 7>&- 8>&- 9>&- &
    )"
    if kept_is_running; then kept_offer; elif [ "$kept_starter" = $$ ]; then rm -f "$kept_place"; fi
}

# Sets kept_verdict to wait if a background process is starting or busy.
kept_find() {
    kept_free='' kept_verdict=never
    for kept_place in "$kept_folder/1" "$kept_folder/2" "$kept_folder/3" "$kept_folder/4"; do
        if kept_is_private && kept_is_running; then
            kept_is_stopped && continue
            kept_offer
            [ "$kept_verdict" = other ] || return
        elif kept_is_private && kept_is_starting; then
            kept_verdict='wait'
            return
        else
            kept_free=${kept_free:-$kept_place}
        fi
    done
    kept_place=$kept_free
    if [ "$kept_place" ]; then kept_start; fi
}

# Lists the streams that are terminals, p if printf can only fail on standard output because its reader has gone, and e for
# the name etcdctl.
kept_describe_streams() {
    kept_streams=-
    for kept_number in 0 1 2; do
        if [ -t "$kept_number" ]; then kept_streams=$kept_streams$kept_number; fi
    done
    if [ -t 1 ] || [ -p /proc/self/fd/1 ] || [ -S /proc/self/fd/1 ] || [ /proc/self/fd/1 -ef /dev/null ]; then
        kept_streams=${kept_streams}p
    fi
    if [ "${0##*/}" = etcdctl ]; then kept_streams=${kept_streams}e; fi
}

# $1 is the number of the command's words, which the background process reads from /proc.
kept_hand_over() {
    [ -r "$program/quorate.jar" ] || return
    kept_words=$1 kept_again=yes kept_signal='' kept_echo='' kept_reader='' kept_writer='' kept_starter=
    while read -r kept_name _ kept_user _ && [ "$kept_name" != Uid: ]; do :; done </proc/self/status
    kept_folder=${XDG_RUNTIME_DIR:-}
    [ -O "$kept_folder" ] || kept_folder=${TMPDIR:-/tmp}
    kept_folder=$kept_folder/quorate-kept-$kept_user
    kept_describe_streams
    # With -C, creating a file is a lock.
    set -C
    # The wait is limited, because the commands that occupy all slots may be waiting for this one.
    kept_waits=0
    while kept_find 6<"$program/quorate.jar" 9>&2 2>/dev/null; [ "$kept_verdict" = wait ] && [ "$kept_waits" -lt 150 ]; do
        sleep 0.2 || break
        kept_waits=$((kept_waits + 1))
    done
    set +C
}
