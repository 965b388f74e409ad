# The settings that this application needs on every gateway.

# A user reaches only her own agent, and no worker.
auth.user_agents: ["ag::*::account::{user}"]
# The origin of the page.
http.cors.origins: ["http://127.0.0.1:8000"]
# A user does not see the text of an unexpected error, which could quote a secret.
tasks.hide_errors: true
# Customers take turns in a pool, so that one customer's many tasks do not delay the others.
tasks.fair_queues: true
# Workspaces share no stored keys.
workspaces.isolate: true
# An accepted order still starts after the customer's token has expired.
workspaces.member_grace: 1d
