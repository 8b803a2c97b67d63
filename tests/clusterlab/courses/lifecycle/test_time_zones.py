"""The time zones that a course can use."""

from clusterlab.courses.lifecycle import creation


def test_only_places_are_offered(monkeypatch):
    found = {"Asia/Seoul", "build/etc/localtime", "Factory", "America/Lima"}
    monkeypatch.setattr(creation, "available_timezones", lambda: found)

    assert creation.time_zones.__wrapped__() == ["UTC", "America/Lima", "Asia/Seoul"]
