#!/bin/sh
# The service setup of docker-compose.yml. It completes deploy/secrets, and copies each secret into
# the volumes of the services that need it. It runs in the repository's root:
#   scripts/compose-setup.sh DIRECTORY-OF-THE-VOLUMES
set -eu
volumes=$1 secrets=deploy/secrets

# A second clone uses the first one's data, so it needs the same secrets.
if ! [ -e "$secrets" ]; then
	mkdir -m 700 "$secrets"
	for file in "$volumes"/gateway/*; do
		[ ! -s "$file" ] || cp "$file" "$secrets/"
	done
fi
for file in "$secrets"/*; do
	# Some engines create a directory in place of a missing file that an earlier version has mounted.
	[ ! -d "$file" ] || rmdir "$file" 2>/dev/null || true
done
sh scripts/secrets.sh "$secrets"
# The checkout's owner creates tokens with the signing key. Some shared folders have no owners or modes.
find "$secrets" -user 0 -exec chown -h "$(stat -c %u:%g deploy)" {} + || true
# HAProxy, RabbitMQ and the gateways read these files as their own users, whatever the checkout's umask was.
chmod a+rX deploy/haproxy.cfg deploy/rabbitmq/* deploy/gateway deploy/gateway/gateway.yaml || true

# share VOLUME FILE... replaces each file at once, because a running service may read it.
share() {
	to=$volumes/$1
	shift
	for name; do
		install -D -m 444 "$secrets/$name" "$to/.new"
		mv -f "$to/.new" "$to/$name"
	done
}
share gateway signing.hs256 postgres_password rabbitmq_password redis_password
share postgres postgres_password
share rabbitmq rabbitmq_user.conf
share redis redis.conf redis_password
share demo signing.hs256
# This service does not run again after a reboot, and a power failure would leave the new files empty.
sync -f "$secrets" "$volumes"/* || echo "warning: the secrets could not be synced to disk" >&2
