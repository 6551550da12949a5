# Stands guard over a process group; see ProcessGroupGuard. Each line of input is
#   ORDER SESSION GROUP
# and gets one line as its answer. The end of input means that the lock's owner was killed.
trap '' HUP INT QUIT PIPE TERM USR1

# A command that is just starting has no group of its own yet.
signal_group() { kill -s "$1" -- "-$group" || kill -s "$1" "$group"; }

# "kill -0" counts zombies, which a container's first process may never reap, and misses the
# processes of other users. A zombie with more than one thread still runs.
group_runs() {
    if [ -r /proc/self/stat ]; then
        LC_ALL=C grep -qsE -e "\) [^ZX] [0-9]+ $group [^)]*\$" \
            -e "\) Z [0-9]+ $group (-?[0-9]+ ){14}([2-9]|[0-9]{2,}) [^)]*\$" /proc/[0-9]*/stat
        case $? in 0) return 0 ;; 1 | 2) return 1 ;; esac
    fi
    kill -s 0 -- "-$group"
}

session=0 group=0
while read -r order next_session next_group; do
    session=$next_session group=$next_group answer=yes
    case $order in
        leave) exit ;;
        group:*) signal_group "${order#*:}" ;;
        command:*) kill -s "${order#*:}" "$group" ;;
        # A scan can miss a process that forks and exits meanwhile, so look again while none can.
        runs)
            group_runs || {
                kill -s STOP -- "-$group"
                group_runs || answer=no
                kill -s CONT -- "-$group"
            } ;;
    esac
    echo $answer
done

if [ "$group" != 0 ]; then
    while signal_group KILL; group_runs; do sleep 0.05; done
fi
[ "$session" = 0 ] || eval "exec $END_SESSION$session" > /dev/null
