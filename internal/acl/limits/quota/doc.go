// Package quota enforces the storage quota of workspaces.
//
// The store counts its own bytes in the transaction of each write, and package usage counts the
// log's. A [Meter] adds them up and admits writes against the sum. [Meter.Guard] puts it in front of
// the store, so an entry point needs no check of its own. The router checks messages itself,
// because a send cannot wait for the store.
//
// # The reserve
//
// Accepted work may exceed the quota by a reserve, which the code calls [Headroom]. Each kind of write may fill the
// quota to its own level:
//
//	write                                                        level   beyond it
//	a route's copy, a trigger's call, a detached child           100%    waits
//	a task's progress report                                     102.5%  is dropped, but is a sign of life
//	a reply to a message                                         105%    fails
//	call.send, the messages about a task's end                   105%    waits
//	a call's steps, state, output, files, questions, children    110%    waits
//	checkpoints, callback bodies, follow-ups, replies to         110%    fails
//	questions, the output of a task that is not a call
package quota
