package client

import "testing"

func TestAProgramThatNamesItsIdentityReadsTheEnvironment(t *testing.T) {
	t.Parallel()
	env := map[string]string{"AETHER_ADDR": "a:1", "AETHER_TOKEN": "token"}
	getenv := func(name string) string { return env[name] }
	own := Agent("w", "i", "s")
	if o := (Options{Identity: own}); o.adoptEnvironment(getenv) != nil || o.Identity != own || o.Addr != "a:1" || o.Token != "token" {
		t.Errorf("got %+v", o)
	}
	if o := (Options{Identity: own, APIKey: "key"}); o.adoptEnvironment(getenv) != nil || o.Addr != "a:1" || o.Token != "" {
		t.Errorf("with its own credential: %+v", o)
	}
	if o := (Options{Identity: own, Addr: "elsewhere:1"}); o.adoptEnvironment(getenv) != nil || o.Token != "" {
		t.Errorf("another gateway gets %+v", o)
	}
	clear(env)
	if o := (Options{Identity: own}); o.adoptEnvironment(getenv) != nil || o.Addr != "127.0.0.1:50051" {
		t.Errorf("without variables: %+v", o)
	}
}

func TestOptionsComeFromTheLauncher(t *testing.T) {
	t.Parallel()
	env := map[string]string{"AETHER_ADDR": "a:1, b:2", "AETHER_TASK_TOKEN": "tt_x", "AETHER_TOKEN": "other", "AETHER_PLAINTEXT": "true"}
	getenv := func(name string) string { return env[name] }
	for address, want := range map[string]Identity{
		"tb::w::i": Task("w", "i"), "ta::w::i::7": Task("w", "i"), "ag::w::i::s": Agent("w", "i", "s"), "tu::w::i::s": UniqueTask("w", "i", "s"),
	} {
		env["AETHER_IDENTITY"] = address
		var o Options
		if err := o.adoptEnvironment(getenv); err != nil || o.Identity != want || o.Addr != "a:1" || o.Others[0] != "b:2" || o.TaskToken != "tt_x" || o.Token != "" || !o.AllowPlaintext {
			t.Errorf("%s: %+v, %v", address, o, err)
		}
	}
	if o := (Options{Addr: "elsewhere:1"}); o.adoptEnvironment(getenv) != nil || o.TaskToken != "" || o.AllowPlaintext {
		t.Errorf("another gateway gets %+v", o)
	}
	env["AETHER_IDENTITY"] = "ag::w"
	if err := new(Options).adoptEnvironment(getenv); CodeOf(err) != CodeInvalidArgument {
		t.Errorf("a malformed identity: %v", err)
	}
}
