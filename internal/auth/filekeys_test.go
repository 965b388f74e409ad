package auth

import (
	"bytes"
	"context"
	"errors"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/aether-gateway/gateway/internal/cluster/maintenance"
)

// openedKeys opens a directory with the secret "a" and the key pair "b", and captures the log.
func openedKeys(t *testing.T, more ...string) (dir string, keys *FileKeys, log *bytes.Buffer) {
	t.Helper()
	dir, log = t.TempDir(), new(bytes.Buffer)
	put(t, dir, "a.hs256", testSecret)
	put(t, dir, "b.pem", privatePEM(t, pairs()[EdDSA]))
	files := []KeyFile{{Path: dir}}
	for _, path := range more {
		files = append(files, KeyFile{Path: path})
	}
	return dir, must[*FileKeys](t)(OpenKeys(slog.New(slog.NewTextHandler(log, nil)), files...)), log
}

func put(t *testing.T, dir, name, content string) {
	t.Helper()
	if err := os.WriteFile(filepath.Join(dir, name), []byte(content), 0o600); err != nil {
		t.Fatal(err)
	}
}

func has(keys *FileKeys, id string) bool {
	_, err := keys.Lookup(context.Background(), id, true)
	return err == nil
}

// A rotation adds the new key and then removes the old one, without a restart.
func TestKeysAreRotated(t *testing.T) {
	t.Parallel()
	dir, keys, log := openedKeys(t)
	v, _ := setup(t, func(o *Options) { o.Keys = keys })
	old := must[Key](t)(keys.Current().Signer())
	token := mint(t, old, agentClaims())
	put(t, dir, "c.pem", privatePEM(t, pairs()[ES256]))
	put(t, dir, "notes.txt", "no key")
	put(t, dir, ".hidden.pem", "no key")
	keys.Look()
	fresh := must[Key](t)(NewSigner("c", pairs()[ES256]))
	for _, one := range []string{token, mint(t, fresh, agentClaims())} {
		if _, err := v.Verify(context.Background(), one); err != nil {
			t.Error(err)
		}
	}
	changes := 0
	keys.OnChange(func() { changes++ })
	used, err := v.Verify(context.Background(), token)
	if err != nil || used.Withdrawn() {
		t.Fatal(err)
	}
	if err := os.Remove(filepath.Join(dir, "a.hs256")); err != nil {
		t.Fatal(err)
	}
	keys.Look()
	if !has(keys, "a") || changes != 0 {
		t.Error("a file that is being replaced has lost its key")
	}
	keys.Look()
	if !used.Withdrawn() || changes != 1 {
		t.Errorf("%d change callbacks", changes)
	}
	assertRejected(t, v, "a removed key", token, ErrUnknownKey)
	if _, err := v.Verify(context.Background(), mint(t, fresh, agentClaims())); err != nil {
		t.Error(err)
	}
	if text := log.String(); strings.Count(text, "keys changed") != 2 || strings.Contains(text, testSecret) {
		t.Error(text)
	}
}

// A JWKS that has never been fetched must not vouch for the key of a removed file.
func TestKeyIsWithdrawnBesideAnUnfetchedJWKS(t *testing.T) {
	t.Parallel()
	dir, keys, _ := openedKeys(t)
	unfetched := newPublisher(t)
	v, _ := setup(t, func(o *Options) { o.Keys = Sources{keys, unfetched.JWKS} })
	used, err := v.Verify(context.Background(), mint(t, testKey(t, "a", testSecret), agentClaims()))
	if err != nil || used.Withdrawn() {
		t.Fatal(err)
	}
	if err := os.Remove(filepath.Join(dir, "a.hs256")); err != nil {
		t.Fatal(err)
	}
	keys.Look()
	keys.Look()
	if !used.Withdrawn() {
		t.Error("a token of the removed key is not withdrawn")
	}
}

func TestReplacedKeyIsRejected(t *testing.T) {
	t.Parallel()
	dir, keys, _ := openedKeys(t)
	v, _ := setup(t, func(o *Options) { o.Keys = keys })
	token := mint(t, testKey(t, "a", testSecret), agentClaims())
	used, err := v.Verify(context.Background(), token)
	if err != nil {
		t.Fatal(err)
	}
	put(t, dir, "a.hs256", testSecret+"2")
	keys.Look()
	if !used.Withdrawn() {
		t.Error("a token of the replaced key is not withdrawn")
	}
	assertRejected(t, v, "a replaced key", token, ErrSignature)
	if _, err := v.Verify(context.Background(), mint(t, testKey(t, "a", testSecret+"2"), agentClaims())); err != nil {
		t.Error(err)
	}
}

// A poll may see a half-written file. If the next poll finds no key either, the old key is
// dropped, because the operator may have meant to withdraw it.
func TestUnusableFileLosesItsKey(t *testing.T) {
	t.Parallel()
	dir, keys, log := openedKeys(t)
	whole := privatePEM(t, pairs()[ES256])
	put(t, dir, "b.pem", whole[:40])
	keys.Look()
	if !has(keys, "b") {
		t.Error("a file that is being written has lost its key")
	}
	put(t, dir, "b.pem", whole)
	keys.Look()
	if k, _ := keys.Lookup(context.Background(), "b", true); len(k) != 1 || k[0].Algorithm() != ES256 {
		t.Errorf("%v", k)
	}
	put(t, dir, "b.pem", whole[:40])
	keys.Look()
	keys.Look()
	if has(keys, "b") || !has(keys, "a") {
		t.Error("an unusable file keeps its old key, or another one's")
	}
	keys.Look()
	if n := strings.Count(log.String(), "unusable key file"); n != 1 {
		t.Errorf("logged %d times: %s", n, log)
	}
	put(t, dir, "b.pem", whole)
	keys.Look()
	if !has(keys, "b") {
		t.Error("a repaired file has no key")
	}
}

func TestConflictingKeyFiles(t *testing.T) {
	t.Parallel()
	other := t.TempDir()
	put(t, other, "x.hs256", testSecret)
	_, keys, log := openedKeys(t, other)
	put(t, other, "b.hs256", testSecret)
	keys.Look()
	if has(keys, "b") || !has(keys, "a") || !has(keys, "x") {
		t.Errorf("%v", keys.Current())
	}
	keys.Look()
	if n := strings.Count(log.String(), "key files conflict"); n != 1 {
		t.Errorf("logged %d times: %s", n, log)
	}
	for i := range maxKeys + 3 {
		put(t, other, "many"+string(rune('a'+i))+".hs256", testSecret)
	}
	keys.Look()
	if n := keys.Current().Len(); n != maxKeys {
		t.Errorf("%d keys", n)
	}
}

func TestNoTokenIsAcceptedWithoutKeyFiles(t *testing.T) {
	t.Parallel()
	dir, keys, _ := openedKeys(t)
	v, _ := setup(t, func(o *Options) { o.Keys = keys })
	if err := os.RemoveAll(dir); err != nil {
		t.Fatal(err)
	}
	keys.Look()
	keys.Look()
	assertRejected(t, v, "no key is left", mint(t, testKey(t, "a", testSecret), agentClaims()), ErrUnknownKey)
	assertRejected(t, v, "no key is left, no kid", forge(t, map[string]any{"alg": HS256}, goodPayload(), testSecret), ErrUnknownKey)
}

func TestOpenKeysRejectsUnusableFiles(t *testing.T) {
	t.Parallel()
	for name, path := range map[string]string{"an empty directory": t.TempDir(), "no file": filepath.Join(t.TempDir(), "k.pem"), "no key": write(t, "k.pem", "")} {
		if keys, err := OpenKeys(nil, KeyFile{Path: path}); !errors.Is(err, ErrKeyFile) || keys != nil {
			t.Errorf("%s: %v", name, err)
		}
	}
}

func TestRemovedOrCorruptFileLosesItsKeyWithinASecond(t *testing.T) {
	t.Parallel()
	dir, keys, _ := openedKeys(t)
	synctest.Test(t, func(t *testing.T) {
		jobs := maintenance.New(nil, nil)
		defer jobs.Close()
		jobs.Add(keys.Job())
		synctest.Wait()
		put(t, dir, "b.pem", "corrupt")
		if err := os.Remove(filepath.Join(dir, "a.hs256")); err != nil {
			t.Fatal(err)
		}
		time.Sleep(time.Second)
		synctest.Wait()
		if has(keys, "a") || has(keys, "b") {
			t.Error("a key is still accepted")
		}
	})
}
