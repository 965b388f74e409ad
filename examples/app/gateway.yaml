# The settings that this application needs on every gateway.

# A user reaches only her own agent, and no worker.
auth.user_agents: ["*::account::{user}"]
# The origin of the page.
http.cors.origins: ["http://127.0.0.1:8000"]
