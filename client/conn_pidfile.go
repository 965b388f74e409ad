package client

import (
	"fmt"
	"os"
)

// announceProcess tells the launcher that has issued a task token which process uses it. The launcher stops that process
// before the rest of the replica, so that a handler's subprocess can finish.
func announceProcess(taskToken string) {
	if taskToken == "" || taskToken != os.Getenv("AETHER_TASK_TOKEN") {
		return
	}
	file, err := os.OpenFile(os.Getenv("AETHER_PID_FILE"), os.O_WRONLY|os.O_APPEND, 0)
	if err != nil {
		return // another launcher sets no such variable, and a container lacks the file
	}
	defer file.Close()
	fmt.Fprintln(file, os.Getpid())
}
