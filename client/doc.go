// Package client is the Go SDK of the gateway. A [Client] is one connection that acts
// as an agent, a task, a user or another principal. It sends messages with a receipt
// for each, and receives messages at least once.
//
//	c, err := client.Connect(ctx, client.Options{
//		Addr:     "127.0.0.1:50051",
//		Token:    os.Getenv("AETHER_TOKEN"),
//		Identity: client.Agent("demo", "echo", "1"),
//		Handler: func(ctx context.Context, m *client.Message) error {
//			_, err := m.Reply(ctx, m.Payload)
//			return err
//		},
//	})
//
// # Sending
//
// [Client.Send] returns when the gateway has stored or rejected the message.
// [Client.SendAsync] does not wait, so many sends can be in flight at once.
// [Client.Post] returns no receipt. Messages that one goroutine sends to one address
// are stored in the order of the calls.
//
// Each message has an id, which the client generates unless [WithMessageID] sets one.
// If the connection breaks, the client reconnects and retries the unconfirmed sends,
// in order and with the same ids. The gateway deduplicates the last 4,096 ids per
// sender and address for up to ten minutes, also after a failover or a gateway
// restart. A send fails when its context ends; [NotStored] and [SafeToRetry] classify
// the error.
//
// # Receiving
//
// Set a Handler, call [Client.Receive], or range over [Client.Messages]. The client
// acknowledges a direct message after its handler returns nil. If the handler returns
// an error or panics, the gateway redelivers the message with exponential backoff, by
// default 20 times in about six minutes, and then dead-letters it. [RetryAfter] sets
// the delay, and [DeadLetter] or [Drop] prevents a retry. With Receive, Messages or
// [Options.ExplicitAcks], call [Message.Ack] or [Message.Nack] yourself. Later messages
// overtake a failed one, unless you set [Options.InOrder].
//
// Delivery is at least once. The client recognises a duplicate, for example after a
// lost connection, by its source, address and id, and acknowledges it without calling
// the handler; see [Options.DedupeWindow].
//
// # Tasks
//
// [Client.CreateTask] stores background work, which [Options.TaskHandler] runs. The handler shows its
// progress with [TaskRun.Report]. At SIGTERM, [Run] lets the running handlers finish.
//
// # Calls
//
// [Client.Call] asks an agent, which answers in the handler of [Client.Serve]. The gateway
// streams and stores the answer; [Client.Attach] reads it again from any process.
//
// A handler calls other agents with [Call.Call]. With [ServeResumable] it survives crashes and
// deploys: [RunStep] stores results, and [Call.Ask] and [Call.Sleep] wait without a worker. [First], [All]
// and [Call.Timeout] are races, branches and time limits that a replay repeats.
//
// # Staying connected
//
// The client detects an unresponsive gateway and reconnects with exponential backoff
// and jitter. It stops at [Client.Close] or on a permanent failure; [Client.Done] is
// then closed, and [Client.Err] returns the failure. A gateway that is older than 1.0.0
// is such a failure, with [CodeNotImplemented].
//
// The package does not parse addresses (the gateway does).
// It does not send a credential unencrypted to a remote host unless
// [Options.AllowPlaintext] is set.
package client

// A file's prefix names its subject:
//
//	conn_     the session with a gateway: handshake, frames, requests and reconnects
//	message_  sending, receiving and acknowledging messages
//	call_     making calls, and what callers and handlers share: answers, files and questions
//	worker_   serving calls: turns, output, steps, children and waits
//	task_     creating, following and running tasks, and their progress
//	service_  keys, checkpoints, grants and HTTP calls
