package store

import (
	"encoding/json"
	"strings"
	"testing"
)

// These texts have every member that release 1.0.0 stores, in its order.
const (
	releasedSpec = `{"budget":{"root":"r","caller":"c","implementation":"i","target":"t","cleanup":true},"made_for":"us::ann::",` +
		`"user_roles":{"user":"ann","names":["staff"]},"credential":{"kind":"user"},"metadata":{"a":"\u003c","b":"ü"},"overrides":{"k":"v"},` +
		`"retry":{"backoff":1,"initial_ms":2,"max_ms":3,"jitter":0.5,"schedule_ms":[4],"codes":[5],"honor":true},"done":{"name":"n","on":[3]},` +
		`"notify":true,"viewer":"ann","watchers":["bob"],"by_replica":true,"shared_key":"k","bridge_workspaces":["w"],"token_for":"t","read_at":0,` +
		`"separate_launch":true,"start_at_ms":6,"outlives":{"launch":"l","attempt":1},"report_timeout_ms":7,"media_type":"text/plain","files":"[]",` +
		`"history_bytes":8,"replaces":"c","trigger":{"name":"n","source":"s","subject":"u","id":"e","at_ms":9,"joins":true},"hops":1,"for":"f",` +
		`"suspicion":{"losses":2,"task":"t"},"ancestors":["p"],"after_end":true,"seed":"s","depth":1,"user":"ann","end_user":"e","traceparent":"p",` +
		`"deadline_ms":10}`
	releasedWait = `{"reason":1,"expected":"e","input_match":{"k":"v"},"authority_id":"a","depends_on":["b","a"],"any":true,"timeout_at":1,"wake_ms":2,` +
		`"checkpoint":"c","session":"s","wakers":["w"],"escalation":"e","timeout":3,"key":"held",` +
		`"question":{"media_type":"a/b","data":"ZA==","choices":["yes"],"approvers":["ann"],"decisions":{"edit":"yes"}},` +
		`"child":{"id":"c","question":4,"token":"t","asker":"a"},"token":"t","unseen":true,"ordered":true,"showing":"s","callbacks":{"":1},` +
		`"parked":true,"asked_by":"w","not_root_caller":true,"named":["bob"],"reassignments":1}`
)

func TestSpecAndWaitKeepTheirStoredForm(t *testing.T) {
	t.Parallel()
	for spec, wait := range map[string]string{releasedSpec: releasedWait, "{}": ""} {
		task := Task{Spec: DecodeSpec(spec), Wait: DecodeWait(wait).Clone()}
		if task.Unreadable() || task.Spec.Encode() != spec || task.Wait.Encode() != wait {
			t.Errorf("the task has the spec %s and the wait %s", task.Spec.Encode(), task.Wait.Encode())
		}
	}
}

func TestGatewaysSendSpecAndWaitAsStrings(t *testing.T) {
	t.Parallel()
	message, err := json.Marshal(Task{Spec: DecodeSpec(releasedSpec), Wait: DecodeWait(releasedWait)})
	if err != nil {
		t.Fatal(err)
	}
	var released struct{ Spec, Wait string }
	if err := json.Unmarshal(message, &released); err != nil || released.Spec != releasedSpec || released.Wait != releasedWait {
		t.Errorf("release 1.0.0 reads %+v: %v", released, err)
	}
	var task Task
	if err := json.Unmarshal(message, &task); err != nil || task.Spec.Viewer != "ann" || !task.Wait.Question.Restricted() {
		t.Errorf("this release reads %+v: %v", task, err)
	}
}

func TestUnknownMembersLeaveATaskReadable(t *testing.T) {
	t.Parallel()
	const wait = `{"later":1,"reason":1,"key":"k"}`
	task := Task{Spec: DecodeSpec(`{"later":1,"viewer":"ann"}`), Wait: DecodeWait(wait)}
	if task.Unreadable() || task.Spec.Viewer != "ann" || task.Wait.Key != "k" || task.Wait.Encode() != wait {
		t.Errorf("the task has the spec %+v and the wait %+v", task.Spec, task.Wait)
	}
	changed := task.Wait.Clone()
	changed.Parked = true
	if !strings.Contains(changed.Encode(), `"parked":true`) {
		t.Errorf("a changed wait is stored as %s", changed.Encode())
	}
}

func TestDamagedTextMakesATaskUnreadable(t *testing.T) {
	t.Parallel()
	for _, text := range []string{"text", "[]", `{"viewer":"ann"`, `{} {}`, `{"viewer":"ann","depth":"deep","key":"k","reason":"input"}`} {
		if task := (Task{Spec: DecodeSpec(text)}); !task.Unreadable() || task.Spec.Viewer != "" || task.Spec.Encode() != text {
			t.Errorf("the spec %s is read as %+v", text, task.Spec)
		}
		if task := (Task{Wait: DecodeWait(text).Clone()}); !task.Unreadable() || task.Wait.Key != "" || task.Wait.Encode() != text {
			t.Errorf("the wait %s is read as %+v", text, task.Wait)
		}
	}
}
