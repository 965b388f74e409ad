//go:build integration

package conformance

import (
	"fmt"
	"maps"
	"os"
	"reflect"
	"runtime"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
)

// scenario is a row of the table in test/conformance/README.md. One SDK plays all roles that it tests.
type scenario struct {
	run   func(*world)
	shows string
	// lacking are the SDKs without the API that the scenario needs.
	lacking []string
	// inOwnSuite names the tests that show it instead of a driver, by SDK.
	inOwnSuite map[string]ownTest
	// own gives each run a single gateway of its own, with these settings.
	own      bool
	settings []string
	// scaled runs it on two gateways with the settings of scaledDown.
	scaled bool
	// long runs it only at full size, because it waits for a retention in real time.
	long bool
}

// ownTest is a test in an SDK's own suite.
type ownTest struct{ file, name string }

func inPython(module, name string) map[string]ownTest {
	return map[string]ownTest{python: {"sdk/python/tests/test_" + module + ".py", "test_" + name}}
}

func inGo(file, name string) map[string]ownTest {
	return map[string]ownTest{golang: {"client/" + file + "_test.go", name}}
}

// inEachSuite is for a scenario that needs a scripted gateway, a virtual clock or the environment of its own process.
// Each file is a module's name, as for [inGo] and [inPython].
func inEachSuite(goTest, pythonTest, typescriptTest ownTest) map[string]ownTest {
	tests := map[string]ownTest{typescript: {"web/sdk/test/" + typescriptTest.file + ".test.ts", typescriptTest.name}}
	maps.Copy(tests, inGo(goTest.file, goTest.name))
	maps.Copy(tests, inPython(pythonTest.file, pythonTest.name))
	return tests
}

// The limits of scaledDown.
const (
	openCalls = 100
	retention = time.Minute
)

// scaledDown are the settings for scenarios that would otherwise take days or 100,000 calls. The
// retention is only that of conversations, so that the other calls of a slow scenario neither fail nor expire.
var scaledDown = []string{
	"AETHER_TASKS_GRACE_WINDOW=1s", fmt.Sprint("AETHER_CONVERSATIONS_RETENTION=", retention), fmt.Sprint("AETHER_TASKS_MAX_OPEN=", openCalls),
}

var scenarios = []scenario{
	{run: messageFields, shows: "Messages with subjects, metadata and ids; the backlog of an offline receiver"},
	{run: trackedSends, shows: "Tracked sends"},
	{run: filters, shows: "Broadcasts with subject filters"},
	{run: reconnects, shows: "Reconnects without loss, duplicates or reordering"},
	{run: failover, shows: "Failover to another gateway"},
	{run: restoredGateway, shows: "After a restore, finished and running messages run again, in order; a restart repeats none"},
	{run: restoredTask, shows: "After a restore, a task that had ended is open again"},
	{shows: "A gateway that names no history repeats no finished message", inOwnSuite: inEachSuite(
		ownTest{"conn_history", "TestOnlyAnotherHistoryRepeatsAFinishedMessage"},
		ownTest{"history", "only_another_history_repeats_a_finished_message"},
		ownTest{"history", "only another history repeats a finished message"},
	)},
	{run: proxyErrors, shows: "A proxy's errors at a reconnect are retried"},
	{run: rejectedReconnect, shows: "The gateway's rejection of a reconnect ends the client"},
	{run: tokenRenewal, shows: "Token renewal"},
	{run: throttling, shows: "Throttled sends wait and keep their order", own: true, settings: []string{"AETHER_RATE_MESSAGES=20"}},
	{run: resultsWaitForPosts, shows: "An ack, and the result of a task, a call or a step, wait for the handler's throttled posts", own: true, settings: []string{"AETHER_RATE_MESSAGES=20"}},
	{run: failedPosts, shows: "A post that fails makes its handler or step fail, and no other"},
	{shows: "The next handler does not wait for the posts of the last one", inOwnSuite: inEachSuite(
		ownTest{"message_posts", "TestAnAckWaitsForItsPostsButTheNextHandlerDoesNot"},
		ownTest{"posts", "an_ack_waits_for_its_posts_and_the_next_handler_does_not"},
		ownTest{"posts", "ack waits for its posts, and the next handler does not"},
	)},
	{shows: "A client with a handler waits for the log, unless it is a user's or has turned that off", inOwnSuite: inEachSuite(
		ownTest{"message_outage", "TestAClientWithAHandlerWaitsForTheLog"},
		ownTest{"posts", "a_client_with_a_handler_waits_for_the_log"},
		ownTest{"outage", "an agent with a handler of messages"},
	)},
	{run: usersRecoverBroadcasts, shows: "A user gets the broadcasts that she has missed during a reconnect"},
	{run: agentsRecoverBroadcasts, shows: "An agent gets the broadcasts that it has missed during a reconnect"},
	{run: creationOrder, shows: "Many or large tasks that are created without waiting keep their order", inOwnSuite: inGo("task_window", "TestCreationsStayInOrderBelowTheGatewaysBounds")},
	{run: throttledCreationOrder, shows: "Tasks keep that order when the gateway throttles them", own: true, settings: []string{"AETHER_RATE_MESSAGES=100"}, inOwnSuite: inGo("task_window", "TestCreationsAreRetriedInOrder")},
	{run: requestBehindABacklog, shows: "Request and reply, also in a handler with a full window"},
	{run: requestKey, shows: "A request that is repeated under its key gets the first reply of an agent with a state"},

	{run: concurrency, shows: "Concurrent handlers, ordered per sender or unordered"},
	{run: retries, shows: "Retries with a chosen delay; dead-letter notices"},
	{run: orderAcrossRetries, shows: "In order: no message overtakes one that fails, crashes its handler or is nacked; each failure is logged"},
	{run: orderAndFinalResults, shows: "In order: a drop, a dead letter and the twentieth failure end the tries; a replay arrives last; broadcasts get one try"},
	{run: orderReportsItsTries, shows: "In order: operators see the failed tries and the last error, and a dead letter counts the tries"},
	{run: orderAcrossABreak, shows: "In order: a try during a network break does not count, and replies to the handler still arrive"},
	{run: orderInAStoreOutage, shows: "In order: a try during an outage of the store does not count"},
	{run: orderAcrossProcesses, shows: "In order: a close does not wait for a backoff, the next process counts its own tries, and `retry.max_crashes` applies"},
	{run: orderAfterAFreeze, shows: "In order: a thawed process does not handle what its successor has finished"},
	{run: orderAcrossDeploys, shows: "In order: a backoff is running work for a launcher, and deploys during it begin no cooldown"},
	{run: orderIsRejected, shows: "In order: rejected for a pool's worker, with explicit acks, and with concurrent handlers"},
	{run: longJob, shows: "A long job survives connection cuts and loses no attempt"},
	{run: poisonMessage, shows: "Only the message that crashes its receiver is dead-lettered"},
	{run: gracefulClose, shows: "Graceful close waits for handlers"},
	{run: poolSharesJobs, shows: "Pool workers: no job waits behind a long one"},
	{run: poolKeepsItsJob, shows: "Pool workers keep a running job across cuts, and return the others on close"},
	{run: durablePool, shows: "A pool keeps the jobs that are sent while its only worker restarts; a job for a pool that has never had one fails"},
	{run: idsOfAJob, shows: "A message id with the key of the job in hand belongs to the pool, and no other id does"},
	{run: idsOfATask, shows: "So does one with the id of the pool's task in hand"},
	{run: unhandledWork, shows: "A pool's job or task that a worker does not know uses no attempt; a request and a worker's own work fail at once"},

	{run: taskAttempts, shows: "Tasks: create, claim, fail, retry and complete"},
	{run: cancellingAnEndedTask, shows: "Cancelling a task that has ended changes nothing, and returns its state"},
	{run: taskLimit, shows: "A limit on the tasks that a worker holds"},
	{run: tasksAcrossABreak, shows: "Task operations and notices survive a network break"},
	{run: handlersSeeRoles, shows: "The handlers of messages, calls and tasks see a user's roles"},
	{run: handlersContinueTraces, shows: "What a handler sends or creates continues its trace"},
	{run: gatewayRestart, shows: "A pool worker keeps its job, its task and its call while the gateway restarts", own: true},
	{run: takeover, shows: "A new process inherits the tasks of a crashed one, whose calls fail"},
	{run: handlerResults, shows: "Task handler: a return completes the task; an error, a panic or `fail` fails the attempt; the next one has the last report"},
	{run: exceptionsStayHidden, shows: "With `tasks.hide_errors`, no handler's exception reaches a user, but a chosen reason does", own: true, settings: hidingErrors},
	{run: handlerHiddenErrors, shows: "Task handler: `tasks.hide_errors` hides an error from a user, but not the reason of `fail`", own: true, settings: []string{"AETHER_TASKS_HIDE_ERRORS=true"}},
	{run: handlerOwnTasks, shows: "Task handler: the client's own tasks run within its limit, beside messages and calls"},
	{run: handlerCancelled, shows: "Task handler: a cancellation stops it, also after a network break"},
	{run: handlerPaused, shows: "Task handler: a pause stops it, and a resume runs it again once it has returned"},
	{run: handlerResultMeetsAPause, shows: "Task handler: a result that meets a pause is ignored"},
	{run: handlerTimedOut, shows: "Task handler: a report timeout stops it, and its late result does not end the next attempt"},
	{run: handlerInherits, shows: "Task handler: an inherited task fails if it was running, waits if it is paused, and otherwise runs"},
	{run: handlerDrains, shows: "Task handler: a closing client finishes its tasks across a gateway restart, and leaves new ones to its successor", own: true},
	{run: closingWorkerGetsNoTask, shows: "Task handler: a closing worker gets no task of its pool, also after a network break, and returns the unclaimed ones"},
	{run: closingClientKeepsItsTasks, shows: "A closing client without a task handler gets no further task, but keeps the unclaimed ones"},
	{run: ownTaskOutlivesItsProcess, shows: "Task handler: an own task launches its agent again after the process has closed"},
	{run: clampedCompletion, shows: "A handler's completion is clamped; any other report is forgiven only a rounding error"},
	{run: delayedTask, shows: "A task with a start time waits for it, also in its own creator, and can be cancelled"},
	{run: handlerCutOff, shows: "Task handler: the timeout of a close fails the attempt"},
	{run: handlerOfALaunch, shows: "Task handler: it runs the task that launched its process, which a close does not complete, but no mere launch"},
	{run: handlerAcrossABreak, shows: "Task handler: results survive a network break"},
	{run: namedAttempts, shows: "An operation that names an ended attempt does not affect the next one"},
	{run: claimedAttempt, shows: "A result that names no attempt is for the attempt that the client has claimed"},
	{run: keptReports, shows: "A task's newest report survives a network break"},
	{run: followedTask, shows: "Following a task, also across a network break"},
	{run: sharedKey, shows: "Another process's equal request gets the same task and its notices, even after the end"},
	{run: oneKeyOneTask, shows: "A key names one task of a pool, however it ends; another payload is rejected"},
	{run: automaticKeys, shows: "A message's redelivery and its replay create no second task, without a key"},
	{run: automaticKeysOfAJob, shows: "A job's next worker creates no second task, even if the first had another SDK"},
	{run: noAutomaticKeys, shows: "The handlers of a broadcast and of a task get no automatic keys"},
	{run: keysOfWork, shows: "A key that contains that of the work in hand permits another payload in a later run, but not in the same one"},
	{run: watchedTask, shows: "A task's watcher may get and follow it, but not list or cancel it"},
	{run: viewedTask, shows: "A task's viewer gets its reports, and may get, list and cancel it"},
	{run: notifiedCreator, shows: "A task's end waits as a message for its offline creator"},
	{run: taskResults, shows: "A handler's value is its task's result; one that is too large or no JSON completes the task with the cause"},
	{run: resultsByHand, shows: "Completing by hand takes a result, and a list has none"},
	{run: waitingForTasks, shows: "Waiting for many tasks, also across a network break"},
	{run: progress, shows: "Progress reports"},
	{run: privateReports, shows: "A handler's report reaches no user but the task's creator, and a client's report reaches all, also after a network break"},
	{run: keys, shows: "Key-value store"},
	{run: checkpoints, shows: "Checkpoints"},
	{run: orchestration, shows: "Orchestrators, which launch workers", lacking: []string{typescript}},
	{shows: "A launched worker tells its launcher which process to stop first", inOwnSuite: inEachSuite(
		ownTest{"conn_pidfile", "TestAWorkerTellsItsLauncherWhichProcessUsesTheTaskToken"},
		ownTest{"run", "a_stop_lets_the_subprocess_of_a_handler_behind_a_script_finish"},
		ownTest{"launch", "tells its launcher which process uses the task token"},
	)},
	{shows: "A program that names its identity reads the gateway's address and its token from the environment", inOwnSuite: inEachSuite(
		ownTest{"conn_environment", "TestAProgramThatNamesItsIdentityReadsTheEnvironment"},
		ownTest{"connect", "environment_supplies_address_and_api_key"},
		ownTest{"launch", "a program that names its identity reads the environment"},
	)},

	{run: callOutputs, shows: "Calls: streamed text, named outputs and data"},
	{run: callAttempts, shows: "Failed calls; a retry voids the earlier output"},
	{run: conversations, shows: "Conversations, history and idempotency keys, private to each user"},
	{run: callsToAPool, shows: "Calls to a pool, with a concurrency limit"},
	{run: closeFinishesCalls, shows: "Graceful close finishes running calls"},
	{run: closeAbandonsCalls, shows: "A close that times out fails the running calls at once"},
	{run: callRetryAfterAndDrop, shows: "A call's handler chooses the delay of a retry, or prevents it"},
	{run: crashingHandlers, shows: "A crashing handler fails only its own message or call"},
	{run: lingeringHandler, shows: "No call waits behind a cancelled handler that runs on"},
	{run: lingeringIsLoad, shows: "A pool counts such a handler as load"},
	{run: cursor, shows: "Attaching after a given event; a cursor beyond the end is an error"},
	{run: staleReplies, shows: "A reply answers only the question that its reader saw"},
	{run: repliesWithoutAQuestion, shows: "A reply whose reader saw no question answers only the first"},
	{run: replyAcrossABreak, shows: "A reply that is resent after a reconnect answers no later question"},
	{run: retryAtAQuestion, shows: "A retry of a call that was stopped at a question asks it again"},
	{run: retriedTurn, shows: "A retry keeps the output of the finished turns"},
	{run: deniedReply, shows: "A deny rule stops replies"},

	{run: stopCancelsTheTree, shows: "Cancelling a call stops its tree, but no detached child"},
	{run: callsKnowTheirParent, shows: "A handler's call has that handler's call as its parent, and its user"},
	{run: questionOfAChild, shows: "A child's question reaches the user, without repeated text"},
	{run: relayOfARetriedChild, shows: "Relayed output stays right when the child is retried; a failure names the child"},
	{run: poolCallsItself, shows: "A full pool whose calls call that pool does not deadlock"},
	{run: slotIsLentOnlyToDescendants, shows: "A waiting call lends its slot to a grandchild, and not to another call"},
	{run: drainingWorkerLendsItsSlot, shows: "A closing worker still runs the child that its call waits for"},
	{run: treesHoldEachOthersSlots, shows: "Resumable trees that hold each other's slots do not deadlock"},
	{run: deadlines, shows: "A call that is past its deadline never runs"},
	{run: resumeAfterACrash, shows: "A resumable call continues at the step in which its worker died"},
	{run: deployAndSleep, shows: "A deploy and a sleep repeat no step and no text"},
	{run: failedSteps, shows: "A new attempt runs only the failed step again"},
	{run: sendsSurviveCrashes, shows: "`call.send` delivers one message, with a crash before, during and after it", scaled: true},
	{run: reportsSurviveCrashes, shows: "`call.report` is shown once, with a crash before and after it"},
	{run: refusedSend, shows: "A replay repeats the refusal of `call.send`, with its code"},
	{run: loopOfEvents, shows: "`call.send` counts hops, so that a loop through a trigger ends", own: true, settings: loopSettings},
	{run: schedulesSurviveCrashes, shows: "`call.schedule`, `schedules` and `unschedule` take effect once, with a crash before and after each", scaled: true},
	{run: refusedSchedules, shows: "A replay repeats the refusal of a schedule, with its code; a schedule with `cron`"},
	{run: droppedRequest, shows: "A request outlasts a failed attempt, and ends at a drop"},
	{run: duplicateRequest, shows: "A request with a used message id fails at once"},
	{run: approvals, shows: "Questions with data, choices and approvers; the list of questions"},
	{run: callbacks, shows: "Callbacks: early, equal and late bodies, and time limits"},
	{run: callbackBesideOtherBranches, shows: "A callback beside a running step and beside an open question", inOwnSuite: inPython("input", "body_ends_a_race_with_another_branch")},
	{run: messagesToACall, shows: "Messages to a running call and to a child; the mark of an unread one"},
	{run: inputAcrossLanguages, shows: "Another SDK continues a call with callbacks and messages"},
	{run: whenBusy, shows: "A busy conversation queues, rejects or interrupts"},
	{run: stateAfterAWait, shows: "After a wait, a handler reads what other calls have written meanwhile"},
	{run: exclusiveCalls, shows: "An exclusive call keeps its conversation at a question"},
	{run: triggeredCalls, shows: "A trigger makes calls, and one of them reads the events behind it", own: true, settings: []string{joinTrigger}},
	{run: finishedHistory, shows: "A history without failed calls, whose roles alternate"},
	{run: conversationState, shows: "A conversation's state has no trace of failed or replaced calls"},
	{run: editOfAChangedConversation, shows: "An edit removes no call that its user has not seen"},
	{run: listedConversations, shows: "Listing, renaming and deleting conversations"},
	{run: conversationsExpireWhole, shows: "A conversation in use keeps its beginning (at full size)", scaled: true, long: true},
	{run: replicasShareKeys, shows: "A replica repeats no sub-call of one that was killed", scaled: true},
	{run: serviceReplicasShareCalls, shows: "The replicas of a service share calls and conversations, by end user"},
	{run: callersTakeTurns, shows: "One user's backlog does not delay another user's call"},
	{run: floodOfOneCaller, shows: "One user's flood blocks no other user, and one command cancels it", scaled: true},

	{run: equalQuestions, shows: "Equal questions of two branches keep their replies", inOwnSuite: inPython("journal", "equal_questions_of_two_branches_keep_their_replies")},
	{run: raceKeepsItsWinner, shows: "A race has the same winner in a replay", inOwnSuite: inPython("journal", "race_keeps_its_winner")},
	{run: timeoutStays, shows: "A child that timed out stays timed out", inOwnSuite: inPython("journal", "child_that_timed_out_stays_timed_out")},
	{run: rejectedChild, shows: "A rejected child stays rejected", inOwnSuite: inPython("journal", "rejected_child_stays_rejected")},
	{run: changedGreeting, shows: "Changed output is repaired, and a question without a key is asked again", inOwnSuite: inPython("journal_deploys", "deploy_that_changes_the_greeting_repairs_the_text")},
	{run: handledFailure, shows: "No attempt repeats a step whose fallback has run", inOwnSuite: inPython("journal", "handled_failure_is_final")},
	{run: replyBeforeAFailure, shows: "A new attempt gets a reply that a failure has overtaken", inOwnSuite: map[string]ownTest{
		python:     {"sdk/python/tests/test_journal_retries.py", "test_new_attempt_gets_a_reply_that_a_failure_has_overtaken"},
		typescript: {"web/sdk/test/journal.test.ts", "gives a new attempt the reply that a failure has overtaken"},
	}},
	{run: typedResult, shows: "A step's result has its type in each run", inOwnSuite: inPython("step_options", "typed_results_are_alike_in_each_run")},
	{run: unstorableResult, shows: "No attempt repeats a step whose result cannot be stored", inOwnSuite: inPython("step_options", "result_that_cannot_be_stored_is_not_tried_again")},
	{run: stepRetryAfter, shows: "A step that asks for a later try costs no attempt", inOwnSuite: inPython("step_options", "retry_after_repeats_a_step_ten_times_without_an_attempt")},
	{run: varyingSleeps, shows: "Random, negative and month-long sleeps each happen once", inOwnSuite: inPython("journal", "each_sleep_is_fixed_by_its_first_run")},
	{run: concurrentSleeps, shows: "Branches sleep at the same time", inOwnSuite: inPython("journal", "branches_sleep_together")},
	{run: stateOfAFailedStep, shows: "A failed step leaves no trace in the state", inOwnSuite: inPython("journal_storage", "state_of_a_step_is_stored_with_its_result_or_not_at_all")},
	{run: sharedStateKey, shows: "In an open call of version 0, a repeated step does not repeat a change of the state that another branch has built on", inOwnSuite: inPython("journal_state", "change_that_another_branch_has_built_on_happens_once")},
	{run: crashBeforeASharedChange, shows: "The same holds after a crash between that branch's read and its change", inOwnSuite: inPython("journal_state", "crash_between_the_handlers_read_and_its_change")},
	{run: workBesideAQuestion, shows: "Other branches go on beside a question that gets no reply", inOwnSuite: inPython("journal_state", "work_goes_on_beside_a_question_without_a_reply")},
	{run: rewordedChild, shows: "A child with a key survives a new wording", inOwnSuite: inPython("journal_deploys", "child_with_a_key_survives_a_new_wording")},
	{run: oneCallInThreeSDKs, shows: "A call moves through all three SDKs, with the same step keys and no repeated question"},
	{run: rejectedQuestion, shows: "A handler can catch the rejection of its question", inOwnSuite: inPython("questions", "rejected_and_expired_questions_raise_in_the_handler")},
	{run: failureType, shows: "A step's failure has the same type and text in each run", inOwnSuite: inPython("step_options", "failure_has_its_type_and_a_cause_in_each_run")},
	{run: largeState, shows: "The state takes values beyond the payload limit", own: true, settings: []string{"AETHER_FILES_MAX_SIZE=16MB"}, inOwnSuite: inPython("journal_storage", "state_takes_values_beyond_a_frame")},
	{shows: "Replays read only what is new", inOwnSuite: map[string]ownTest{
		golang:     {"test/sim/handlers/operations_test.go", "TestReplaysReadOnlyWhatIsNew"},
		python:     {"sdk/python/tests/test_journal_storage.py", "test_replays_read_only_what_is_new"},
		typescript: {"web/sdk/test/journal.test.ts", "reads no result again on the worker that has stored it"},
	}},

	{run: renamedStep, shows: "With only `resumable`, a renamed step holds the call and pays nothing twice; the rollback ends the call"},
	{run: typoInTheFirstLine, shows: "An error in a replay holds the call, and starts no clean-up"},
	{run: refundedOrderNeverShips, shows: "A retry does not go on without a compensation that has run"},
	{run: oldAndNewReplicas, shows: "During a rollout, each of 80 calls finds the code that fits"},
	{run: resultGetsARequiredField, shows: "A result that no longer fits its type holds the call"},
	{run: harmlessDeploy, shows: "Other text and another order of steps need nothing"},
	{run: operatorContinuesANewerCall, shows: "A call of a newer version is held until an operator continues it"},
	{run: typoAfterTheApproval, shows: "An error after a wait holds the call, and the rollback ends it"},
	{run: failedStepWaitsForARetry, shows: "A step's failure holds a child until an operator retries it, and the root's caller sees that"},
	{run: errorAfterAnApprovedTool, shows: "An error after an approved tool of a child holds the call, but one after a denial fails it"},
	{run: errorsThatStillFail, shows: "Drop, an expiry, a child's failure, a final failure and an error before any wait still fail the call"},
	{run: endOfAnErrorHold, shows: "Stop, an operator and a handler without the option end such a hold, and start the clean-ups"},
	{run: threeVersionsInOnePool, shows: "Three versions serve one pool, and each call stays on its own without a hold"},
	{run: versionWithoutAHandler, shows: "A call is held if no connected handler takes its version, and queued if none is connected"},
	{run: deletedChatKeepsItsCleanup, shows: "The clean-up of a deleted conversation runs, also after Stop"},
	{run: continueOnlyDropped, shows: "`calls continue` warns of an added step or child, and `--only-dropped` leaves that call held"},
	{run: repeatedPolls, shows: "A repeated poll of a step adds no event"},
	{run: reportNamesTheKeys, shows: "A hold's report has the keys of sleeps and questions"},
	{run: waitForAMessage, shows: "A wait for a message frees the worker"},

	{run: badArguments, shows: "Invalid or oversized arguments get typed errors, and the session survives"},
	{run: badOutput, shows: "Split characters are joined; invalid or oversized output gets typed errors"},
	{run: lateOutput, shows: "Output for a call that the worker has lost gets a typed error"},
	{run: fullWorkspace, shows: "A full workspace gets typed errors, and its calls end", own: true, settings: []string{"AETHER_LIMITS_STORED_BYTES_PER_WORKSPACE=1MB"}},
	{run: callsWaitForRoom, shows: "A call waits for room in a full workspace, and repeats no step", own: true, settings: []string{"AETHER_LIMITS_STORED_BYTES_PER_WORKSPACE=2MB"}},
}

func (s scenario) name() string {
	name := runtime.FuncForPC(reflect.ValueOf(s.run).Pointer()).Name()
	return name[strings.LastIndex(name, ".")+1:]
}

// Select a scenario with -run TestConformance/cluster/NAME/SDK, or scaled in place of cluster.
func TestConformance(t *testing.T) {
	t.Parallel()
	testservices.NeedServers(t)
	drivers := map[string]*driver{}
	for sdk, program := range buildDrivers(t) {
		drivers[sdk] = program.start(t)
	}
	var beside sync.WaitGroup
	defer beside.Wait()
	beside.Go(func() {
		t.Run("scaled", func(t *testing.T) { runScenarios(t, startCluster(t, scaledDown...), drivers, true) })
	})
	cluster := startCluster(t)
	t.Run("cluster", func(t *testing.T) { runScenarios(t, cluster, drivers, false) })
	if testtier.Long() {
		t.Run("dev", func(t *testing.T) { runScenarios(t, startDev(t), drivers, false) })
	}
	t.Run("directory", func(t *testing.T) { runOnOneServer(t, startOnDirectory, drivers) })
	t.Run("postgres", func(t *testing.T) { runOnOneServer(t, startOnPostgres, drivers) })
	t.Run("backlog", func(t *testing.T) { backlogDelaysNoOtherUser(t, cluster, drivers) })
	for _, languages := range [][3]string{{python, typescript, golang}, {typescript, golang, python}, {golang, python, typescript}}[:testtier.Size(1, 3)] {
		t.Run("kill "+strings.Join(languages[:], " "), func(t *testing.T) { treeSurvivesKills(t, startCluster(t), drivers, languages) })
	}
	t.Run("pairs", func(t *testing.T) { runPairs(t, cluster, drivers) })
}

// runOnOneServer runs all that needs no second gateway. The short form has only the tree, which uses the most features.
func runOnOneServer(t *testing.T, start starter, drivers map[string]*driver) {
	d, languages := start(t), [3]string{golang, golang, golang}
	if testtier.Long() {
		languages = [3]string{python, typescript, golang}
		t.Run("scenarios", func(t *testing.T) { runScenarios(t, d, drivers, false) })
		t.Run("scaled", func(t *testing.T) { runScenarios(t, start(t, scaledDown...), drivers, true) })
		t.Run("backlog", func(t *testing.T) { backlogDelaysNoOtherUser(t, d, drivers) })
	}
	t.Run("kill", func(t *testing.T) { treeSurvivesKills(t, d, drivers, languages) })
}

func runScenarios(t *testing.T, shared *deployment, drivers map[string]*driver, scaled bool) {
	for _, s := range scenarios {
		if s.scaled != scaled || s.run == nil || s.long && !testtier.Long() {
			continue
		}
		t.Run(s.name(), func(t *testing.T) {
			t.Parallel()
			for _, sdk := range sdks {
				if _, elsewhere := s.inOwnSuite[sdk]; !elsewhere && !slices.Contains(s.lacking, sdk) {
					t.Run(sdk, func(t *testing.T) {
						t.Parallel()
						d := shared
						if s.own {
							d = shared.single(t, s.settings...)
						}
						s.run(newWorld(t, d, drivers, sdk))
					})
				}
			}
		})
	}
}

func TestOwnSuitesHaveTheirScenarios(t *testing.T) {
	t.Parallel()
	for _, s := range scenarios {
		for _, test := range s.inOwnSuite {
			source, err := os.ReadFile("../../" + test.file)
			must(t, err)
			if !strings.Contains(string(source), test.name) {
				t.Errorf("%s lacks %q, which shows: %s", test.file, test.name, s.shows)
			}
		}
	}
}

func TestDocsListTheScenariosOfEachSDK(t *testing.T) {
	t.Parallel()
	var table strings.Builder
	table.WriteString("\n| scenario | Go | Python | TypeScript |\n| --- | --- | --- | --- |\n")
	for _, s := range scenarios {
		table.WriteString("| " + s.shows + " |")
		for _, sdk := range sdks {
			if slices.Contains(s.lacking, sdk) {
				table.WriteString(" no |")
			} else {
				table.WriteString(" yes |")
			}
		}
		table.WriteString("\n")
	}
	page, err := os.ReadFile("README.md")
	must(t, err)
	if !strings.Contains(string(page), table.String()+"\n") {
		t.Errorf("test/conformance/README.md must have this table:\n%s", &table)
	}
}
