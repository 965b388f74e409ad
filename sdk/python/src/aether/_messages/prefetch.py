"""Adapts a pool worker's prefetch, so that no job waits here while another worker is idle."""

from typing import NamedTuple

from .. import proto as pb

PIPELINE = 0.1
"""The seconds of work that a worker with fast handlers prefetches."""
SHRINK_AFTER = 0.5
"""How long a job may stay unstarted before the worker shrinks its prefetch."""
RELEASE_AFTER = 0.5
"""The further time until the worker releases its unstarted jobs.

Jobs that the gateway assigned under the larger prefetch arrive in this time, so they cannot
overtake the released ones.
"""


class Prefetch(NamedTuple):
    jobs: int = 0
    one_per_sender: bool = False

    def encode(self) -> pb.Prefetch:
        return pb.Prefetch(jobs=self.jobs, one_per_sender=self.one_per_sender)


class Demand(NamedTuple):
    """How much the program can take.

    Attributes:
        free: The number of messages that it can start now.
        running: The number of handlers that run.
        lanes: The concurrency of handlers that keep the order of each sender, or 0.
        explicit_acks: A job may stay open after its handler has returned.
    """

    free: int = 0
    running: int = 0
    lanes: int = 0
    explicit_acks: bool = False


class Prefetcher:
    """The prefetch state of one session."""

    def __init__(self, limit: int) -> None:
        self.running = 0
        """The deliveries of this session whose jobs have started."""
        self.depth = 0
        """The length of the pipeline; 0 while the handlers are slow or have not run."""
        self._limit = limit
        self._shrunk_at: float | None = None

    def wanted(self, demand: Demand) -> Prefetch:
        # A job that outlives its handler blocks no later job of its sender, and the program may
        # need that later job before it acknowledges.
        blocking = not demand.explicit_acks or self.running <= demand.running
        return Prefetch(
            min(max(self.running + demand.free, self.depth), self._limit),
            blocking and self.depth < min(demand.lanes, self._limit),
        )

    def measure(self, duration: float, failed: bool) -> None:
        """Adapts the depth to a job that has ended.

        Each fast success adds one job, so the depth doubles per round trip. A failure proves no
        speed: a worker whose dependency is down must not attract the pool's jobs.
        """
        if duration >= PIPELINE:
            self.depth = 0
            return
        fits = min((int(PIPELINE / max(duration, 1e-6)) + 1) * self.running, self._limit)
        if self.depth > fits:
            self.depth = max(fits, self.depth // 2)
        elif self.depth < fits and not failed and self._shrunk_at is None:
            self.depth += 1

    def review(self, oldest: float | None, now: float) -> float | None:
        """Takes the arrival time of the oldest unstarted job.

        Returns the seconds until the next review, 0 if the worker must release its unstarted jobs,
        or None if it has none.
        """
        if oldest is None or now - oldest < SHRINK_AFTER:
            self._shrunk_at = None
            return None if oldest is None else SHRINK_AFTER - (now - oldest)
        if self._shrunk_at is None:
            self.depth, self._shrunk_at = 0, now
        if now - self._shrunk_at < RELEASE_AFTER:
            return RELEASE_AFTER - (now - self._shrunk_at)
        self._shrunk_at = None
        return 0
