#!/bin/bash
# Starts the broker of docker-compose.yml so that its streams survive a power failure:
#   deploy/rabbitmq/start.sh DATA-DIRECTORY
# AETHER_BROKER_SYNC is always (the default), second or off; see docs/operate/deployment.md.
# After a crash, it moves half-written stream files to DATA-DIRECTORY/set-aside. In the mode always, they have no
# confirmed messages, so you can delete them.
# The broker must start even if a repair fails, so this script does not use `set -e`.
data=${1:-/var/lib/rabbitmq}
shopt -s nullglob

log() { echo "start.sh: $*" >&2; }

# set_aside NAME FILE... moves files to a new directory that the broker does not read.
set_aside() {
	local to file
	mkdir -p "$data/set-aside" || return
	to=$(mktemp -d "$data/set-aside/$1.XXXXXX") || return
	shift
	for file; do
		[ -e "$file" ] || continue
		mv "$file" "$to/" || return
		log "moved $file, which a crash left incomplete, to $to"
	done
}

# has_no_record INDEX is false for an index that it cannot read. A crash can leave zeros in place of records.
has_no_record() {
	local header_bytes=8 record_bytes=29 size records
	size=$(wc -c <"$1") || return
	[ "$size" -lt $((header_bytes + record_bytes)) ] && return
	records=$(od -An -tx8 -j "$header_bytes" "$1") || return
	[[ $records != *[1-9a-f]* ]]
}

# The broker writes to a new segment before its index. After a crash between the two, it would append
# to that segment, and then fail to read it. It repairs a stream's only segment by itself.
repair_streams() {
	local stream indexes n
	for stream in "$data"/mnesia/*/stream/*; do
		indexes=("$stream"/*.index)
		for ((n = ${#indexes[@]} - 1; n > 0; n--)); do
			has_no_record "${indexes[n]}" || break
			# The index goes last, so that the next start completes an interrupted move.
			set_aside "${stream##*/}" "${indexes[n]%.index}.segment" "${indexes[n]}" || break
		done
	done
}

# Erlang creates its cookie, fills it, and then makes it private. It does not start with an unfinished one.
repair_cookie() {
	local cookie=$data/.erlang.cookie
	if [ -s "$cookie" ]; then
		chmod go= "$cookie"
	elif [ -e "$cookie" ]; then
		set_aside cookie "$cookie"
	fi
}

# refuse CAUSE ends the script, because the broker would confirm messages that a power failure can lose.
refuse() {
	log "error: the broker does not start, because it cannot sync each write: $1"
	log "to sync once a second instead, add AETHER_BROKER_SYNC=second to .env; a power failure can then lose the messages of that second"
	exit 1
}

# The broker never syncs a stream, but the kernel syncs each write to a file with the attribute S.
sync_each_write() {
	local probe=$data/.sync-probe.$RANDOM listing
	type chattr lsattr >/dev/null 2>&1 || refuse "the image lacks chattr or lsattr"
	# The probe decides, because the status of chattr misleads both ways: it fails at root's lost+found,
	# and it succeeds on btrfs, where new files do not inherit the attribute.
	chattr -R +S "$data"
	: >"$probe" || refuse "no file can be created in $data"
	listing=$(lsattr "$probe")
	rm -f "$probe"
	[[ ${listing%% *} == *S* ]] ||
		refuse "new files in $data do not get the attribute of chattr +S. The file system ext4 supports that, but btrfs and ZFS do not"
	sync -f "$data" # for what an earlier run has written without the attribute
	log "syncing each write"
}

sync_each_second() {
	if sync -f "$data"; then
		log "syncing once a second; a power failure can lose the messages since the last sync"
	else
		log "warning: cannot sync $data; a power failure can lose confirmed messages"
	fi
	# $$ becomes the broker, and the loop ends with it.
	while sleep 1 && kill -0 $$ 2>/dev/null; do
		sync -f "$data"
	done &
}

# It fails wherever the attribute cannot be set either.
remove_attribute() { chattr -R -S "$data" 2>/dev/null; }

repair_streams
repair_cookie

mode=${AETHER_BROKER_SYNC:-always}
case $mode in
off)
	remove_attribute
	log "not syncing; a power failure can lose confirmed messages"
	;;
second)
	remove_attribute
	sync_each_second
	;;
*)
	[ "$mode" = always ] || log "warning: AETHER_BROKER_SYNC must be always, second or off, not '$mode'; using always"
	sync_each_write
	;;
esac

# As many open files as the engine allows, up to 65536.
ulimit -n 65536 2>/dev/null || ulimit -n hard
exec rabbitmq-server
