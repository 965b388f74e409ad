# The configuration file of the Compose stack's gateways, which see this directory as /etc/aether.
# docs/reference/configuration.md lists the keys. For example:
#
#   log.level: debug
#
# The environment overrides this file. So set http.public_url and the keys of deploy/compose/*.env in .env instead.
# Every user of this machine can read this file. Put a secret into .env, and write "${NAME}" here.
