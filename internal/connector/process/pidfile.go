package process

import (
	"crypto/rand"
	"errors"
	"io"
	"os"
	"path/filepath"
	"strconv"
	"strings"
)

const (
	pidFileVariable = "AETHER_PID_FILE"
	// maxPIDFile is the number of bytes that are read. The rest of the file is ignored.
	maxPIDFile = 1 << 20
)

// pidFile is where the workers of a group write their process ids, one a line. A nil file names no worker.
type pidFile struct {
	file *os.File // stays open, because a cleaner of temporary files may delete it
}

// newPIDFile creates the file in a temporary directory of its own. A script may start the worker as another user, so
// every user may write to the file. Only the command learns its name, because other users cannot list the directory.
func newPIDFile() (*pidFile, error) {
	dir, err := os.MkdirTemp("", "aether-replica-")
	if err != nil {
		return nil, err
	}
	// TMPDIR may be relative, and the worker may have another working directory.
	name, err := filepath.Abs(filepath.Join(dir, rand.Text()))
	f := &pidFile{}
	if err == nil {
		f.file, err = os.Create(name)
	}
	if err == nil {
		err = errors.Join(f.file.Chmod(0o622), os.Chmod(dir, 0o711))
	}
	if err != nil {
		f.file.Close()
		os.RemoveAll(dir)
		return nil, err
	}
	return f, nil
}

func (f *pidFile) directory() string {
	if f == nil {
		return ""
	}
	return filepath.Dir(f.file.Name())
}

// read returns the ids in the order in which they were written. The command controls the file, so an id may name any process.
func (f *pidFile) read() (pids []int) {
	if f == nil {
		return nil
	}
	text, _ := io.ReadAll(io.NewSectionReader(f.file, 0, maxPIDFile)) // without an id, the whole group gets the signal
	for line := range strings.Lines(string(text)) {
		// The system reads 0 and negative ids as groups, and truncates those above 32 bits.
		pid, err := strconv.ParseInt(strings.TrimSpace(line), 10, 32)
		if err == nil && pid > 0 {
			pids = append(pids, int(pid))
		}
	}
	return pids
}

func (f *pidFile) remove() {
	if f != nil {
		f.file.Close()
		os.RemoveAll(f.directory())
	}
}
