package conformance

// Invalid stands for invalid Unicode in the text of a command, which JSON cannot carry. A
// driver replaces it with the byte 0xff or a lone surrogate.
const Invalid = "\uFFFD"

// Frame is a command (it has Op and ID), the result of a command (ID), or an event (Event).
// A missing field has its zero value.
type Frame struct {
	Op     string `json:"op,omitempty"`
	ID     int    `json:"id,omitempty"`
	Event  string `json:"event,omitempty"`
	Client string `json:"client,omitempty"`
	// Handle names a run of a handler or token source.
	Handle int `json:"handle,omitempty"`
	// Code is that of the SDK's typed error. Any other error has the code "untyped".
	Code string `json:"code,omitempty"`
	// Reason is the message of the error, or why a task or message failed.
	Reason string `json:"reason,omitempty"`

	// The options of "connect". Addrs are gRPC addresses, and URLs those of gRPC-Web. The
	// identities ag::workspace::implementation and sv::implementation are replicas.
	Identity    string   `json:"identity,omitempty"`
	Workspace   string   `json:"workspace,omitempty"`
	Addrs       []string `json:"addrs,omitempty"`
	URLs        []string `json:"urls,omitempty"`
	Token       string   `json:"token,omitempty"`
	TaskToken   string   `json:"taskToken,omitempty"`
	TokenSource bool     `json:"tokenSource,omitempty"`
	Durable     bool     `json:"durable,omitempty"`
	Concurrency int      `json:"concurrency,omitempty"`
	Unordered   bool     `json:"unordered,omitempty"`
	MaxTasks    int      `json:"maxTasks,omitempty"`
	InOrder     bool     `json:"inOrder,omitempty"`
	// ExplicitAcks is only for the options that "connect" must reject.
	ExplicitAcks bool `json:"explicitAcks,omitempty"`
	// Roles are those of the client's token or, in an event, those that a handler sees.
	Roles []string `json:"roles,omitempty"`

	// A handler that gets the Text "relay:OP,REST" only passes "relay:REST" to its own address. OP is send, createTask or call.
	// One that gets "tasks:LIST" performs each frame of that JSON list as "createTask". It first replaces {work} with the key of
	// its message, or the id of its task or call, and {clock} with a text of this run. It emits "created" (Handle, and the ids
	// or error codes as Texts), and waits for "finish". A call's handler repeats that in a step with two tries, with the step's key.
	To       string            `json:"to,omitempty"`
	Source   string            `json:"source,omitempty"`
	Text     string            `json:"text,omitempty"`
	Texts    []string          `json:"texts,omitempty"`
	Subject  string            `json:"subject,omitempty"`
	Metadata map[string]string `json:"metadata,omitempty"`
	// Repeat is how often a driver repeats Text, which saves encoding megabytes.
	Repeat int `json:"repeat,omitempty"`
	// Key is a message id, an idempotency key, or the key of a request, a value or a checkpoint. With the Kind
	// "emptyKey", "request" passes an empty one. The message id of "request" is Name.
	Key         string `json:"key,omitempty"`
	Track       bool   `json:"track,omitempty"`
	Duplicate   bool   `json:"duplicate,omitempty"`
	NoConsumers bool   `json:"noConsumers,omitempty"`
	// Outcome is that of a receipt. In "finish" it is empty, "fail", "drop", "ask", "panic" or "exit".
	// It can also be "deadLetter", "unhandled", or "wrappedDrop" for a drop with a text that the handler has not chosen.
	Outcome string `json:"outcome,omitempty"`
	DelayMs int    `json:"delayMs,omitempty"`
	// Attempt is the number of an attempt or, in a command, the maximum.
	Attempt int `json:"attempt,omitempty"`

	Task       string  `json:"task,omitempty"`
	Pool       string  `json:"pool,omitempty"`
	Status     string  `json:"status,omitempty"`
	Completion float64 `json:"completion,omitempty"`

	// TaskHandler is an option of "connect". The handler emits "task" (Handle, Task, the type as Kind, Workspace, the
	// payload as Text, Metadata, the creator as Source, Attempt, LastReport), and waits for "finish" as the handler
	// of a call does. With its Handle, "report" and "failTask" are the run's methods. Without one, they and
	// "completeTask" name Attempt, if it is set. "close" waits for at most DelayMs, if that is set.
	TaskHandler bool `json:"taskHandler,omitempty"`
	// LastReport is a report's summary. It is also the whole result of "lastReport", which gets a task.
	LastReport string `json:"lastReport,omitempty"`
	// The next five are options of "createTask", as is Kind, the type. All but the timeout are in a task's result too.
	StartAtMs       int64    `json:"startAtMs,omitempty"`
	ReportTimeoutMs int      `json:"reportTimeoutMs,omitempty"`
	Viewer          string   `json:"viewer,omitempty"`
	Notify          bool     `json:"notify,omitempty"`
	Watchers        []string `json:"watchers,omitempty"`
	// IncludeViewed is an option of "listTasks", which returns the ids as Texts. After "followTask", the client
	// emits "changed" (Task, and either Status or a report's summary as Text).
	IncludeViewed bool `json:"includeViewed,omitempty"`

	// The handler of a task of the type "echo" returns its payload's JSON, and that of "noJSON" a value that is none.
	// "completeTask" takes a result as the JSON in Text. "waitTask" (Task), "waitTasks" (Texts) and "listResults" return
	// Texts: each task's status, a space, and its result as JSON or the code of the error in its place.

	// With To, "finish" makes the handler post each of Texts to that address before it returns. "createTasks" creates Number
	// tasks for Pool without waiting for a response, and returns their ids as Texts.

	// Old is the expected value of "swap". Applied reports that a conditional write took
	// effect, or that a checkpoint exists.
	Old     string `json:"old,omitempty"`
	Applied bool   `json:"applied,omitempty"`
	// Number is a counter, its change, or the seq of a call's event: the last that "read" takes, or
	// the question that "answer" names.
	Number int64 `json:"number,omitempty"`

	Context string `json:"context,omitempty"`
	Resumed bool   `json:"resumed,omitempty"`
	Kind    string `json:"kind,omitempty"`
	Name    string `json:"name,omitempty"`
	Data    string `json:"data,omitempty"`
	// Units makes "write" pass the first Units code units of Text, one per write.
	Units int `json:"units,omitempty"`

	// Resumable, Messages and WhenBusy are options of "serve". WhenBusy and the next four are options of "call".
	// EndUser also applies to "attach", "questions" and the commands about conversations.
	Resumable  bool   `json:"resumable,omitempty"`
	Messages   bool   `json:"messages,omitempty"`
	WhenBusy   string `json:"whenBusy,omitempty"`
	Replaces   string `json:"replaces,omitempty"`
	LastSeen   string `json:"lastSeen,omitempty"`
	DeadlineMs int    `json:"deadlineMs,omitempty"`
	EndUser    string `json:"endUser,omitempty"`
	// Finished makes "history" leave out the calls that did not complete.
	Finished bool `json:"finished,omitempty"`
	// QueueReason is in the result of "getTask".
	QueueReason string `json:"queueReason,omitempty"`
	// Held is in that result too, and in the event "output".
	Held bool `json:"held,omitempty"`
	// Oldest and OnError are options of a resumable "serve". Number is its version, and Script replaces each request.
	Oldest  int64  `json:"oldest,omitempty"`
	OnError string `json:"onError,omitempty"`
	// VersionZero makes such a handler begin calls of version 0, which no public option does. Python's driver lacks it.
	VersionZero bool `json:"versionZero,omitempty"`

	// Scripted makes the handler of "serve" run each request as a script, which is a JSON list of
	// frames. The handler emits the event "run" (Task, Attempt, Parent, User, EndUser), and then
	// performs each frame's Op. An error ends it.
	//
	//	write     writes Text.
	//	hold      emits "hold" (Handle, Task, Text), and waits for "finish" as the handler of a message does.
	//	step      runs the step Name, which emits "effect" (Task, Name, the step key as Key), performs
	//	          Script and returns Text. The handler writes the result.
	//	ask       asks Text with the JSON in Data, the choices in Texts, and Approvers. It writes the reply.
	//	sleep     sleeps for DelayMs.
	//	call      calls To with Text and the options of the command "call". It writes the child's text.
	//	          Kind is empty for a child, "relay" for a relayed child whose text is read but not
	//	          written, "detached" for a detached child that is not read, and "plain" for the client's call.
	//	          It first sends each of Texts to the child.
	//	send      sends Text to To with Key and Subject. It writes the code of a refusal. The event "message" of a
	//	          message with the subject "keyed" has its message.key as Name.
	//	report    reports Completion and Text.
	//	remember  appends Text to the value of Key in the call's state, and writes the new value.
	//	receive   emits "callback" (the URL of the callback Name as Text), and writes its next body. If DelayMs
	//	          is set, it writes "expired" after that time instead. Kind "repeats" keeps equal bodies.
	//	messages  writes the new messages in brackets, with commas between them. Kind "wait" waits for one.
	//
	// The scenarios of schedules add these, which write the code of a refusal:
	//
	//	schedule    sets the schedule Name with Text, for StartAtMs or for the cron expression Kind in the zone Subject. It
	//	            writes "(text next cron timezone context)", with the next time in Unix ms.
	//	schedules   writes each pending schedule in that form, all in brackets.
	//	unschedule  removes the schedule Name, and writes "true" or "false".
	//
	// The scenarios of deploys add:
	//
	//	raise       raises an ordinary error with Text.
	//	compensate  performs Script. After the error of a "raise" or a step it performs Next, and raises that error again.
	//	cleanUp     is "compensate" for any error, such as a drop.
	//	version     writes the call's version.
	//	ask         has Key, and expires after DelayMs.
	//	sleep       has Key.
	//	limit       performs Script under a stored time limit of DelayMs.
	//	call        with Kind "afterEnd" orders a clean-up.
	//	step        with Kind "record" returns a typed object whose field "text" has Text. The type of "widerRecord"
	//	            also requires the field "currency". The handler writes the text.
	//
	// The scenarios of the journal need the following too. Python has them in its own suite, so its driver
	// does not. The Text of "serve", if any, replaces {version} in each request.
	//
	//	block     performs Script.
	//	lock      performs Script under a lock that the branches of this run share.
	//	all       performs the actions of Script concurrently.
	//	first     races the actions of Script, performs Next, and writes the winner's Name.
	//	try       performs Script. After an error it emits "caught" (Reason, a step's type of error as Kind),
	//	          performs Next, and writes the error's code and a space, unless Kind is "quiet".
	//	fill      puts Number bytes under Key; measure writes the size of that value.
	//	step      with Kind "unstorable" returns what JSON cannot encode. With "date" it returns Text as the
	//	          language's date, and the handler writes the year.
	//	remember  performs Script between its read and its change.
	//	ask       performs Next if the reply is "yes".
	//	sleep     with Kind "random" sleeps for a random part of DelayMs.
	//	call      reads the child under a stored time limit of DelayMs, if that is set.
	Scripted  bool     `json:"scripted,omitempty"`
	Script    []Frame  `json:"script,omitempty"`
	Next      []Frame  `json:"next,omitempty"`
	Approvers []string `json:"approvers,omitempty"`
	Parent    string   `json:"parent,omitempty"`
	User      string   `json:"user,omitempty"`
}
