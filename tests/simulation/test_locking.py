"""Synchronized access to one object from several threads."""

import threading

from k8scourse.simulation.locking import YieldingLock, synchronized


@synchronized
class Ledger:
    """Counts; a lost update would show."""

    def __init__(self) -> None:
        self._lock = YieldingLock()
        self.count = 0

    def add(self) -> None:
        """Add one, slowly enough for another thread to come between."""
        before = self.count
        for _ in range(50):
            pass
        self.count = before + 1

    def add_two(self) -> None:
        """Add one twice, within one turn."""
        self.add()
        self.add()

    def wait_for(self, wanted: int) -> None:
        """Let the others go first until they have counted that far."""
        while self.count < wanted:
            self._lock.yield_to_waiters()


def test_no_update_is_lost() -> None:
    ledger = Ledger()
    threads = [threading.Thread(target=lambda: [ledger.add_two() for _ in range(500)]) for _ in range(4)]
    for thread in threads:
        thread.start()
    for thread in threads:
        thread.join()
    assert ledger.count == 4000


def test_who_takes_long_lets_others_go_first_however_deep_it_is() -> None:
    ledger = Ledger()
    with ledger._lock:
        other = threading.Thread(target=ledger.add_two)
        other.start()
        ledger.wait_for(2)
    other.join(5)
    assert ledger.count == 2


def test_a_taken_turn_is_rejected_without_waiting() -> None:
    turns, found = YieldingLock(), []
    with turns:
        other = threading.Thread(target=lambda: found.append(turns.try_acquire()))
        other.start()
        other.join(5)
    assert found == [False]
    assert turns.try_acquire()
    turns.release()


def test_methods_keep_their_names_and_words() -> None:
    assert Ledger.add.__name__ == "add"
    assert (Ledger.add.__doc__ or "").startswith("Add one")
