import type { FunctionComponent } from "preact";
import { Live } from "./live.tsx";
import type { ViewProps } from "./page.tsx";
import { Tail } from "./tail.tsx";
import { AddressPage, PendingPage } from "./views/address.tsx";
import { Addresses } from "./views/addresses.tsx";
import { AgentPage, Agents } from "./views/agents.tsx";
import { Audit, AuditPage } from "./views/audit.tsx";
import { CallPage } from "./views/call.tsx";
import { Calls } from "./views/calls.tsx";
import { CallTranscript } from "./views/calltranscript.tsx";
import { DeadLetterPage, DeadLetters } from "./views/deadletters.tsx";
import { KeyPage, Keys } from "./views/keys.tsx";
import { Messages } from "./views/messages.tsx";
import { RulePage, Rules } from "./views/rules.tsx";
import { SchedulePage, Schedules } from "./views/schedules.tsx";
import { SessionPage, Sessions } from "./views/sessions.tsx";
import { TaskPage } from "./views/task.tsx";
import { Tasks } from "./views/tasks.tsx";
import { UsagePage } from "./views/usage.tsx";
import { WorkspacePage, Workspaces } from "./views/workspaces.tsx";

/** An entry of the navigation. */
export interface Section {
  /** The first segment of its URLs. */
  name: string;
  title: string;
  /** It begins a group in the navigation. */
  first?: boolean;
  /** A viewer may open it. */
  forViewers?: boolean;
  /** An SVG path in a box of 24 by 24. */
  icon: string;
  /** The operator's views for a URL without an id, with one, and with two. */
  views: readonly FunctionComponent<ViewProps>[];
}

/** The sections, in the order of the navigation. Chat and Inbox are a user's views, which the app shows itself. */
export const sections: readonly Section[] = [
  { name: "live", title: "Live", icon: "M3 13h4l3-8 4 14 3-6h4", views: [Live] },
  { name: "calls", title: "Calls", icon: "M4 5h16M7 5v14h4M7 12h4M14 12h6M14 19h4", views: [Calls, CallPage, CallTranscript], forViewers: true },
  { name: "usage", title: "Usage", icon: "M5 20v-7M12 20V4M19 20V9", views: [UsagePage], forViewers: true },
  { name: "tasks", title: "Tasks", icon: "M4 6h10M4 12h16M4 18h7M17 17l2 2 3-4", views: [Tasks, TaskPage] },
  { name: "schedules", title: "Schedules", icon: "M20 12a8 8 0 1 1-16 0 8 8 0 0 1 16 0zM12 8v4l3 2", views: [Schedules, SchedulePage] },
  { name: "agents", title: "Agents", icon: "M5 8h14v11H5zM12 8V4M9 13v1M15 13v1", views: [Agents, AgentPage] },
  { name: "sessions", title: "Sessions", icon: "M9 3v5M15 3v5M6 8h12v3a6 6 0 0 1-12 0zM12 17v4", views: [Sessions, SessionPage] },
  { name: "addresses", title: "Addresses", first: true, icon: "M4 13l2-8h12l2 8v6H4zM4 13h5l1 2h4l1-2h5", views: [Addresses, AddressPage, PendingPage] },
  { name: "dead-letters", title: "Dead letters", icon: "M12 4 3 20h18zM12 10v4M12 17v.1", views: [DeadLetters, DeadLetterPage] },
  { name: "messages", title: "Messages", icon: "M17 11a6 6 0 1 1-12 0 6 6 0 0 1 12 0zM15.5 15.5 20 20", views: [Messages, Messages] },
  { name: "tail", title: "Tail", icon: "M4 5h16M4 10h16M4 15h10M18 14v6m-3-3 3 3 3-3", views: [Tail] },
  { name: "workspaces", title: "Workspaces", first: true, icon: "M4 4h6v6H4zM14 4h6v6h-6zM4 14h6v6H4zM14 14h6v6h-6z", views: [Workspaces, WorkspacePage] },
  { name: "keys", title: "Keys", icon: "M11 16a4 4 0 1 1-8 0 4 4 0 0 1 8 0zM10 13l9-9M16 7l3 3", views: [Keys, KeyPage] },
  { name: "rules", title: "Rules", icon: "M12 3l7 3v6c0 4-3 7-7 9-4-2-7-5-7-9V6z", views: [Rules, RulePage] },
  { name: "audit", title: "Audit", icon: "M6 3h12v18H6zM9 8h6M9 12h6M9 16h3", views: [Audit, AuditPage] },
  { name: "chat", title: "Chat", first: true, icon: "M4 5h16v11H10l-5 4v-4H4z", views: [] },
  { name: "inbox", title: "Inbox", icon: "M4 4h16v16H4zM8 12l3 3 5-6", views: [] },
];
