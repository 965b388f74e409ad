package app

const (
	UserAgentsKey = "auth.user_agents"

	AllAgentsOpenWarning = "a user's token reaches every agent of its workspace, also the internal ones"
	UserAgentsAdvice     = "list the agents for users in " + UserAgentsKey + ", such as [shop::assistant]"
)
