# Runs targets of the Makefile side by side. When one of them ends, this script stops the others and
# fails, so that a supervisor restarts them all. It always waits for their drain.

trap 'trap "" TERM; kill $(jobs -pr); wait; exit' TERM
# Ctrl-C has reached them too, and a second signal would end their drain.
trap 'wait; exit' INT

for target; do
	make "$target" &
done
while (($(jobs -pr | wc -l) == $#)); do # the bash of macOS lacks "wait -n"
	sleep 0.5
done
echo "One of these has ended, so the others stop too: $*" >&2
trap '' TERM
kill $(jobs -pr) 2>/dev/null
wait
exit 1
