# Run with `promtool test rules alerts_test.yml`. Each alert is silent at first, and then fires once.
rule_files: [alerts.yml]
evaluation_interval: 1m
tests:
  - interval: 1m
    input_series:
      - {series: 'aether_ready{job="a", instance="1"}', values: 0x20}
      - {series: 'aether_ready{job="a", instance="2"}', values: 1x4 0x15}
      - {series: 'aether_ready{job="healthy", instance="3"}', values: 1x20}
    alert_rule_test:
      - {alertname: AetherNoGatewayReady, eval_time: 5m}
      - alertname: AetherNoGatewayReady
        eval_time: 7m
        exp_alerts:
          - exp_labels: {severity: critical, job: a}
            exp_annotations:
              summary: No gateway accepts clients.
              description: Read /readyz on a gateway's ops port. It names the dependency that fails.
  - interval: 1m
    input_series:
      - {series: 'aether_ready{job="a", instance="1"}', values: 1x4 stale}
      - {series: 'aether_ready{job="healthy", instance="3"}', values: 1x20}
    alert_rule_test:
      - {alertname: AetherNoGatewayReady, eval_time: 5m}
      - alertname: AetherNoGatewayReady
        eval_time: 7m
        exp_alerts:
          - exp_labels: {severity: critical, job: a}
            exp_annotations:
              summary: No gateway accepts clients.
              description: Read /readyz on a gateway's ops port. It names the dependency that fails.
  - interval: 1m
    input_series:
      - {series: 'up{job="a", instance="1"}', values: 0x20}
    alert_rule_test:
      - alertname: AetherNoGatewayReady
        eval_time: 7m
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations:
              summary: No gateway accepts clients.
              description: Read /readyz on a gateway's ops port. It names the dependency that fails.
  - interval: 1m
    input_series:
      - {series: 'up{job="a", instance="1"}', values: 1x4 0x15}
      - {series: 'aether_build_info{job="a", instance="1", version="v"}', values: 1x4 stale}
      - {series: 'up{job="other", instance="9"}', values: 0x20}
    alert_rule_test:
      - {alertname: AetherGatewayDown, eval_time: 6m}
      - alertname: AetherGatewayDown
        eval_time: 15m
        exp_alerts:
          - exp_labels: {severity: warning, job: a, instance: "1"}
            exp_annotations:
              summary: Gateway 1 does not answer.
              description: Check its process and its log.
  - interval: 1m
    input_series:
      - {series: 'aether_dependency_up{job="a", instance="1", dependency="redis"}', values: 1x4 0x15}
      - {series: 'aether_dependency_up{job="a", instance="1", dependency="log"}', values: 1x20}
    alert_rule_test:
      - {alertname: AetherDependencyDown, eval_time: 5m}
      - alertname: AetherDependencyDown
        eval_time: 7m
        exp_alerts:
          - exp_labels: {severity: critical, job: a, instance: "1", dependency: redis}
            exp_annotations:
              summary: Gateway 1 cannot use redis.
              description: Read /readyz on its ops port for the reason.
  - interval: 1m
    input_series:
      - {series: 'aether_sends_total{job="a", instance="1", outcome="failed"}', values: 0+60x20}
      - {series: 'aether_sends_total{job="a", instance="1", outcome="stored"}', values: 0+180x20}
      - {series: 'aether_sends_total{job="healthy", instance="3", outcome="failed"}', values: 0+1x20}
      - {series: 'aether_sends_total{job="healthy", instance="3", outcome="stored"}', values: 0+1000x20}
    alert_rule_test:
      - {alertname: AetherSendsFailing, eval_time: 4m}
      - alertname: AetherSendsFailing
        eval_time: 10m
        exp_alerts:
          - exp_labels: {severity: critical, job: a}
            exp_annotations:
              summary: 25% of the sends fail.
              description: Check the broker's disk and memory alarms.
  - interval: 1m
    input_series:
      - {series: 'aether_damaged_total{job="a", instance="1", what="entry"}', values: 0x4 1x15}
    alert_rule_test:
      - {alertname: AetherLogDamaged, eval_time: 4m}
      - alertname: AetherLogDamaged
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: critical, job: a}
            exp_annotations:
              summary: The log has unreadable data.
              description: Check the broker's disk. The gateway's log names the partition.
  - interval: 1m
    input_series:
      - {series: 'aether_session_buffer_bytes{job="a", instance="1"}', values: 95x20}
      - {series: 'aether_session_buffer_limit_bytes{job="a", instance="1"}', values: 100x20}
      - {series: 'aether_session_buffer_bytes{job="healthy", instance="3"}', values: 50x20}
      - {series: 'aether_session_buffer_limit_bytes{job="healthy", instance="3"}', values: 100x20}
    alert_rule_test:
      - {alertname: AetherSessionBuffersFull, eval_time: 9m}
      - alertname: AetherSessionBuffersFull
        eval_time: 11m
        exp_alerts:
          - exp_labels: {severity: warning, job: a, instance: "1"}
            exp_annotations:
              summary: Slow clients fill the buffers of gateway 1.
              description: Find them with `gateway backlog list`, or raise session.buffer_bytes.
  - interval: 1m
    input_series:
      - {series: 'aether_backlog_messages{job="a", instance="1"}', values: 100000x20}
      - {series: 'aether_backlog_messages{job="a", instance="2"}', values: 100000x20}
      - {series: 'aether_backlog_messages{job="healthy", instance="3"}', values: 50000x20}
    alert_rule_test:
      - {alertname: AetherBacklogLarge, eval_time: 4m}
      - alertname: AetherBacklogLarge
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: warning, job: a}
            exp_annotations:
              summary: 100k messages are pending.
              description: "`gateway backlog list` shows the largest backlogs."
  - interval: 1m
    input_series:
      - {series: 'aether_backlog_awaited_oldest_age_seconds{job="a", instance="1"}', values: 90000x20}
      - {series: 'aether_backlog_awaited_oldest_age_seconds{job="a", instance="2"}', values: 90000x20}
      - {series: 'aether_backlog_awaited_oldest_age_seconds{job="healthy", instance="3"}', values: 86400x20}
    alert_rule_test:
      - {alertname: AetherBacklogOld, eval_time: 4m}
      - alertname: AetherBacklogOld
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: warning, job: a}
            exp_annotations:
              summary: A message has been pending for 1d 1h 0m 0s.
              description: Retention will remove it unread. `gateway backlog list --by age` shows its address.
  - interval: 1m
    input_series:
      - {series: 'aether_tasks_queued{job="a", instance="1"}', values: 50000x20}
      - {series: 'aether_tasks_queued{job="a", instance="2"}', values: 50000x20}
      - {series: 'aether_tasks_queued{job="healthy", instance="3"}', values: 10000x20}
    alert_rule_test:
      - {alertname: AetherTasksQueued, eval_time: 4m}
      - alertname: AetherTasksQueued
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: warning, job: a}
            exp_annotations:
              summary: 50k tasks wait for a worker.
              description: "`gateway tasks queues` shows which workers are missing."
  - interval: 1m
    input_series:
      - {series: 'aether_tasks_queued_oldest_age_seconds{job="a", instance="1"}', values: 7200x20}
      - {series: 'aether_tasks_queued_oldest_age_seconds{job="a", instance="2"}', values: 7200x20}
      - {series: 'aether_tasks_queued_oldest_age_seconds{job="healthy", instance="3"}', values: 3600x20}
    alert_rule_test:
      - {alertname: AetherTaskQueueStalled, eval_time: 4m}
      - alertname: AetherTaskQueueStalled
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: warning, job: a}
            exp_annotations:
              summary: A task has waited 2h 0m 0s for a worker.
              description: "`gateway tasks queues` shows which workers are missing."
  - interval: 1m
    input_series:
      - {series: 'aether_dead_letters_held{job="a", instance="1"}', values: 3x20}
      - {series: 'aether_dead_letters_held{job="a", instance="2"}', values: 3x20}
      - {series: 'aether_dead_letters_held{job="healthy", instance="3"}', values: 0x20}
    alert_rule_test:
      - {alertname: AetherDeadLetters, eval_time: 4m}
      - alertname: AetherDeadLetters
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: warning, job: a}
            exp_annotations:
              summary: The dead-letter queue holds 3 messages.
              description: "`gateway dead-letters list --newest` shows the reasons. Replay or purge them."
  - interval: 1m
    input_series:
      - {series: 'aether_ready{job="a", instance="1"}', values: 1x20}
      - {series: 'aether_backlog_messages{job="a", instance="1"}', values: 1x20}
      - {series: 'aether_tasks_queued{job="a", instance="1"}', values: 1x20}
      - {series: 'aether_ready{job="healthy", instance="3"}', values: 1x20}
      - {series: 'aether_backlog_messages{job="healthy", instance="3"}', values: 1x20}
      - {series: 'aether_tasks_queued{job="healthy", instance="3"}', values: 1x20}
      - {series: 'aether_dead_letters_held{job="healthy", instance="3"}', values: 1x20}
      - {series: 'aether_tasks_open{job="healthy", instance="3", state="running"}', values: 1x20}
    alert_rule_test:
      - {alertname: AetherCountsMissing, eval_time: 9m}
      - alertname: AetherCountsMissing
        eval_time: 11m
        exp_alerts:
          - exp_labels: {severity: warning, job: a}
            exp_annotations:
              summary: No gateway can count the waiting work, so the alerts on it cannot fire.
              description: "`gateway status` names the count that fails."
  - interval: 1m
    input_series:
      - {series: 'aether_calls_ended_total{job="a", outcome="failed"}', values: 0+10x20}
      - {series: 'aether_calls_ended_total{job="a", outcome="completed"}', values: 0+90x20}
      - {series: 'aether_agent_queued_oldest_age_seconds{job="a", agent="tb::w::busy"}', values: 90x20}
      - {series: 'aether_agent_queued_oldest_age_seconds{job="a", agent="tb::w::paused"}', values: 90x20}
      - {series: 'aether_agent_paused{job="a", agent="tb::w::paused"}', values: 1x20}
      - {series: 'aether_cleanups_failed_total{job="a"}', values: 0 0 1x18}
      - {series: 'aether_cleanups_failed_total{job="healthy"}', values: 0x20}
      - {series: 'aether_agent_calls_held{job="a", agent="tb::w::changed"}', values: 3x20}
      - {series: 'aether_agent_calls_held{job="healthy", agent="tb::w::busy"}', values: 0x20}
      - {series: 'aether_calls_unresponsive{job="a"}', values: 1x20}
      - {series: 'aether_calls_unresponsive{job="healthy"}', values: 0x20}
      - {series: 'aether_call_first_token_seconds_bucket{job="a", le="30"}', values: 0+50x20}
      - {series: 'aether_call_first_token_seconds_bucket{job="a", le="60"}', values: 0+100x20}
      - {series: 'aether_call_first_token_seconds_bucket{job="a", le="+Inf"}', values: 0+100x20}
      - {series: 'aether_calls_ended_total{job="healthy", outcome="failed"}', values: 0+1x20}
      - {series: 'aether_calls_ended_total{job="healthy", outcome="completed"}', values: 0+90x20}
      - {series: 'aether_agent_queued_oldest_age_seconds{job="healthy", agent="tb::w::busy"}', values: 5x20}
      - {series: 'aether_call_first_token_seconds_bucket{job="healthy", le="30"}', values: 0+99x20}
      - {series: 'aether_call_first_token_seconds_bucket{job="healthy", le="60"}', values: 0+100x20}
      - {series: 'aether_call_first_token_seconds_bucket{job="healthy", le="+Inf"}', values: 0+100x20}
    alert_rule_test:
      - {alertname: AetherCallsFailing, eval_time: 4m}
      - alertname: AetherCallsFailing
        eval_time: 10m
        exp_alerts:
          - exp_labels: {severity: warning, job: a}
            exp_annotations:
              summary: More than 5% of the calls fail.
              description: "`gateway calls list --state failed` shows the errors."
      - {alertname: AetherCallsStalled, eval_time: 4m}
      - alertname: AetherCallsStalled
        eval_time: 10m
        exp_alerts:
          - exp_labels: {severity: warning, job: a, agent: "tb::w::busy"}
            exp_annotations:
              summary: Calls wait for a worker of tb::w::busy for more than a minute.
              description: "`gateway calls list --state queued` shows the reasons."
      - {alertname: AetherCallsHeld, eval_time: 1m}
      - alertname: AetherCallsHeld
        eval_time: 3m
        exp_alerts:
          - exp_labels: {severity: warning, job: a, agent: "tb::w::changed"}
            exp_annotations:
              summary: The code of tb::w::changed does not fit some of its open calls.
              description: "`gateway calls list --held` shows the cause. The calls go on after a rollback or a fix; after a failed step they also need `gateway calls retry`."
      - {alertname: AetherCleanupFailed, eval_time: 1m}
      - alertname: AetherCleanupFailed
        eval_time: 3m
        exp_alerts:
          - exp_labels: {severity: warning, job: a}
            exp_annotations:
              summary: A clean-up has failed, so the work of its call is not undone.
              description: "`gateway audit list --kind cleanup` names it. Fix its agent and run `gateway calls retry ID`; the clean-up of a deleted conversation is erased after an hour."
      - {alertname: AetherWorkerUnresponsive, eval_time: 1m}
      - alertname: AetherWorkerUnresponsive
        eval_time: 10m
        exp_alerts:
          - exp_labels: {severity: warning, job: a}
            exp_annotations:
              summary: A worker holds calls, but its event loop does not run.
              description: The gateway's log names the unresponsive worker. Restart it to move its calls.
      - {alertname: AetherFirstTokenSlow, eval_time: 4m}
      - alertname: AetherFirstTokenSlow
        eval_time: 10m
        exp_alerts:
          - exp_labels: {severity: warning, job: a}
            exp_annotations:
              summary: More than 5% of the answers begin after 30 seconds.
              description: Add replicas, or keep one running.
  - interval: 1m
    input_series:
      - {series: 'aether_agent_calls_ended_total{job="a", agent="tb::w::large", outcome="completed"}', values: 0+1000x70}
      - {series: 'aether_agent_calls_ended_total{job="a", agent="tb::w::large", outcome="failed"}', values: 0+5x70}
      - {series: 'aether_agent_calls_ended_total{job="a", agent="tb::w::small", outcome="completed"}', values: 0+1x19 20x50}
      - {series: 'aether_agent_calls_ended_total{job="a", agent="tb::w::small", outcome="failed"}', values: 0x19 1+1x9 10x40}
      - {series: 'aether_agent_calls_ended_total{job="a", agent="tb::w::new", outcome="failed"}', values: _x20 4x50}
      - {series: 'aether_agent_calls_ended_total{job="a", agent="tb::w::once", outcome="failed"}', values: _x20 1x50}
      - {series: 'aether_agent_paused{job="a", agent="tb::w::small"}', values: 1x70}
      - {series: 'aether_dependency_up{job="a", instance="1", dependency="files"}', values: 0x70}
    alert_rule_test:
      - {alertname: AetherAgentFailing, eval_time: 19m}
      - alertname: AetherAgentFailing
        eval_time: 27m
        exp_alerts:
          - exp_labels: {severity: warning, job: a, agent: "tb::w::small"}
            exp_annotations:
              summary: More than 20% of the calls to tb::w::small fail.
              description: "`gateway calls list --state failed` shows the causes, and `gateway agents pause tb::w::small` holds new calls."
          - exp_labels: {severity: warning, job: a, agent: "tb::w::new"}
            exp_annotations:
              summary: More than 20% of the calls to tb::w::new fail.
              description: "`gateway calls list --state failed` shows the causes, and `gateway agents pause tb::w::new` holds new calls."
      - {alertname: AetherAgentFailing, eval_time: 50m}
      - {alertname: AetherAgentPaused, eval_time: 59m}
      - alertname: AetherAgentPaused
        eval_time: 61m
        exp_alerts:
          - exp_labels: {severity: warning, job: a, agent: "tb::w::small"}
            exp_annotations:
              summary: tb::w::small has been paused for an hour.
              description: "`gateway agents resume tb::w::small` lets its calls run."
      - {alertname: AetherDependencyDown, eval_time: 5m}
      - {alertname: AetherFileStoreDown, eval_time: 1m}
      - alertname: AetherFileStoreDown
        eval_time: 5m
        exp_alerts:
          - exp_labels: {severity: critical, job: a, instance: "1", dependency: files}
            exp_annotations:
              summary: Gateway 1 cannot use the file store, so calls with files fail.
              description: "`gateway status` has the reason."

  - interval: 1m
    input_series:
      - {series: 'aether_trigger_lag_seconds{job="a", trigger="chase"}', values: 0+60x15}
    alert_rule_test:
      - {alertname: AetherTriggerBehind, eval_time: 9m}
      - alertname: AetherTriggerBehind
        eval_time: 12m
        exp_alerts:
          - exp_labels: {severity: warning, job: a, trigger: chase}
            exp_annotations:
              summary: An event has waited for the trigger chase for more than ten minutes.
              description: "`gateway triggers list` shows its last error."

  - interval: 1m
    input_series:
      - {series: 'aether_webhooks_oldest_age_seconds{job="a"}', values: 0+60x15}
    alert_rule_test:
      - {alertname: AetherWebhookFailing, eval_time: 9m}
      - alertname: AetherWebhookFailing
        eval_time: 12m
        exp_alerts:
          - exp_labels: {severity: warning, job: a}
            exp_annotations:
              summary: A webhook has waited for more than ten minutes.
              description: "`gateway status` shows the endpoint's backlog, and the gateway's log its error."

  - interval: 1m
    input_series:
      - {series: 'aether_storage_fullest_workspace_bytes{job="a", instance="1", kind="tasks"}', values: 50x15}
      - {series: 'aether_storage_fullest_workspace_bytes{job="a", instance="1", kind="files"}', values: 29x5 30x9}
      - {series: 'aether_storage_fullest_workspace_bytes{job="a", instance="2", kind="tasks"}', values: 50x15}
      - {series: 'aether_storage_fullest_workspace_bytes{job="unlimited", kind="tasks"}', values: 50x15}
      - {series: 'aether_storage_quota_bytes{job="a", instance="1"}', values: 100x15}
      - {series: 'aether_storage_quota_bytes{job="a", instance="2"}', values: 100x15}
      - {series: 'aether_storage_quota_bytes{job="unlimited"}', values: 0x15}
      - {series: 'aether_tasks_open_fullest_workspace{job="a"}', values: 79x5 80x9}
      - {series: 'aether_tasks_open_limit{job="a"}', values: 100x15}
      - {series: 'aether_refusals_total{job="a", code="ERR_QUOTA_EXCEEDED"}', values: 0x5 1+1x9}
      - {series: 'aether_refusals_total{job="a", code="ERR_NOT_FOUND"}', values: 0+1x15}
    alert_rule_test:
      - {alertname: AetherStorageNearQuota, eval_time: 5m}
      - alertname: AetherStorageNearQuota
        eval_time: 8m
        exp_alerts:
          - exp_labels: {severity: warning, job: a}
            exp_annotations:
              summary: A workspace uses 80% of its storage quota.
              description: "`gateway status` names it. Raise limits.stored_bytes_per_workspace, or make room."
      - {alertname: AetherOpenTasksNearLimit, eval_time: 5m}
      - alertname: AetherOpenTasksNearLimit
        eval_time: 8m
        exp_alerts:
          - exp_labels: {severity: warning, job: a}
            exp_annotations:
              summary: A workspace uses 80% of its limit of open tasks.
              description: "`gateway status` names it. Add workers, or raise tasks.max_open."
      - {alertname: AetherQuotaExceeded, eval_time: 5m}
      - alertname: AetherQuotaExceeded
        eval_time: 8m
        exp_alerts:
          - exp_labels: {severity: critical, job: a}
            exp_annotations:
              summary: A quota makes the gateway refuse requests.
              description: "`gateway status` names the full workspaces, and `gateway audit list` the refusals."

  - interval: 1m
    input_series:
      - {series: 'aether_dedup_window_seconds{job="a", instance="1"}', values: 600x5 90x14}
      - {series: 'aether_dedup_window_seconds{job="a", instance="2"}', values: 600x20}
    alert_rule_test:
      - {alertname: AetherDedupWindowShort, eval_time: 8m}
      - alertname: AetherDedupWindowShort
        eval_time: 12m
        exp_alerts:
          - exp_labels: {severity: warning, job: a}
            exp_annotations:
              summary: A workspace's retries are recognised for only 1m 30s.
              description: Find "message ids" in the gateway's log. It names the workspace and the setting to raise.

  - interval: 1m
    input_series:
      - {series: 'aether_log_loss_timestamp_seconds{job="a", instance="1"}', values: 0x4 300x1500}
    alert_rule_test:
      - {alertname: AetherLogLostMessages, eval_time: 4m}
      - alertname: AetherLogLostMessages
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: critical, job: a}
            exp_annotations:
              summary: A gateway found at 1970-01-01 00:05:00 +0000 UTC that the log has lost entries.
              description: "`gateway status` names the partitions. Have the senders resend their recent messages."
      - {alertname: AetherLogLostMessages, eval_time: 24h10m}

  - interval: 1m
    input_series:
      - {series: 'aether_message_loss_timestamp_seconds{job="a", instance="1", kind="unread"}', values: _x5 240x1500}
      - {series: 'aether_message_loss_timestamp_seconds{job="a", instance="2", kind="unread"}', values: _x5 240x1500}
      - {series: 'aether_message_loss_timestamp_seconds{job="a", instance="1", kind="closed_window"}', values: 1x1500}
      - {series: 'aether_message_loss_timestamp_seconds{job="a", instance="1", kind="dead_letter"}', values: 0x1500}
      - {series: 'aether_limit_used_ratio{job="a", limit="rules.max"}', values: 0.79x5 0.8x9}
    alert_rule_test:
      - {alertname: AetherMessagesLost, eval_time: 3m}
      - alertname: AetherMessagesLost
        eval_time: 5m
        exp_alerts:
          - exp_labels: {severity: critical, job: a, kind: unread}
            exp_annotations:
              summary: Retention has removed unfinished messages (unread).
              description: "`gateway status` names the workspaces, and the gateway's log the addresses."
      - {alertname: AetherMessagesLost, eval_time: 24h10m}
      - {alertname: AetherNearLimit, eval_time: 5m}
      - alertname: AetherNearLimit
        eval_time: 8m
        exp_alerts:
          - exp_labels: {severity: warning, job: a, limit: rules.max}
            exp_annotations:
              summary: 80% of the limit rules.max is used.
              description: "`gateway status` says what uses it, and how to make room."
  # Each failure begins at minute 20.
  - interval: 1m
    input_series:
      - {series: 'aether_agent_task_outcomes_total{job="a", agent="tb::w::large", outcome="completed"}', values: 0+1000x60}
      - {series: 'aether_agent_task_outcomes_total{job="a", agent="tb::w::large", outcome="failed"}', values: 0+5x60}
      - {series: 'aether_agent_task_outcomes_total{job="a", agent="tb::w::large", outcome="retried"}', values: 0+50x60}
      - {series: 'aether_agent_task_outcomes_total{job="a", agent="tb::w::broken", outcome="completed"}', values: 0+1x19 20x40}
      - {series: 'aether_agent_task_outcomes_total{job="a", agent="tb::w::broken", outcome="failed"}', values: 0x19 1+1x40}
      - {series: 'aether_agent_task_outcomes_total{job="a", agent="tb::w::new", outcome="failed"}', values: _x20 60x40}
      - {series: 'aether_agent_task_outcomes_total{job="a", agent="tb::w::once", outcome="failed"}', values: _x20 1x40}
      - {series: 'aether_agent_task_outcomes_total{job="a", agent="tb::w::restarted", outcome="failed"}', values: _x20 4 4 0x38}
      - {series: 'aether_agent_task_outcomes_total{job="a", agent="tb::w::retrying", outcome="completed"}', values: 0x60}
      - {series: 'aether_agent_task_outcomes_total{job="a", agent="tb::w::retrying", outcome="retried"}', values: 0x19 6+1x40}
      - {series: 'aether_agent_launches_failing{job="a", agent="tb::w::broken"}', values: _x20 1x40}
      - {series: 'aether_agent_launches_failing{job="a", agent="tb::w::once"}', values: _x24 1 1 stale}
      - {series: 'aether_agent_unserved_oldest_age_seconds{job="a", agent="tb::w::broken"}', values: _x20 0+60x40}
      - {series: 'aether_agent_unserved_oldest_age_seconds{job="a", agent="tb::w::launching"}', values: 20x60}
      - {series: 'aether_agent_unserved_oldest_age_seconds{job="a", agent="tb::w::deployed"}', values: _x28 9000 9060 9120 stale}
      - {series: 'aether_agent_unserved_oldest_age_seconds{job="a", agent="tb::w::paused"}', values: 0+60x60}
      - {series: 'aether_agent_paused{job="a", agent="tb::w::paused"}', values: 1x60}
    alert_rule_test:
      - {alertname: AetherTasksFailing, eval_time: 19m}
      - alertname: AetherTasksFailing
        eval_time: 27m
        exp_alerts:
          - exp_labels: {severity: warning, job: a, agent: "tb::w::broken"}
            exp_annotations:
              summary: More than 20% of the tasks of tb::w::broken fail.
              description: "`gateway tasks list --status failed` shows the errors."
          - exp_labels: {severity: warning, job: a, agent: "tb::w::new"}
            exp_annotations:
              summary: More than 20% of the tasks of tb::w::new fail.
              description: "`gateway tasks list --status failed` shows the errors."
          - exp_labels: {severity: warning, job: a, agent: "tb::w::restarted"}
            exp_annotations:
              summary: More than 20% of the tasks of tb::w::restarted fail.
              description: "`gateway tasks list --status failed` shows the errors."
      - {alertname: AetherTasksRetrying, eval_time: 22m}
      - alertname: AetherTasksRetrying
        eval_time: 27m
        exp_alerts:
          - exp_labels: {severity: warning, job: a, agent: "tb::w::retrying"}
            exp_annotations:
              summary: Most attempts of the tasks of tb::w::retrying fail.
              description: "`gateway tasks list --status queued` shows the errors of the tasks that wait for their next attempt."
      - {alertname: AetherLaunchesFailing, eval_time: 24m}
      - alertname: AetherLaunchesFailing
        eval_time: 25m
        exp_alerts:
          - exp_labels: {severity: warning, job: a, agent: "tb::w::broken"}
            exp_annotations:
              summary: The launches of tb::w::broken fail.
              description: "`gateway status` names the addresses, and the command that shows the cause."
      - {alertname: AetherWorkUnserved, eval_time: 30m}
      - alertname: AetherWorkUnserved
        eval_time: 31m
        exp_alerts:
          - exp_labels: {severity: warning, job: a, agent: "tb::w::broken"}
            exp_annotations:
              summary: Work waits for tb::w::broken, which has neither a worker nor a launcher.
              description: "`gateway status` names the address. Start its worker, or the launcher, host or orchestrator that runs it."
  - interval: 1m
    input_series:
      - {series: 'aether_quota_fallback{job="a", instance="1", reason="late"}', values: 0x2 1 0x20}
      - {series: 'aether_quota_fallback{job="a", instance="1", reason="starting"}', values: 1x2 0x20}
      - {series: 'aether_quota_fallback{job="a", instance="2", reason="small_disk"}', values: 1x20}
      - {series: 'aether_storage_quota_bytes{job="a", instance="1"}', values: 100x20}
      - {series: 'aether_quota_fallback{job="unlimited", instance="3", reason="small_disk"}', values: 1x20}
      - {series: 'aether_storage_quota_bytes{job="unlimited", instance="3"}', values: 0x20}
    alert_rule_test:
      - {alertname: AetherCopyingIsLate, eval_time: 2m}
      - alertname: AetherCopyingIsLate
        eval_time: 5m
        exp_alerts:
          - exp_labels: {severity: critical, job: a}
            exp_annotations:
              summary: The copying of unread messages has fallen behind, so retention may soon remove them.
              description: Check the database. The gateway's log names the partition and the error.
      - {alertname: AetherCopyingIsLate, eval_time: 10m}
      - {alertname: AetherFinishedMessagesCount, eval_time: 4m}
      - alertname: AetherFinishedMessagesCount
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: warning, job: a, reason: small_disk}
            exp_annotations:
              summary: Finished messages count against the storage quota (small_disk).
              description: "`gateway status` says why, and what to change."
