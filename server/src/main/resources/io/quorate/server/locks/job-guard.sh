# Stands guard over a job, which is all processes in a command's POSIX session; see JobGuard.
# Each line of input is
#   ORDER LOCK_SESSION JOB
# and gets one line as its answer. JOB is the command's process id, and so the id of its POSIX
# session and of its first process group. The end of input means that the lock's owner was killed.
trap '' HUP INT QUIT PIPE TERM USR1

# Sets $groups to the job's process groups that still run, and fails if there are none. Without
# /proc only the first group can be found.
#
# "kill -0" counts zombies, which a container's first process may never reap, and misses the
# processes of other users. A zombie with more than one thread still runs.
find_groups() {
    groups=
    if [ -r /proc/self/stat ]; then
        found=$(LC_ALL=C grep -hosE -e "\) [^ZX] [0-9]+ [0-9]+ $job [^)]*\$" \
            -e "\) Z [0-9]+ [0-9]+ $job (-?[0-9]+ ){13}([2-9]|[0-9]{2,}) [^)]*\$" /proc/[0-9]*/stat)
        if [ $? -le 2 ]; then
            groups=$(echo "$found" | {
                while read -r _ _ _ group _; do
                    case "$groups " in *" $group "*) ;; *) groups="$groups${group:+ $group}" ;; esac
                done
                echo "$groups"
            })
            [ -n "$found" ]
            return
        fi
    fi
    kill -s 0 -- "-$job"
}

# A command that is just starting has no group of its own yet.
signal_job() {
    kill -s "$1" -- "-$job" || kill -s "$1" "$job"
    find_groups
    for group in $groups; do
        [ "$group" = "$job" ] || kill -s "$1" -- "-$group"
    done
}

# A scan can miss a process that forks and exits meanwhile. So look again while the first group
# cannot do that, and once more for the groups that are not known and cannot be stopped.
job_runs() {
    find_groups && return
    kill -s STOP -- "-$job"
    find_groups || find_groups
    runs=$?
    kill -s CONT -- "-$job"
    return $runs
}

session=0 job=0
while read -r order next_session next_job; do
    session=$next_session job=$next_job answer=yes
    case $order in
        leave) exit ;;
        job:*) signal_job "${order#*:}" ;;
        command:*) kill -s "${order#*:}" "$job" ;;
        runs) job_runs || answer=no ;;
    esac
    echo $answer
done

if [ "$job" != 0 ]; then
    while signal_job KILL; job_runs; do sleep 0.05; done
fi
[ "$session" = 0 ] || eval "exec $END_SESSION$session" > /dev/null
