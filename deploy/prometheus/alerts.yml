# Prometheus alert rules for Aether Gateway. docs/operate/monitoring.md says what to do about each alert.
# A deployment is the gateways that share the labels job and namespace. Adjust the thresholds to your traffic.
groups:
  - name: aether-gateways
    rules:
      - alert: AetherNoGatewayReady
        # The second term finds a deployment that has lost all its gateways in the last day.
        expr: >-
          max by (job, namespace) (aether_ready) == 0
          or (max by (job, namespace) (last_over_time(aether_ready[1d])) unless max by (job, namespace) (aether_ready))
          or absent_over_time(aether_ready[1d])
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: No gateway accepts clients.
          description: Read /readyz on a gateway's ops port. It names the dependency that fails.
      - alert: AetherGatewayDown
        expr: up == 0 and on (job, instance) last_over_time(aether_build_info[1d])
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: Gateway {{ $labels.instance }} does not answer.
          description: Check its process and its log.
      - alert: AetherDependencyDown
        expr: aether_dependency_up{dependency!="files"} == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: Gateway {{ $labels.instance }} cannot use {{ $labels.dependency }}.
          description: Read /readyz on its ops port for the reason.
      - alert: AetherFileStoreDown
        expr: aether_dependency_up{dependency="files"} == 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: Gateway {{ $labels.instance }} cannot use the file store, so calls with files fail.
          description: "`gateway status` has the reason."
      - alert: AetherSendsFailing
        expr: |
          sum by (job, namespace) (rate(aether_sends_total{outcome="failed"}[5m]))
            / sum by (job, namespace) (rate(aether_sends_total[5m])) > 0.01
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "{{ $value | humanizePercentage }} of the sends fail."
          description: Check the broker's disk and memory alarms.
      - alert: AetherLogDamaged
        expr: sum by (job, namespace) (increase(aether_damaged_total[15m])) > 0
        labels: {severity: critical}
        annotations:
          summary: The log has unreadable data.
          description: Check the broker's disk. The gateway's log names the partition.
      - alert: AetherLogLostMessages
        expr: max by (job, namespace) (aether_log_loss_timestamp_seconds > 0) > time() - 86400
        labels: {severity: critical}
        annotations:
          summary: "A gateway found at {{ $value | humanizeTimestamp }} that the log has lost entries."
          description: "`gateway status` names the partitions. Have the senders resend their recent messages."
      - alert: AetherSessionBuffersFull
        expr: aether_session_buffer_bytes / (aether_session_buffer_limit_bytes > 0) > 0.9
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: Slow clients fill the buffers of gateway {{ $labels.instance }}.
          description: Find them with `gateway backlog list`, or raise session.buffer_bytes.

  - name: aether-work
    rules:
      - alert: AetherBacklogLarge
        expr: max by (job, namespace) (aether_backlog_messages) > 50000
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value | humanize }} messages are pending."
          description: "`gateway backlog list` shows the largest backlogs."
      - alert: AetherBacklogOld
        expr: max by (job, namespace) (aether_backlog_awaited_oldest_age_seconds) > 24 * 3600
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: A message has been pending for {{ $value | humanizeDuration }}.
          description: Retention will remove it unread. `gateway backlog list --by age` shows its address.
      - alert: AetherMessagesLost
        # increase() would miss a loss before the first scrape.
        expr: max by (job, namespace, kind) (aether_message_loss_timestamp_seconds{kind!="closed_window"} > 0) > time() - 86400
        labels: {severity: critical}
        annotations:
          summary: Retention has removed unfinished messages ({{ $labels.kind }}).
          description: "`gateway status` names the workspaces, and the gateway's log the addresses."
      - alert: AetherCopyingIsLate
        expr: max by (job, namespace) (max_over_time(aether_quota_fallback{reason="late"}[5m])) > 0
        labels: {severity: critical}
        annotations:
          summary: The copying of unread messages has fallen behind, so retention may soon remove them.
          description: Check the database. The gateway's log names the partition and the error.
      - alert: AetherTasksQueued
        expr: max by (job, namespace) (aether_tasks_queued) > 10000
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value | humanize }} tasks wait for a worker."
          description: "`gateway tasks queues` shows which workers are missing."
      - alert: AetherTaskQueueStalled
        expr: max by (job, namespace) (aether_tasks_queued_oldest_age_seconds) > 3600
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: A task has waited {{ $value | humanizeDuration }} for a worker.
          description: "`gateway tasks queues` shows which workers are missing."
      - alert: AetherDeadLetters
        expr: max by (job, namespace) (aether_dead_letters_held) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: The dead-letter queue holds {{ $value | humanize }} messages.
          description: "`gateway dead-letters list --newest` shows the reasons. Replay or purge them."
      - alert: AetherCountsMissing
        expr: |
          max by (job, namespace) (aether_ready) == 1 unless on (job, namespace)
            (aether_backlog_messages and aether_tasks_queued and aether_dead_letters_held and ignoring (state) aether_tasks_open)
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: No gateway can count the waiting work, so the alerts on it cannot fire.
          description: "`gateway status` names the count that fails."

  - name: aether-tasks
    rules:
      - alert: AetherTasksFailing
        # An agent's series begins with its first task, and increase() misses the first value of a series.
        # So a new series counts in full, with its highest value, because a restart of the gateway resets it.
        expr: |
          sum by (job, namespace, agent) (
            (max_over_time(aether_agent_task_outcomes_total{outcome="failed"}[15m]) unless aether_agent_task_outcomes_total{outcome="failed"} offset 15m)
            or increase(aether_agent_task_outcomes_total{outcome="failed"}[15m])) >= 3
          > 0.2 * sum by (job, namespace, agent) (
            (max_over_time(aether_agent_task_outcomes_total{outcome!="retried"}[15m]) unless aether_agent_task_outcomes_total{outcome!="retried"} offset 15m)
            or increase(aether_agent_task_outcomes_total{outcome!="retried"}[15m]))
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: More than 20% of the tasks of {{ $labels.agent }} fail.
          description: "`gateway tasks list --status failed` shows the errors."
      - alert: AetherTasksRetrying
        # A task with many attempts can fail for hours before it ends.
        expr: |
          sum by (job, namespace, agent) (
            (max_over_time(aether_agent_task_outcomes_total{outcome="retried"}[15m]) unless aether_agent_task_outcomes_total{outcome="retried"} offset 15m)
            or increase(aether_agent_task_outcomes_total{outcome="retried"}[15m])) >= 10
          > sum by (job, namespace, agent) (
            (max_over_time(aether_agent_task_outcomes_total{outcome="completed"}[15m]) unless aether_agent_task_outcomes_total{outcome="completed"} offset 15m)
            or increase(aether_agent_task_outcomes_total{outcome="completed"}[15m]))
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: Most attempts of the tasks of {{ $labels.agent }} fail.
          description: "`gateway tasks list --status queued` shows the errors of the tasks that wait for their next attempt."
      - alert: AetherLaunchesFailing
        expr: max by (job, namespace, agent) (aether_agent_launches_failing) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: The launches of {{ $labels.agent }} fail.
          description: "`gateway status` names the addresses, and the command that shows the cause."
      - alert: AetherWorkUnserved
        expr: max by (job, namespace, agent) (aether_agent_unserved_oldest_age_seconds) > 300 unless on (job, namespace, agent) aether_agent_paused
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: Work waits for {{ $labels.agent }}, which has neither a worker nor a launcher.
          description: "`gateway status` names the address. Start its worker, or the launcher, host or orchestrator that runs it."

  - name: aether-calls
    rules:
      - alert: AetherCallsFailing
        expr: sum by (job, namespace) (rate(aether_calls_ended_total{outcome="failed"}[10m])) > 0.05 * sum by (job, namespace) (rate(aether_calls_ended_total[10m]))
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: More than 5% of the calls fail.
          description: "`gateway calls list --state failed` shows the errors."
      - alert: AetherAgentFailing
        # An agent's series begins with its first call, and increase() misses the first value of a series.
        # So a new series counts in full, with its highest value, because a restart of the gateway resets it.
        expr: |
          sum by (job, namespace, agent) (
            (max_over_time(aether_agent_calls_ended_total{outcome="failed"}[15m]) unless aether_agent_calls_ended_total{outcome="failed"} offset 15m)
            or increase(aether_agent_calls_ended_total{outcome="failed"}[15m])) >= 3
          > 0.2 * sum by (job, namespace, agent) (
            (max_over_time(aether_agent_calls_ended_total[15m]) unless aether_agent_calls_ended_total offset 15m)
            or increase(aether_agent_calls_ended_total[15m]))
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: More than 20% of the calls to {{ $labels.agent }} fail.
          description: "`gateway calls list --state failed` shows the causes, and `gateway agents pause {{ $labels.agent }}` holds new calls."
      - alert: AetherAgentPaused
        expr: max by (job, namespace, agent) (aether_agent_paused) == 1
        for: 60m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.agent }} has been paused for an hour."
          description: "`gateway agents resume {{ $labels.agent }}` lets its calls run."
      - alert: AetherCallsStalled
        expr: max by (job, namespace, agent) (aether_agent_queued_oldest_age_seconds) > 60 unless on (job, namespace, agent) aether_agent_paused
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: Calls wait for a worker of {{ $labels.agent }} for more than a minute.
          description: "`gateway calls list --state queued` shows the reasons."
      - alert: AetherCallsHeld
        expr: max by (job, namespace, agent) (aether_agent_calls_held) > 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: The code of {{ $labels.agent }} does not fit some of its open calls.
          description: "`gateway calls list --held` shows the cause. The calls go on after a rollback or a fix; after a failed step they also need `gateway calls retry`."
      - alert: AetherCleanupFailed
        expr: sum by (job, namespace) (increase(aether_cleanups_failed_total[1h])) > 0
        labels: {severity: warning}
        annotations:
          summary: A clean-up has failed, so the work of its call is not undone.
          description: "`gateway audit list --kind cleanup` names it. Fix its agent and run `gateway calls retry ID`; the clean-up of a deleted conversation is erased after an hour."
      - alert: AetherWorkerUnresponsive
        expr: sum by (job, namespace) (aether_calls_unresponsive) > 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: A worker holds calls, but its event loop does not run.
          description: The gateway's log names the unresponsive worker. Restart it to move its calls.
      - alert: AetherTriggerBehind
        expr: max by (job, namespace, trigger) (aether_trigger_lag_seconds) > 600
        labels: {severity: warning}
        annotations:
          summary: An event has waited for the trigger {{ $labels.trigger }} for more than ten minutes.
          description: "`gateway triggers list` shows its last error."
      - alert: AetherWebhookFailing
        expr: max by (job, namespace) (aether_webhooks_oldest_age_seconds) > 600
        labels: {severity: warning}
        annotations:
          summary: A webhook has waited for more than ten minutes.
          description: "`gateway status` shows the endpoint's backlog, and the gateway's log its error."
      - alert: AetherFirstTokenSlow
        expr: histogram_quantile(0.95, sum by (job, namespace, le) (rate(aether_call_first_token_seconds_bucket[10m]))) > 30
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: More than 5% of the answers begin after 30 seconds.
          description: Add replicas, or keep one running.

  - name: aether-limits
    rules:
      - alert: AetherStorageNearQuota
        expr: |
          max by (job, namespace) (
            sum without (kind) (aether_storage_fullest_workspace_bytes) / (aether_storage_quota_bytes > 0)) >= 0.8
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: A workspace uses {{ $value | humanizePercentage }} of its storage quota.
          description: "`gateway status` names it. Raise limits.stored_bytes_per_workspace, or make room."
      - alert: AetherFinishedMessagesCount
        expr: |
          max by (job, namespace, reason) (aether_quota_fallback{reason!="late"}) > 0
            and on (job, namespace) aether_storage_quota_bytes > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: Finished messages count against the storage quota ({{ $labels.reason }}).
          description: "`gateway status` says why, and what to change."
      - alert: AetherOpenTasksNearLimit
        expr: max by (job, namespace) (aether_tasks_open_fullest_workspace / aether_tasks_open_limit) >= 0.8
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: A workspace uses {{ $value | humanizePercentage }} of its limit of open tasks.
          description: "`gateway status` names it. Add workers, or raise tasks.max_open."
      - alert: AetherNearLimit
        expr: max by (job, namespace, limit) (aether_limit_used_ratio) >= 0.8
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value | humanizePercentage }} of the limit {{ $labels.limit }} is used."
          description: "`gateway status` says what uses it, and how to make room."
      - alert: AetherDedupWindowShort
        expr: min by (job, namespace) (aether_dedup_window_seconds) < 600
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: A workspace's retries are recognised for only {{ $value | humanizeDuration }}.
          description: Find "message ids" in the gateway's log. It names the workspace and the setting to raise.
      - alert: AetherQuotaExceeded
        expr: sum by (job, namespace) (increase(aether_refusals_total{code="ERR_QUOTA_EXCEEDED"}[5m])) > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: A quota makes the gateway refuse requests.
          description: "`gateway status` names the full workspaces, and `gateway audit list` the refusals."
