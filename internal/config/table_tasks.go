package config

import "time"

// taskKeys are the keys of tasks and calls.
var taskKeys = []Key{
	{
		Name: "tasks.start_deadline", Type: TypeDuration, Default: "60s", Min: int64(100 * time.Millisecond), Max: seconds(86_400),
		Doc:   "How long a launched worker may take to connect before the gateway retries the launch.",
		field: func(c *Config) any { return &c.Tasks.StartDeadline },
	},
	{
		Name: "tasks.start_attempts", Type: TypeInt, Default: "3", Min: 1, Max: 100,
		Doc:   "The number of attempts before an on-demand launch fails. A failed launch, or three launches in ten minutes that consume nothing, starts a ten-minute cooldown. During the cooldown the backlog triggers no launch, but a new message does.",
		field: func(c *Config) any { return &c.Tasks.StartAttempts },
	},
	{
		Name: "tasks.starts_per_sender", Type: TypeInt, Default: "1000", Min: 0, Max: 1_000_000,
		Doc: "Launches per minute that one sender's messages may trigger, across all gateways. Further launches are deferred. 0 is no limit. " +
			"Unless you set it, it covers a [hosted agent](../build/launch.md#hosts) only if a user wakes it. The same holds for the next two keys.",
		field: func(c *Config) any { return &c.Tasks.StartsPerSender },
	},
	{
		Name: "tasks.starts_per_workspace", Type: TypeInt, Default: "5000", Min: 0, Max: 1_000_000,
		Doc:   "Launches per minute in one workspace. 0 is no limit.",
		field: func(c *Config) any { return &c.Tasks.StartsPerWorkspace },
	},
	{
		Name: "tasks.starts_per_implementation", Type: TypeInt, Default: "5000", Min: 0, Max: 1_000_000,
		Doc:   "Launches per minute of one implementation in one workspace. 0 is no limit.",
		field: func(c *Config) any { return &c.Tasks.StartsPerImplementation },
	},
	{
		Name: "tasks.max_open", Type: TypeInt, Default: "100000", Min: 1, Max: 100_000_000,
		Doc: "Open tasks of one workspace. Beyond it, a caller can call while it has fewer queued or waiting calls than a hundredth of " +
			"this number, until the workspace has twice the number. The same holds for the tasks of a customer. A trigger without when_busy: join waits from half of it on, not counting the calls that wait for a timer or a person.",
		field: func(c *Config) any { return &c.Tasks.MaxOpen },
	},
	{
		Name: "tasks.retention", Type: TypeDuration, Default: "7d", Min: seconds(60), Max: int64(10 * 365 * day), Remembered: true,
		Doc:   "How long ended tasks are kept, and how long a task waits for a worker before it fails.",
		field: func(c *Config) any { return &c.Tasks.Retention },
	},
	{
		Name: "tasks.completed_retention", Type: TypeDuration, Default: auto, Min: seconds(60), Max: int64(10 * 365 * day), Auto: true, Remembered: true,
		Doc: "How long a completed task that is not a call is kept; its idempotency key stays for `tasks.retention`. `auto` is `tasks.retention`, which also takes precedence " +
			"if it is shorter. See [many tasks](../build/tasks.md#many-tasks).",
		field: func(c *Config) any { return &c.Tasks.CompletedRetention },
	},
	{
		Name: "tasks.max_age", Type: TypeDuration, Default: "90d", Min: seconds(60), Max: int64(10 * 365 * day), Remembered: true,
		Doc: "The longest time for which a [conversation](../build/conversations.md#retention) that is in use keeps a call after its end. " +
			"A longer `tasks.retention` or `conversations.retention` takes precedence.",
		field: func(c *Config) any { return &c.Tasks.MaxAge },
	},
	{
		Name: "tasks.max_tree_depth", Type: TypeInt, Default: "16", Min: 1, Max: 64,
		Doc:   "The most levels of children below the root of a [tree of calls](../build/trees.md#limits).",
		field: func(c *Config) any { return &c.Tasks.MaxTreeDepth },
	},
	{
		Name: "tasks.max_tree_calls", Type: TypeInt, Default: "1000", Min: 1, Max: 100_000,
		Doc:   "The most calls in one tree, including the root and the calls that have ended.",
		field: func(c *Config) any { return &c.Tasks.MaxTreeCalls },
	},
	{
		Name: "tasks.max_steps", Type: TypeInt, Default: "10000", Min: 1000, Max: 100_000,
		Doc:   "The most steps of a resumable call.",
		field: func(c *Config) any { return &c.Tasks.MaxSteps },
	},
	{
		Name: "tasks.fair_queues", Type: TypeBool, Default: "true",
		Doc: "Let customers take turns in the queue of a pool's tasks, so that one customer's backlog does not delay the others. A task's customer is its viewer, " +
			"or else its creator. If it is false, tasks queue by priority and then by age. Give all gateways the same value.",
		field: func(c *Config) any { return &c.Tasks.FairQueues },
	},
	{
		Name: "tasks.hide_errors", Type: TypeBool, Default: "true", DevDefault: "false",
		Doc: "When a handler fails the call of a user or an end user, or a task that a user created or views, store a generic text with its id as the reason, unless the handler chose " +
			"the text, as with `Drop`. Also replace a message handler's exception in a user's receipts and dead-letter notices. " +
			"An exception can quote a secret. Operators still read the cause.",
		field: func(c *Config) any { return &c.Tasks.HideErrors },
	},
	{
		Name: "tasks.grace_window", Type: TypeDuration, Default: "30s", Min: 0, Max: seconds(86_400),
		Doc: "How long a task's worker may be offline before the attempt fails. The gateway retries while attempts remain; it relaunches a " +
			"worker that was launched for a backlog even if that backlog is now empty. A worker launched for a task completes the task " +
			"immediately by disconnecting cleanly.",
		field: func(c *Config) any { return &c.Tasks.GraceWindow },
	},
	{
		Name: "conversations.retention", Type: TypeDuration, Default: auto, Min: seconds(60), Max: int64(10 * 365 * day), Auto: true, Forever: true, Remembered: true,
		Doc: "How long a [conversation](../build/conversations.md#retention) is kept after its last call has ended. `auto` keeps those of users and end users " +
			"forever, and those of triggers, agents and services for `tasks.retention`.",
		field: func(c *Config) any { return &c.Conversations.Retention },
	},
	{
		Name: "search.enabled", Type: TypeBool, Default: "false", DevDefault: "true",
		Doc:   "Keep a full-text index of the requests, questions, answers and metadata of root calls, also of those that are already stored. Set it on every gateway.",
		field: func(c *Config) any { return &c.Search.Enabled },
	},
}
